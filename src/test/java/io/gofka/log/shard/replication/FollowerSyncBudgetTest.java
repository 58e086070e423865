package io.gofka.log.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Interception;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.shard.ReplicatedShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pushes that wait at a follower share a sync and an acknowledgement. */
class FollowerSyncBudgetTest {
  private static final int PUSHES = 10;

  /** So large that the leader doesn't copy several batches into one push. */
  private static final String VALUE = "v".repeat(20_000);

  private ReplicatedShards cluster;
  private Broker leader;
  private Broker follower;
  private TopicIdPartition partition;
  private int syncs;

  private <T> T counted(Class<T> type, T real) {
    return Interception.of(
        type,
        real,
        (method, arguments, result) -> {
          if (method.startsWith("sync") || method.startsWith("replace")) {
            syncs++;
          }
          return result instanceof DiskFile file ? counted(DiskFile.class, file) : result;
        });
  }

  @BeforeEach
  void start() throws IOException {
    cluster = new ReplicatedShards(2);
    leader = cluster.broker(2);
    follower = cluster.broker(1);
    follower.use(counted(Disk.class, follower.disk()));
    cluster.start();
    partition = cluster.lead("t", 2, 1, 1, 2);
    cluster.configure("t", Map.of("flush.messages", "1"));
    cluster.connect(1, 2);
    // The first two appends also sync the folder and the recovery point.
    for (int i = 0; i < 2; i++) {
      cluster.append(partition, -1, "first");
      cluster.settle();
    }
    syncs = 0;
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  private void produceOneByOne(int batches) {
    cluster.fill(partition, batches * VALUE.length(), VALUE.length());
  }

  private void deliverWhileTheFollowersDiskIsBusy() {
    while (!leader.outbox().isEmpty()) {
      cluster.deliver(leader);
    }
    assertEquals(0, follower.toLeaders().size(), "acknowledgements before the sync");
    cluster.work();
  }

  @Test
  void pushesThatArriveDuringASyncShareTheNextSync() throws IOException {
    produceOneByOne(PUSHES);
    deliverWhileTheFollowersDiskIsBusy();
    assertEquals(2, syncs);
    assertEquals(2, follower.toLeaders().size());
    assertCommittedAndDurable();
  }

  @Test
  void batchesThatTheLeaderHasSyncedTogetherNeedOneSync() throws IOException {
    for (int i = 0; i < PUSHES; i++) {
      cluster.append(partition, -1, VALUE);
    }
    cluster.work();
    while (!leader.outbox().isEmpty()) {
      cluster.deliver(leader);
      cluster.work();
    }
    assertEquals(2, syncs, "for the first batch, and for the batches that have waited for it");
    assertCommittedAndDurable();
  }

  @Test
  void waitingPushesAreSplitAtTheEndOfASegment() throws IOException {
    cluster.configure("t", Map.of("flush.messages", "1", "segment.bytes", "1048576"));
    produceOneByOne(60);
    deliverWhileTheFollowersDiskIsBusy();
    assertEquals(3, follower.log(partition).segmentCount());
    assertCommittedAndDurable();
  }

  @Test
  void damagedPushAmongWaitingPushesIsRefusedAndSentAgain() throws IOException {
    produceOneByOne(PUSHES);
    ByteBuf last = ((Pushed) leader.outbox().getLast().messages().get(0)).records();
    last.setByte(last.writerIndex() - 2, '?');
    deliverWhileTheFollowersDiskIsBusy();
    assertTrue(follower.log(partition).logEndOffset() < leader.log(partition).logEndOffset());
    cluster.advance(2_000);
    assertCommittedAndDurable();
  }

  private void assertCommittedAndDurable() throws IOException {
    cluster.settle();
    assertEquals(leader.log(partition).logEndOffset(), leader.log(partition).highWatermark());
    cluster.cut(1, 2);
    follower.losePower(new Random(1));
    cluster.assertEqualLogs(partition);
  }
}
