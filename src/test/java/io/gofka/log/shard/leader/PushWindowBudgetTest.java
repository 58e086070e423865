package io.gofka.log.shard.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.shard.ReplicatedShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How much a leader pushes in one round trip. */
class PushWindowBudgetTest {
  private static final int MIB = 1 << 20;
  private static final int VALUE_BYTES = 64 * 1024;

  private ReplicatedShards cluster;
  private Broker leader;
  private Broker follower;

  @BeforeEach
  void start() throws IOException {
    cluster = new ReplicatedShards(2);
    cluster.start();
    cluster.connect(1, 2);
    leader = cluster.broker(1);
    follower = cluster.broker(2);
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  private TopicIdPartition inSync(String topic) {
    TopicIdPartition partition = cluster.lead(topic, 1, 1, 1, 2);
    cluster.settle();
    return partition;
  }

  /** The follower's waiting messages arrive, and then all pushes that they allow. */
  private void roundTrip() {
    cluster.work();
    while (!follower.toLeaders().isEmpty()) {
      follower.toLeaders().remove().run();
    }
    deliverPushes();
  }

  private void deliverPushes() {
    cluster.work();
    while (!leader.outbox().isEmpty()) {
      cluster.deliver(leader);
      cluster.work();
    }
  }

  private void produce(TopicIdPartition partition, int mib) {
    cluster.fill(partition, mib * MIB / 2, VALUE_BYTES); // Each key repeats its value.
    deliverPushes();
  }

  /** Rounded down, because the last push may exceed a window. */
  private long copiedMib(TopicIdPartition partition) {
    return follower.log(partition).sizeBytes() / MIB;
  }

  @Test
  void singlePartitionGetsSevenMibInEachRoundTrip() {
    TopicIdPartition partition = inSync("t");
    produce(partition, 16);
    assertEquals(7, copiedMib(partition));
    roundTrip();
    assertEquals(14, copiedMib(partition));
  }

  @Test
  void secondPartitionGetsItsOwnWindowAtOnceAndThenAnEqualShare() {
    TopicIdPartition first = inSync("first");
    TopicIdPartition second = inSync("second");
    produce(first, 14);
    produce(second, 8);
    assertEquals(List.of(7L, 1L), List.of(copiedMib(first), copiedMib(second)));
    roundTrip();
    assertEquals(List.of(7L + 4, 1L + 4), List.of(copiedMib(first), copiedMib(second)));
  }

  @Test
  void endedSessionReturnsWhatItHasBorrowed() {
    TopicIdPartition partition = inSync("t");
    produce(partition, 16);
    cluster.cut(1, 2);
    cluster.connect(1, 2);
    roundTrip();
    assertEquals(14, copiedMib(partition));
  }

  @Test
  void throttledFollowerGetsOnlyThePartitionsOwnWindow() {
    TopicIdPartition partition = cluster.lead("t", 1, 1, 1);
    cluster.configure("t", Map.of("follower.replication.throttled.replicas", "*"));
    produce(partition, 3);
    roundTrip();
    assertEquals(1, copiedMib(partition));
  }
}
