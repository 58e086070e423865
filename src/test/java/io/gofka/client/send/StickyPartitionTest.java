package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** KIP-794. */
class StickyPartitionTest {
  private static final int BATCH_BYTES = 1_000;
  private static final int RECORD_BYTES = 79; // 100 in a batch.

  private final Random random = new Random(1);
  private final StickyPartition sticky = new StickyPartition(random);
  private final List<PartitionQueue> partitions =
      IntStream.range(0, 3)
          .mapToObj(
              i -> new PartitionQueue(null, new TopicPartition("t", i), RetryBackoff.UNSET, random))
          .toList();

  /** Sends some records, and returns how many went to each partition. */
  private int[] send(int count, List<Integer> order) {
    int[] counts = new int[partitions.size()];
    for (int i = 0; i < count; i++) {
      var record = new TestRecord(i, "t", TestRecord.ANY_PARTITION, RECORD_BYTES);
      int chosen = sticky.next(partitions, record, BATCH_BYTES, 0);
      partitions.get(chosen).add(record, BATCH_BYTES, 0);
      counts[chosen]++;
      order.add(chosen);
    }
    return counts;
  }

  @Test
  void partitionChangesOnlyWhenItsBatchIsFull() {
    partitions.forEach(queue -> queue.onLeader(1));
    var order = new ArrayList<Integer>();
    int[] counts = send(3_000, order);

    int changes = 0;
    for (int i = 1; i < order.size(); i++) {
      changes += order.get(i).equals(order.get(i - 1)) ? 0 : 1;
    }
    assertTrue(changes <= 3_000 / 9, changes + " changes");
    for (int count : counts) {
      assertTrue(count > 700, () -> "unequal: " + List.of(counts[0], counts[1], counts[2]));
    }
  }

  @Test
  void partitionsWithoutLeaderAndWithALongQueueGetLess() {
    partitions.get(0).onLeader(1);
    partitions.get(1).onLeader(1);
    for (int i = 0; i < 500; i++) {
      var record = new TestRecord(i, "t", 0, BATCH_BYTES);
      partitions.get(0).add(record, BATCH_BYTES, 0);
    }

    int[] counts = send(2_000, new ArrayList<>());
    assertEquals(0, counts[2]);
    assertTrue(counts[0] < counts[1] / 2, counts[0] + " and " + counts[1]);
  }
}
