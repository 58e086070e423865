package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.SampleRecords;
import io.gofka.log.message.SampleRecords.Sample;
import io.gofka.log.message.SampleRecords.Samples;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/**
 * Some of the records just appended to the topics that viewers follow: {@code samples}. Each is in
 * two reports, so that a viewer who looks a little late misses none.
 */
final class SamplesShell implements ReportSource<JsonObject> {
  static final Section<JsonObject> SECTION = new Section<>("samples") {};
  private final ShardsShell shards;
  private List<Sample> last = List.of();
  private boolean watching;

  SamplesShell(ShardsShell shards) {
    this.shards = shards;
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    Set<String> topics = ShardsShell.topics(interest);
    if (topics.isEmpty()) {
      rest();
      return Future.succeededFuture(new JsonObject());
    }
    watching = true;
    return shards.ask(LogAddresses.LOG_SAMPLE_RECORDS, new SampleRecords(topics)).map(this::report);
  }

  private JsonObject report(List<Samples> shards) {
    List<Sample> taken = shards.stream().flatMap(shard -> shard.records().stream()).toList();
    JsonObject topics = new JsonObject();
    last.forEach(sample -> add(topics, sample));
    taken.forEach(sample -> add(topics, sample));
    last = taken;
    return topics;
  }

  private static void add(JsonObject topics, Sample sample) {
    if (!topics.containsKey(sample.topic())) {
      topics.put(sample.topic(), new JsonObject());
    }
    JsonObject partitions = topics.getJsonObject(sample.topic());
    String partition = Integer.toString(sample.partition());
    if (!partitions.containsKey(partition)) {
      partitions.put(partition, new JsonArray());
    }
    partitions.getJsonArray(partition).add(describe(sample));
  }

  private static JsonObject describe(Sample sample) {
    JsonObject described =
        new JsonObject()
            .put("offset", sample.offset())
            .put("at", sample.appendedAtMs())
            .put("client", sample.clientId());
    sample.key().ifPresent(key -> described.put("key", key));
    return described;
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
