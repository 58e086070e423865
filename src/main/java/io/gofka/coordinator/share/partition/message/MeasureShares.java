package io.gofka.coordinator.share.partition.message;

import io.gofka.protocol.StoppedPartition;
import java.util.List;
import java.util.Map;

/** Asks what has happened to the records of share groups in the partitions that a broker leads. */
public record MeasureShares() {
  /** What is counted. A record is counted each time that it happens. */
  public enum Event {
    DELIVERED,
    ACCEPTED,
    /** By an acknowledgement, or because the member's session has ended. */
    RELEASED,
    REJECTED,
    LOCK_EXPIRED,
    /** At the delivery limit, with or without a dead-letter topic. */
    GIVEN_UP,
    DEAD_LETTER_WRITTEN
  }

  /** A stopped partition of this group. */
  public record Stopped(String groupId, StoppedPartition at) {}

  /**
   * @param records since the start; a missing event has not happened
   * @param waitingDeadLetters by group id; only groups that have some
   */
  public record Measures(
      Map<Event, Long> records, Map<String, Long> waitingDeadLetters, List<Stopped> stopped) {
    public static final Measures NONE = new Measures(Map.of(), Map.of(), List.of());

    public Measures {
      records = Map.copyOf(records);
      waitingDeadLetters = Map.copyOf(waitingDeadLetters);
      stopped = List.copyOf(stopped);
    }
  }
}
