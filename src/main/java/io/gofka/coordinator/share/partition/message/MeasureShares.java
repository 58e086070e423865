package io.gofka.coordinator.share.partition.message;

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

  /**
   * @param records since the start; a missing event has not happened
   * @param waitingDeadLetters by group id; only groups that have some
   */
  public record Measures(Map<Event, Long> records, Map<String, Long> waitingDeadLetters) {
    public static final Measures NONE = new Measures(Map.of(), Map.of());

    public Measures {
      records = Map.copyOf(records);
      waitingDeadLetters = Map.copyOf(waitingDeadLetters);
    }
  }
}
