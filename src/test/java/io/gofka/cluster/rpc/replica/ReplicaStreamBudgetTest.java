package io.gofka.cluster.rpc.replica;

import static io.gofka.cluster.rpc.ReplicaMessages.acked;
import static io.gofka.cluster.rpc.ReplicaMessages.batches;
import static io.gofka.cluster.rpc.ReplicaMessages.pushed;
import static io.gofka.cluster.rpc.TalkingNode.await;
import static io.gofka.cluster.rpc.TalkingNode.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.support.InCi;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the stream between a leader and a follower may use. */
@InCi
class ReplicaStreamBudgetTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int LEADER = 1;
  private static final int FOLLOWER = 2;
  private static final int PUSH_BYTES = 256 * 1024;

  private final ReplicatingNode leader = new ReplicatingNode(LEADER, 10);
  private final ReplicatingNode follower = new ReplicatingNode(FOLLOWER, 20);
  private final ByteBuf records = batches(1, PUSH_BYTES, 0);
  private long endOffset;

  @BeforeEach
  void connect() {
    follower.follow(leader);
  }

  @AfterEach
  void stop() {
    follower.close();
    leader.close();
    records.release();
  }

  /** One push at a time, so that the follower never pauses. */
  private void replicateMegabyte() {
    for (int bytes = 0; bytes < 1 << 20; bytes += PUSH_BYTES) {
      await(leader.push(FOLLOWER, pushed(0, endOffset, ++endOffset, records.retainedDuplicate())));
      assertEquals(endOffset, ((Pushed) next(follower.fromLeaders)).endOffset());
      await(follower.tell(LEADER, acked(0, 1, endOffset)));
      assertEquals(List.of(acked(0, 1, endOffset)), next(leader.fromFollowers).messages());
    }
  }

  @Test
  void recordsAndAcknowledgementsNeedNoTurnOfTheControlLoop() {
    BlockedLoop control = new BlockedLoop(leader.node.controlLoop);
    try {
      replicateMegabyte();
    } finally {
      control.release();
    }
  }

  @Test
  void recordsAreNotCopiedToTheHeap() {
    long ofLeader = leastBytesPerMegabyte(leader.serverLoop(FOLLOWER));
    long ofFollower = leastBytesPerMegabyte(follower.fetcherLoop(LEADER));
    assertTrue(ofLeader < 200_000, ofLeader + " bytes on the leader");
    assertTrue(ofFollower < 200_000, ofFollower + " bytes on the follower");
  }

  private long leastBytesPerMegabyte(Context loop) {
    long least = Long.MAX_VALUE;
    for (int round = 0; round < 10; round++) {
      long before = allocatedBytes(loop);
      replicateMegabyte();
      least = Math.min(least, allocatedBytes(loop) - before);
    }
    return least;
  }

  private static long allocatedBytes(Context loop) {
    Promise<Long> bytes = Promise.promise();
    loop.runOnContext(v -> bytes.complete(THREADS.getCurrentThreadAllocatedBytes()));
    return await(bytes.future());
  }
}
