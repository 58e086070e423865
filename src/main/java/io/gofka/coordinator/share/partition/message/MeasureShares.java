package io.gofka.coordinator.share.partition.message;

import io.gofka.common.TopicPartition;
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

  /**
   * A partition with a key order that has no record to deliver, and can't look further ahead.
   *
   * @param offset of the record that holds back the most records
   * @param waitingRecords how many records wait for that record
   */
  public record Stopped(
      String groupId,
      TopicPartition partition,
      long offset,
      int deliveryCount,
      int waitingRecords) {}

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
