package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedSample;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.SampleRecords;
import io.gofka.log.message.SampleRecords.Sample;
import io.gofka.log.message.SampleRecords.Samples;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Some of the records just appended to the topics that viewers follow: {@code samples}. Each is in
 * two reports, so that a viewer who looks a little late misses none.
 */
final class SamplesShell implements ReportSource<Map<String, Map<Integer, List<ReportedSample>>>> {
  private final ShardsShell shards;
  private List<Sample> last = List.of();
  private boolean watching;

  SamplesShell(ShardsShell shards) {
    this.shards = shards;
  }

  @Override
  public Section<Map<String, Map<Integer, List<ReportedSample>>>> section() {
    return ReportedSample.SECTION;
  }

  @Override
  public Future<Map<String, Map<Integer, List<ReportedSample>>>> read(JsonObject interest) {
    Set<String> topics = ShardsShell.topics(interest);
    if (topics.isEmpty()) {
      rest();
      return Future.succeededFuture(Map.of());
    }
    watching = true;
    return shards.ask(LogAddresses.LOG_SAMPLE_RECORDS, new SampleRecords(topics)).map(this::report);
  }

  private Map<String, Map<Integer, List<ReportedSample>>> report(List<Samples> shards) {
    List<Sample> taken = shards.stream().flatMap(shard -> shard.records().stream()).toList();
    Map<String, Map<Integer, List<ReportedSample>>> topics = new HashMap<>();
    for (Sample sample : Stream.concat(last.stream(), taken.stream()).toList()) {
      topics
          .computeIfAbsent(sample.topic(), first -> new HashMap<>())
          .computeIfAbsent(sample.partition(), first -> new ArrayList<>())
          .add(
              new ReportedSample(
                  sample.offset(), sample.appendedAtMs(), sample.clientId(), sample.key()));
    }
    last = taken;
    return topics;
  }

  @Override
  public void rest() {
    if (watching) {
      watching = false;
      last = List.of();
      shards.ask(LogAddresses.LOG_SAMPLE_RECORDS, new SampleRecords(Set.of()));
    }
  }
}
