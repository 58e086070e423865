package io.gofka.dashboard.cluster;

import io.gofka.dashboard.cluster.ReportedEvents.Event;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Reports the events that only this node knows, and lists events for whoever asks. */
public final class EventSource implements ReportSource<ReportedEvents> {
  static final Section<ReportedEvents> SECTION = new Section<>("events") {};

  private record Listed(List<Event> events) {}

  private final ClusterMemory memory;

  EventSource(ClusterMemory memory) {
    this.memory = memory;
  }

  @Override
  public Section<ReportedEvents> section() {
    return SECTION;
  }

  @Override
  public Future<ReportedEvents> read(JsonObject interest) {
    return Future.succeededFuture(memory.report());
  }

  /** Events as a list, for programs and other nodes. */
  public static JsonObject write(List<ClusterEvent> events) {
    return RecordJson.of(new Listed(events.stream().map(Event::of).toList()));
  }

  static List<ClusterEvent> list(JsonObject answer) {
    return RecordJson.read(answer, Listed.class).events().stream()
        .map(Event::asClusterEvent)
        .toList();
  }
}
