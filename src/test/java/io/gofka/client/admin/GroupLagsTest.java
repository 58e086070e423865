package io.gofka.client.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.GroupLag;
import io.gofka.client.GroupLag.PartitionLag;
import io.gofka.client.admin.FirstRecords.Found;
import io.gofka.client.admin.FirstRecords.Range;
import io.gofka.common.TopicPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupLagsTest {
  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final TopicPartition SECOND = new TopicPartition("orders", 1);
  private static final long START = 100;
  private static final long END = 200;

  private static UnreadOffsets unread(long committed, long highWatermark) {
    return UnreadOffsets.of(committed, START, END, highWatermark);
  }

  @Test
  void groupIsBehindFromItsOffsetOrTheBeginningOfTheLog() {
    assertEquals(new UnreadOffsets(150, END, END), unread(150, END));
    assertEquals(new UnreadOffsets(END, END, END), unread(END, END));
    assertEquals(new UnreadOffsets(START, END, END), unread(7, END));
  }

  @Test
  void openTransactionHoldsBackWhatTheGroupHasNotRead() {
    assertEquals(20, unread(150, 220).heldBack());
    assertEquals(new UnreadOffsets(210, 210, 220), unread(210, 220));
  }

  /** The last stable offset is read later, and is the higher figure on a busy topic. */
  @Test
  void recordsThatArriveBetweenTwoRequestsAreNotHeldBack() {
    assertEquals(new UnreadOffsets(150, END, END), unread(150, 190));
  }

  @Test
  void offsetOfAnEarlierTopicCountsAsNothingRead() {
    assertEquals(new UnreadOffsets(START, END, 220), unread(5000, 220));
  }

  @Test
  void lagIsTheSumAndTheOldestRecord() {
    assertEquals(
        new GroupLag(
            15,
            Duration.ofSeconds(3),
            List.of(
                new PartitionLag(
                    new io.gofka.client.TopicPartition("orders", 0), 10, 5, Duration.ofSeconds(3)),
                new PartitionLag(
                    new io.gofka.client.TopicPartition("orders", 1), 20, 10, Duration.ZERO))),
        GroupLags.of(
            Map.of(FIRST, 10L, SECOND, 20L),
            Map.of(FIRST, new Range(FIRST, 10, 15), SECOND, new Range(SECOND, 20, 30)),
            new Found(
                Map.of(new Range(FIRST, 10, 15), 5_000L, new Range(SECOND, 20, 30), 8_001L),
                Set.of()),
            8_000));
  }

  @Test
  void recordFromBeforeKafka010HasNoAge() {
    Range range = new Range(FIRST, 10, 15);
    GroupLag lag =
        GroupLags.of(
            Map.of(FIRST, 10L),
            Map.of(FIRST, range),
            new Found(Map.of(range, -1L), Set.of()),
            8_000);
    assertEquals(5, lag.records());
    assertEquals(Duration.ZERO, lag.time());
  }

  /** Such as the end of a transaction. */
  @Test
  void whatHoldsNoRecordIsNoLag() {
    GroupLag lag =
        GroupLags.of(
            Map.of(FIRST, 10L),
            Map.of(FIRST, new Range(FIRST, 10, 11)),
            new Found(Map.of(), Set.of(new Range(FIRST, 10, 11))),
            8_000);
    assertEquals(0, lag.records());
    assertEquals(Duration.ZERO, lag.time());
  }
}
