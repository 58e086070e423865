package io.gofka.dashboard.area.figures;

import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedProducers;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.WatchProducers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;

/** Who writes to the topics that viewers have opened: the section {@code producers}. */
final class ProducersShell implements ReportSource<Map<String, Map<String, Map<Integer, Double>>>> {
  private final ShardsShell shards;
  private ProducerFigures figures = new ProducerFigures();
  private boolean watching;

  ProducersShell(ShardsShell shards) {
    this.shards = shards;
  }

  @Override
  public Section<Map<String, Map<String, Map<Integer, Double>>>> section() {
    return ReportedProducers.SECTION;
  }

  @Override
  public long everyMs() {
    return watching ? Rate.WINDOW_MS : FAST_MS;
  }

  @Override
  public Future<Map<String, Map<String, Map<Integer, Double>>>> read(JsonObject interest) {
    Set<String> topics = ShardsShell.topics(interest);
    if (topics.isEmpty()) {
      rest();
      return Future.succeededFuture(Map.of());
    }
    watching = true;
    ProducerFigures current = figures;
    return shards
        .ask(LogAddresses.LOG_WATCH_PRODUCERS, new WatchProducers(topics))
        .map(counted -> current.measured(counted, Clock.SYSTEM.nowMs()));
  }

  @Override
  public void rest() {
    figures = new ProducerFigures();
    if (watching) {
      watching = false;
      shards.ask(LogAddresses.LOG_WATCH_PRODUCERS, new WatchProducers(Set.of()));
    }
  }
}
