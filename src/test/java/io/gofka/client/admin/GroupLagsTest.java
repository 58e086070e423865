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

  private static Range range(long committed, Map<TopicPartition, Long> highWatermarks) {
    return GroupLags.ranges(
            Map.of(FIRST, committed), Map.of(FIRST, START), Map.of(FIRST, END), highWatermarks)
        .get(FIRST);
  }

  @Test
  void groupIsBehindFromItsOffsetOrTheBeginningOfTheLog() {
    assertEquals(new Range(FIRST, 150, END), range(150, Map.of()));
    assertEquals(new Range(FIRST, END, END), range(END, Map.of()));
    assertEquals(new Range(FIRST, START, END), range(7, Map.of()));
  }

  /** It has read records of a transaction that is still open. */
  @Test
  void groupThatIsAheadOfOpenTransactionsIsNotBehind() {
    assertEquals(new Range(FIRST, 210, 210), range(210, Map.of(FIRST, 220L)));
  }

  @Test
  void offsetOfAnEarlierTopicCountsAsNothingRead() {
    assertEquals(new Range(FIRST, START, END), range(5000, Map.of(FIRST, 220L)));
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
