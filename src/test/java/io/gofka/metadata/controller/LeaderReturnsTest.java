package io.gofka.metadata.controller;

import static io.gofka.metadata.controller.LeaderReturns.CHECK_INTERVAL_MS;
import static io.gofka.metadata.controller.LeaderReturns.FIRST_WAIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.controller.BrokerLiveness.Follower;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 is the preferred leader of both partitions of the topic t. */
class LeaderReturnsTest {
  private static final long NEVER = -1;
  private static final long HORIZON_MS = 400_000;
  private static final List<Integer> REPLICAS = List.of(1, 2);

  private final LeaderReturns returns = new LeaderReturns(5_000);
  private ClusterImage image = Images.withTopic(Images.cluster(1, 2), "t", 2, 1, 2);
  private long nowMs = 1_000_000;
  private long caughtUpAgoMs;

  @BeforeEach
  void start() {
    returns.onActive(nowMs);
    tick();
  }

  private Set<Integer> tick() {
    nowMs += CHECK_INTERVAL_MS;
    Follower follower = new Follower(1, "n1", 0, nowMs, nowMs - caughtUpAgoMs);
    return returns.onTick(image, List.of(follower), nowMs);
  }

  /** The time from the next tick until broker 1 gets its leaders. */
  private long waitMs() {
    for (long waitedMs = 0; waitedMs < HORIZON_MS; waitedMs += CHECK_INTERVAL_MS) {
      if (tick().equals(Set.of(1))) {
        return waitedMs;
      }
    }
    return NEVER;
  }

  private void state(boolean fenced, boolean stopping) {
    image = Images.apply(image, ToRecord.brokerChange(image.brokers().get(1), fenced, stopping));
  }

  private void ledBy2(int index, Integer... isr) {
    int epoch = (int) image.metadataOffset();
    PartitionImage state = new PartitionImage(REPLICAS, List.of(isr), 2, epoch, epoch);
    image = Images.apply(image, ToRecord.partitionChange(Images.id("t"), index, state));
  }

  private void failAndComeBack() {
    state(true, false);
    tick();
    state(false, false);
    ledBy2(0, 2, 1);
    ledBy2(1, 2, 1);
  }

  @Test
  void brokerThatIsBackAndInSyncGetsItsLeadersOnce() {
    failAndComeBack();
    assertEquals(FIRST_WAIT_MS, waitMs());
    assertEquals(NEVER, waitMs());
  }

  @Test
  void brokerWaitsUntilAllItsReplicasAreInSync() {
    failAndComeBack();
    ledBy2(1, 2);
    assertEquals(NEVER, waitMs());
    ledBy2(1, 2, 1);
    assertEquals(0, waitMs());
  }

  @Test
  void waitDoublesWhileABrokerFlapsAndIsShortAgainAfterACalmTime() {
    for (long seconds : List.of(3, 6, 12, 24, 48, 96, 192, 300, 300)) {
      failAndComeBack();
      assertEquals(seconds * 1_000, waitMs());
    }
    assertEquals(NEVER, waitMs());
    failAndComeBack();
    assertEquals(FIRST_WAIT_MS, waitMs());
  }

  @Test
  void brokerThatShutsDownGetsNoLeaders() {
    failAndComeBack();
    tick();
    state(false, true);
    assertEquals(NEVER, waitMs());
  }

  @Test
  void brokerThatIsSilentOrLacksMetadataGetsNoLeaders() {
    failAndComeBack();
    caughtUpAgoMs = 3_000;
    assertEquals(NEVER, waitMs());
  }

  @Test
  void leadersOfABrokerThatWasNotAwayStayUntilThereIsANewActiveController() {
    ledBy2(0, 2, 1);
    assertEquals(NEVER, waitMs());
    returns.onActive(nowMs);
    assertEquals(FIRST_WAIT_MS, waitMs());
  }

  @Test
  void eitherOfKafkasSettingsTurnsItOff() {
    assertTrue(LeaderReturns.isEnabled(BrokerConfig.DEFAULTS));
    assertFalse(
        LeaderReturns.isEnabled(BrokerConfig.of(Map.of("auto.leader.rebalance.enable", "false"))));
    assertFalse(
        LeaderReturns.isEnabled(
            BrokerConfig.of(Map.of("leader.imbalance.check.interval.seconds", "300"))));
  }

  @Test
  void moveThatFailedIsTriedAgain() {
    failAndComeBack();
    waitMs();
    returns.onFailed(Set.of(1));
    assertEquals(0, waitMs());
  }
}
