package io.gofka.log.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.ReplicatedShards;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How many high watermarks a leader sends without records, and when. The clock is simulated. */
class WatermarkBudgetTest {
  private static final int PUSHES = 100;
  private static final int PUSH_INTERVAL_MS = 5;

  private ReplicatedShards cluster;
  private TopicIdPartition partition;
  private int watermarksOfStart;

  private void start(boolean followersServeReads) throws IOException {
    cluster = new ReplicatedShards(2, followersServeReads);
    cluster.start();
    partition = cluster.lead("t", 1, 1, 1, 2);
    cluster.connect(1, 2);
    cluster.settle();
    watermarksOfStart = cluster.broker(1).sentWatermarks(); // A watermark begins the session.
  }

  private int sentWatermarks() {
    return cluster.broker(1).sentWatermarks() - watermarksOfStart;
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  private void commitRecord() {
    cluster.append(partition, -1, "a");
    cluster.settle();
  }

  private PartitionLog followersLog() {
    return cluster.broker(2).log(partition);
  }

  @Test
  void steadyTrafficCausesOneWatermarkIn50Ms() throws IOException {
    start(false);
    for (int i = 0; i < PUSHES; i++) {
      commitRecord();
      assertTrue(followersLog().highWatermark() >= i, "the push carries the high watermark");
      cluster.advance(PUSH_INTERVAL_MS);
    }
    int watermarks = sentWatermarks();
    assertTrue(watermarks <= PUSHES * PUSH_INTERVAL_MS / 50, watermarks + " watermarks");
    cluster.advance(50);
    assertEquals(PUSHES, followersLog().highWatermark());
  }

  @Test
  void followerThatServesReadsGetsTheWatermarkAfter2Ms() throws IOException {
    start(true);
    commitRecord();
    cluster.advance(1);
    assertEquals(0, followersLog().highWatermark());
    cluster.advance(1);
    assertEquals(1, followersLog().highWatermark());
  }

  @Test
  void deletionOfRecordsReachesTheFollowerAfter2MsAlthoughAWatermarkWaits() throws IOException {
    start(false);
    commitRecord();
    cluster.deleteBefore(partition, 1);
    cluster.advance(2);
    assertEquals(1, followersLog().logStartOffset());
    cluster.advance(50);
    assertEquals(1, sentWatermarks());
  }
}
