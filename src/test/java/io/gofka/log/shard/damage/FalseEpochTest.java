package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.CleanLog;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start finds a flipped bit in a leader epoch, which no CRC protects. */
class FalseEpochTest extends KilledShards {
  private void flipLastEpoch(int broker, int bit) {
    shards.flipBit(
        broker, RECORDS - 1, RecordBatch.MAGIC_AT - 1 - bit / Byte.SIZE, bit % Byte.SIZE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10, 30})
  void lastEpochThatHasNotBegunIsPutRight(int bit) throws IOException {
    start(3);
    append(RECORDS);
    flipLastEpoch(1, bit);
    killAllWithoutALeader();
    assertWhole(1);
    assertEquals(1, shards.log(1).latestEpoch());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void falseLastEpochOfACompleteSegmentWithoutAnIndexIsPutRight(int laterRecords)
      throws IOException {
    start(3);
    append(RECORDS);
    shards.log(1).rollEarly(ManualShardHost.NOW);
    append(laterRecords);
    flipLastEpoch(1, 13);
    disk(1).delete(LogFiles.index(shards.log(1).folder(), 0));
    killAllWithoutALeader();
    assertWhole(1);
    assertEquals(1, shards.log(1).latestEpoch());
  }

  /** Epoch 11 is one bit away from 3, 9 and 10, which have all begun. */
  @Test
  void nextSegmentTellsTheOnlyReplicaWhichEpochIsTrue() throws IOException {
    start(1);
    shards.cluster.lead("t", 1, 3, 1);
    append(RECORDS);
    shards.log(1).rollEarly(ManualShardHost.NOW);
    append(2);
    flipLastEpoch(1, 3);
    disk(1).delete(LogFiles.index(shards.log(1).folder(), 0));
    shards.cluster.lead("t", 1, 10, 1);
    killAll();
    assertWhole(1);
  }

  @Test
  void lastEpochWithSeveralFalseBitsIsPatched() throws IOException {
    start(3);
    append(RECORDS);
    flipLastEpoch(1, 5);
    flipLastEpoch(1, 10);
    killAllWithoutALeader();
    assertWhole(1);
  }

  /** The replicas seem to have diverged at that batch, and the followers copy it again. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void falseEpochThatHasBegunCostsNoRecord(int nextLeader) throws IOException {
    start(3);
    append(RECORDS);
    flipLastEpoch(1, 1);
    List<Integer> all = List.of(1, 2, 3);
    shards.cluster.change("t", new PartitionImage(all, all, -1, 3, 100));
    killAll();
    assertEquals(3, shards.log(1).lastBatchEpoch());
    shards.cluster.change("t", new PartitionImage(all, List.of(nextLeader), nextLeader, 4, 101));
    shards.connect();
    shards.cluster.advance(10_000);
    assertEquals(Set.copyOf(all), Set.copyOf(shards.cluster.state(shards.id).isr()));
    shards.cluster.assertEqualLogs(shards.id);
    byte[] consumed = shards.consume(0).array();
    consumed[written.length - shards.batchBytes(0) + RecordBatch.MAGIC_AT - 1] = 1;
    assertArrayEquals(written, consumed);
  }

  /** The leader has records of that epoch too, but first more records of the true epoch. */
  @Test
  void laggingFollowerWithAFalseEpochCatchesUp() throws IOException {
    start(3);
    append(RECORDS);
    shards.isolate(3);
    shards.append(2);
    shards.cluster.lead("t", 1, 3, 1, 2);
    shards.cluster.advance(100);
    shards.append(2);
    flipLastEpoch(3, 1);
    shards.broker(3).kill();
    assertEquals(3, shards.log(3).lastBatchEpoch());
    shards.connect();
    shards.cluster.advance(30_000);
    assertEquals(RECORDS + 4, shards.log(3).logEndOffset());
    shards.cluster.assertEqualLogs(shards.id);
  }

  /** The leader's epochs prove nothing where compaction has removed records. */
  @Test
  void followerWithAFalseEpochCatchesUpWithALeaderThatHasCompactedPastIt() throws IOException {
    start(3);
    shards.cluster.configure(
        "t",
        Map.of(
            "cleanup.policy", "compact",
            "min.cleanable.dirty.ratio", "0",
            "internal.segment.bytes", "100000"));
    put("a", "b");
    shards.isolate(3);
    put("c", "c");
    shards.cluster.lead("t", 1, 3, 1, 2);
    shards.cluster.advance(100);
    put("d");
    shards.log(1).rollEarly(ManualShardHost.NOW);
    put("e");
    shards
        .broker(1)
        .shard()
        .cleanings()
        .clean(new CleanLog(shards.id, Cleanings.UNLIMITED), ended -> {});
    while (shards.broker(1).host().runCleaning()) {
      shards.cluster.settle();
    }
    assertEquals(5, shards.log(1).compaction().firstDirtyOffset());
    shards.flipBit(3, 1, RecordBatch.MAGIC_AT - 1, 1);
    shards.broker(3).kill();
    assertEquals(3, shards.log(3).lastBatchEpoch());

    shards.connect();
    shards.cluster.advance(30_000);

    assertEquals(Set.of(1, 2, 3), Set.copyOf(shards.cluster.state(shards.id).isr()));
    assertArrayEquals(shards.broker(1).bytes(shards.id), shards.broker(3).bytes(shards.id));
  }

  private void put(String... keys) {
    for (String key : keys) {
      shards.append(RottingShards.batch(key, Optional.of("v")).build(), Origin.CLIENT);
    }
  }

  /**
   * After a power failure, no stored high watermark may tell the election that the epoch is false.
   */
  @Test
  void recordsThatAFalseEpochHasBeatenAreKept() throws IOException {
    start(3);
    append(RECORDS);
    shards.isolate(1);
    shards.cluster.lead("t", 2, 3, 2, 3);
    shards.cluster.advance(100);
    shards.append(2);
    flipLastEpoch(1, 1);
    killAll();
    PartitionImage before = shards.cluster.state(shards.id);
    shards.cluster.change("t", DivergingShards.next(before, before.replicas(), List.of(1), 4));
    shards.connect();
    shards.cluster.advance(30_000);
    shards.cluster.assertEqualLogs(shards.id);
    List<String> folders = DivergingShards.setAside(disk(2));
    assertTrue(folders.contains("KEPT UNCLEAN_ELECTION 60-62"), folders.toString());
  }
}
