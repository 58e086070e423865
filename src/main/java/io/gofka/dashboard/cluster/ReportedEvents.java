package io.gofka.dashboard.cluster;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The section {@code events}.
 *
 * @param since from when on the node remembers events, in milliseconds since 1970
 * @param told what only this node knows, by the number of the event
 */
public record ReportedEvents(Optional<Long> since, Map<Long, Event> told) {
  static final Section<ReportedEvents> SECTION = new Section<>("events") {};

  private record Listed(List<Event> events) {}

  /** The answer of the call {@code events}, for programs and other nodes. */
  public static JsonObject answer(List<ClusterEvent> events) {
    return RecordJson.of(new Listed(events.stream().map(Event::of).toList()));
  }

  static List<ClusterEvent> inAnswer(JsonObject answer) {
    return RecordJson.read(answer, Listed.class).events().stream()
        .map(Event::asClusterEvent)
        .toList();
  }

  /** A {@link ClusterEvent} as other nodes and programs get it. */
  record Event(long at, String type, String level, String text, JsonObject about) {
    static Event of(ClusterEvent event) {
      return new Event(
          event.atMs(), event.type().name(), event.level().name(), event.text(), event.about());
    }

    /** Without a number. The release of another node may know more types than this one. */
    ClusterEvent asClusterEvent() {
      return new ClusterEvent(
          0,
          at,
          constant(ClusterEvent.Type.values(), type, ClusterEvent.Type.OTHER),
          constant(ClusterEvent.Level.values(), level, ClusterEvent.Level.INFO),
          text,
          about == null ? new JsonObject() : about);
    }

    private static <E extends Enum<E>> E constant(E[] all, String name, E otherwise) {
      for (E one : all) {
        if (one.name().equals(name)) {
          return one;
        }
      }
      return otherwise;
    }
  }
}
