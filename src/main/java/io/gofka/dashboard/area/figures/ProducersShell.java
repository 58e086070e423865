package io.gofka.dashboard.area.figures;

import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.WatchProducers;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Set;

/** Who writes to the topics that viewers have opened: the section {@code producers}. */
final class ProducersShell implements ReportSource<JsonObject> {
  static final Section<JsonObject> SECTION = new Section<>("producers") {};
  private final ShardsShell shards;
  private ProducerFigures figures = new ProducerFigures();
  private boolean watching;

  ProducersShell(ShardsShell shards) {
    this.shards = shards;
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public long everyMs() {
    return watching ? Rate.WINDOW_MS : FAST_MS;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    Set<String> topics = ShardsShell.topics(interest);
    if (topics.isEmpty()) {
      rest();
      return Future.succeededFuture(new JsonObject());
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
