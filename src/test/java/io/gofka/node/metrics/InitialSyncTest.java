package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Uuids;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class InitialSyncTest {
  private static final int SELF = 2;
  private static final UUID PROCESS = new UUID(0, 7);
  private static final UUID FORMER_PROCESS = new UUID(0, 6);

  private final InitialSync sync = new InitialSync(SELF, PROCESS);
  private ClusterImage image = cluster(PROCESS, false);

  private static ClusterImage cluster(UUID process, boolean fenced) {
    TreeMap<Integer, BrokerImage> brokers = new TreeMap<>();
    for (int id = 1; id <= 3; id++) {
      brokers.put(
          id,
          new BrokerImage(
              id,
              "gofka-" + id,
              id,
              id == SELF ? process : Uuids.ZERO,
              List.of(),
              Optional.empty(),
              Optional.empty(),
              id == SELF && fenced,
              false,
              List.of(),
              new TreeMap<>()));
    }
    return Images.withBrokers(ClusterImage.EMPTY, brokers);
  }

  private static PartitionImage inSync(Integer... isr) {
    return new PartitionImage(List.of(1, 2, 3), List.of(isr), isr[0], 0, 0);
  }

  private static TopicImage topic(String name, PartitionImage... partitions) {
    return new TopicImage(new UUID(1, name.hashCode()), name, List.of(partitions));
  }

  private void see(TopicImage topic) {
    image = Images.with(image, topic);
    sync.onImage(image);
  }

  private boolean isInSync() {
    return sync.obstacle().isEmpty();
  }

  @Test
  void newClusterWithoutTopicsIsInSync() {
    assertTrue(sync.obstacle().isPresent());
    sync.onImage(image);
    assertTrue(isInSync());
  }

  @Test
  void brokerIsInSyncOnceItIsSoInAllPartitionsAndRemainsSo() {
    see(topic("orders", inSync(1, 2, 3), inSync(1, 3)));
    assertEquals(
        Optional.of("not all replicas are in sync since the start; one that isn't is orders-1"),
        sync.obstacle());
    see(topic("bills", inSync(3)));
    see(topic("orders", inSync(1, 2, 3), inSync(1, 2, 3)));
    assertTrue(sync.obstacle().orElseThrow().endsWith("bills-0"), () -> "" + sync.obstacle());
    see(topic("bills", inSync(3, 2)));
    assertTrue(isInSync());
    see(topic("bills", inSync(3)));
    assertTrue(isInSync(), "a later lag doesn't count");
  }

  @Test
  void allReplicasMustBeInSyncAtTheSameTime() {
    see(topic("orders", inSync(1, 2), inSync(1)));
    see(topic("orders", inSync(1), inSync(1)));
    see(topic("orders", inSync(1), inSync(1, 2)));
    assertTrue(!isInSync());
    see(topic("orders", inSync(1, 2), inSync(1, 2)));
    assertTrue(isInSync());
  }

  @Test
  void imagesOfTheFormerProcessAndOfTheFencedBrokerSayNothing() {
    sync.onImage(cluster(FORMER_PROCESS, false));
    assertTrue(!isInSync());
    sync.onImage(cluster(PROCESS, true));
    assertTrue(!isInSync());
  }

  @Test
  void deletedTopicIsNotWaitedFor() {
    TopicImage deleted = topic("orders", inSync(1));
    see(deleted);
    assertTrue(!isInSync());
    image = Images.without(image, deleted);
    sync.onImage(image);
    assertTrue(isInSync());
  }

  @Test
  void replicasThatNobodyNeedsOrCanServeAreNotWaitedFor() {
    PartitionImage leaderless =
        new PartitionImage(List.of(1, 2), List.of(1), PartitionImage.NO_LEADER, 0, 0);
    see(
        topic(
            "orders",
            leaderless,
            reassigned(List.of(SELF), List.of()),
            reassigned(List.of(), List.of(SELF)),
            new PartitionImage(List.of(1, 3), List.of(1), 1, 0, 0)));
    assertTrue(isInSync(), () -> "" + sync.obstacle());
  }

  private static PartitionImage reassigned(List<Integer> adding, List<Integer> removing) {
    return new PartitionImage(
        List.of(1, 2, 3),
        List.of(1, 3),
        List.of(),
        List.of(),
        1,
        0,
        0,
        adding,
        removing,
        LeaderRecoveryState.RECOVERED);
  }
}
