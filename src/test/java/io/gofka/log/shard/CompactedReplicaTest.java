package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CleanLog;
import io.gofka.log.partition.CleanerCheckpoint;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.log.shard.leader.ShardPush;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Followers of logs that have gaps, since their leaders have compacted them. */
class CompactedReplicaTest {
  private static final Seeds SEEDS = Seeds.of(1, 30, 10);
  private static final int RECORDS = 24;

  /** A leader, and a broker that has never heard of the topic. */
  private static final class Pair {
    private final ReplicatedShards cluster = new ReplicatedShards(2);
    private final Broker leader = cluster.broker(1);
    private final Broker follower = cluster.broker(2);
    private final TopicIdPartition partition;

    Pair() throws IOException {
      cluster.start();
      cluster.configure(
          "t",
          Map.of(
              "cleanup.policy", "compact",
              "internal.segment.bytes", "500",
              "min.insync.replicas", "1"));
      partition = cluster.lead("t", 1, 1, 1);
      append();
    }

    /** One key in three stays. */
    void append() {
      for (int i = 0; i < RECORDS; i++) {
        cluster.append(partition, 1, i % 3 == 0 ? "once" + i : "often" + i % 2);
        cluster.settle();
      }
    }

    void compact() {
      beginCleaning(leader);
      while (leader.host().runCleaning()) {
        cluster.settle();
      }
      assertTrue(leader.log(partition).compaction().firstDirtyOffset() > 0, "compacted");
    }

    void beginCleaning(Broker broker) {
      CleanLog request = new CleanLog(partition, Cleanings.UNLIMITED);
      assertTrue(broker.shard().cleanings().clean(request, ended -> {}), "there is much to clean");
    }

    /** Copies for a while, with a worker that syncs only now and then. */
    void copySome(Random random) {
      int steps = 1 + random.nextInt(30);
      for (int i = 0; i < steps; i++) {
        leader.host().runAll();
        leader.host().advance(ShardPush.RETRY_MS);
        if (!leader.outbox().isEmpty()) {
          cluster.deliver(leader);
        }
        ManualShardHost host = follower.host();
        host.endTurn();
        if (host.hasWorkBeside()) {
          host.runBeside();
        } else if (host.writes() > 0) {
          host.runWrite();
        } else if (host.orderedWork() > 0 && random.nextInt(4) == 0) {
          host.runOrdered();
        }
        while (!follower.toLeaders().isEmpty()) {
          follower.toLeaders().remove().run();
        }
      }
    }

    void assertWhole() throws IOException {
      cluster.assertEqualLogs(partition);
      assertEquals(List.of(1, 2), cluster.state(partition).isr());
    }
  }

  @Test
  void brokerWithoutAFolderCopiesALogWithGaps() throws IOException {
    Pair pair = new Pair();
    pair.compact();
    pair.cluster.connect(1, 2);
    pair.cluster.advance(5_000);
    pair.assertWhole();
    pair.cluster.cut(1, 2);
    pair.follower.restart();
    pair.cluster.connect(1, 2);
    pair.cluster.advance(5_000);
    pair.assertWhole();
    pair.cluster.stop();
  }

  /**
   * Compaction removes the first record of epoch 2. Broker 2 then loses its file of epochs, and
   * broker 3 learns the epochs from its copy.
   */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void divergedRecordGoesAlthoughTheLeaderHasAGapAtItsOffset(int leader) throws IOException {
    var cluster = new ReplicatedShards(3);
    cluster.start();
    cluster.configure(
        "t",
        Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", "500",
            "min.insync.replicas", "1"));
    TopicIdPartition partition = cluster.lead("t", 1, 1, 1, 2);
    cluster.connect(1, 2);
    cluster.append(partition, 1, "committed");
    cluster.advance(1_000);
    cluster.cut(1, 2);
    cluster.append(partition, 1, "diverged");
    cluster.settle();
    cluster.lead("t", 2, 2, 2);
    for (int i = 0; i < RECORDS; i++) {
      cluster.append(partition, 1, "often");
      cluster.settle();
    }
    Broker compacted = cluster.broker(2);
    var request = new CleanLog(partition, Cleanings.UNLIMITED);
    assertTrue(compacted.shard().cleanings().clean(request, ended -> {}));
    while (compacted.host().runCleaning()) {
      cluster.settle();
    }
    compacted.disk().delete(LogFiles.in("t-0", LogFiles.LEADER_EPOCHS));
    compacted.restart();
    compacted.restart(); // The first start has stored the epochs that it found.
    cluster.connect(2, 3);
    cluster.advance(5_000);

    cluster.lead("t", leader, 3, 2, 3);
    cluster.connect(1, leader);
    cluster.advance(5_000);

    assertEquals(compacted.keyValues(partition), cluster.broker(1).keyValues(partition));
    cluster.stop();
  }

  @Test
  void segmentsThatNobodyHasReadYetAreCopiedWithoutAPause() throws IOException {
    Pair pair = new Pair();
    pair.compact();
    pair.cluster.connect(1, 2);
    pair.cluster.settle();
    pair.cluster.assertEqualLogs(pair.partition);
    pair.cluster.stop();
  }

  @Test
  void recordsThatAPowerLossHasTakenFromTheCopyAreCopiedAgain() throws IOException {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      Pair pair = new Pair();
      pair.compact();
      pair.cluster.connect(1, 2);
      pair.copySome(random);
      pair.cluster.cut(1, 2);
      pair.follower.losePower(random);
      pair.cluster.connect(1, 2);
      pair.cluster.advance(5_000);
      pair.assertWhole();
      pair.cluster.stop();
    }
  }

  @Test
  void gapsThatAreCopiedWhileTheFollowersOwnCleaningEndsStayKnown() throws IOException {
    Pair pair = new Pair();
    pair.cluster.connect(1, 2);
    pair.cluster.advance(ShardPush.WATERMARK_DELAY_MS);
    pair.cluster.cut(1, 2);
    pair.append();
    pair.cluster.advance(50_000); // The follower leaves the ISR.
    pair.compact();
    pair.beginCleaning(pair.follower);
    ManualShardHost host = pair.follower.host();
    while (pair.follower.log(pair.partition).compaction().firstDirtyOffset() == 0) {
      if (host.orderedWork() > 0) {
        host.runOrdered();
      } else if (!host.runCleaning()) {
        host.runAll();
      }
    }
    pair.cluster.connect(1, 2);
    pair.cluster.advance(5_000);
    while (host.runCleaning()) {
      pair.cluster.advance(5_000);
    }
    String folder = LogDirectory.folderOf(pair.partition);
    CleanerCheckpoint stored = CleanerCheckpoint.read(pair.follower.disk(), folder, pair.partition);
    assertTrue(stored.cleanOffset() > 0, stored::toString);
    assertTrue(stored.hasTakenUpTo(RECORDS + 1), stored::toString);
    pair.cluster.stop();
  }
}
