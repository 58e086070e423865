package io.gofka.dashboard.area.now;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.group.GroupWorld;
import io.gofka.dashboard.area.node.NodeTrouble;
import io.gofka.dashboard.area.node.Placement;
import io.gofka.dashboard.area.now.Health.Laggard;
import io.gofka.dashboard.area.now.Health.Level;
import io.gofka.dashboard.area.now.Health.Situation;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HealthTest {
  private static final NodeTrouble SILENT =
      new NodeTrouble("broker 2", "has not answered for 14 s", false, true);
  private static final NodeTrouble KILLED = new NodeTrouble("broker 2", "is killed", true, true);
  private static final NodeTrouble CONTROLLER =
      new NodeTrouble("controller 12", "has not answered for 8 s", false, false);

  private static ClusterImage healthy() {
    return Placements.withTopic(Placements.cluster(3, Set.of()), "orders", 24, 3);
  }

  private static ClusterImage withoutBroker2(int copies) {
    return Placements.withTopic(Placements.cluster(3, Set.of(2)), "orders", 24, copies);
  }

  private static Health of(ClusterImage image, NodeTrouble... troubles) {
    return Health.of(
        new Situation(
            Placement.of(image),
            image.brokers().size(),
            true,
            List.of(troubles),
            List.of(),
            Optional.empty()));
  }

  @Test
  void partitionThatAGroupLeavesUnreadIsAWarningAndAMissingTopicIsNot() {
    GroupWorld world = new GroupWorld().members("billing", 1).unowned("billing", 1, "why");
    assertSays(
        Level.WARN,
        "billing does not read all that it subscribes to. Why. All 24 partitions are healthy.",
        of(healthy()).with(new GroupLags(world.cluster).all()));
    world.unowned("billing", 0, "why");
    assertEquals(of(healthy()), of(healthy()).with(new GroupLags(world.cluster).all()));
  }

  @Test
  void groupThatHasLostItsMembersIsTheHeadlineUnlessTheClusterHasTrouble() {
    GroupWorld world = new GroupWorld().topic("orders", 1).commit("billing", "orders", 0, 0);
    world.members("audit", 1).unowned("audit", 1, "why");
    GroupLags lags = new GroupLags(world.cluster);
    lags.all();
    world.pass(60_000).log("orders", 0, 0, 33_000);
    String lost = "billing has lost its members. ";
    String more = "1 more group leaves records unread.";

    assertSays(
        Level.WARN,
        lost + "Up to 33,000 records wait. " + more + " All 24 partitions are healthy.",
        of(healthy()).with(lags.all()));
    assertSays(
        Level.BAD,
        "Bad. Why. " + lost + more,
        new Health(Level.BAD, "Bad.", "Why.", Optional.empty(), Optional.of("cluster"))
            .with(lags.all()));
  }

  private static void assertSays(Level level, String sentences, Health health) {
    assertEquals(sentences, health.said() + " " + health.rest());
    assertEquals(level, health.level());
    assertEquals(level != Level.OK, health.manual().isPresent(), "a link to the remedy");
  }

  @Test
  void everythingIsWell() {
    assertSays(Level.OK, "All 24 partitions are healthy. Every broker answers.", of(healthy()));
  }

  @Test
  void aHealthyClusterNamesTheGroupThatIsFurthestBehind() {
    Health health =
        Health.of(
            new Situation(
                Placement.of(healthy()),
                3,
                true,
                List.of(),
                List.of(),
                Optional.of(new Laggard("analytics", "42 s", true))));
    assertSays(
        Level.OK,
        "All 24 partitions are healthy. Every broker answers. analytics is 42 s behind, and its lag"
            + " grows.",
        health);
    assertEquals(Optional.of("analytics"), health.group());
  }

  @Test
  void partitionsWithoutALeaderCountMost() {
    assertSays(
        Level.BAD,
        "8 partitions have no leader. Broker 2 has not answered for 14 s.",
        of(withoutBroker2(1), CONTROLLER, SILENT));
  }

  @Test
  void aFaultOnPurposeIsNoAlarm() {
    assertSays(
        Level.FAULT,
        "8 partitions have no leader. Broker 2 is killed, on purpose.",
        of(withoutBroker2(1), KILLED));
  }

  @Test
  void ofSeveralSilentBrokersTheOthersAreCounted() {
    assertSays(
        Level.FAULT,
        "8 partitions have no leader. Broker 2 is killed, on purpose; 2 more nodes have trouble.",
        of(withoutBroker2(1), KILLED, KILLED, KILLED));
  }

  @Test
  void realTroubleBesideAFaultOnPurposeIsAnAlarm() {
    assertEquals(Level.BAD, of(withoutBroker2(1), KILLED, CONTROLLER).level());
  }

  @Test
  void copiesAreMissing() {
    assertSays(
        Level.FAULT,
        "Every partition has a leader. All run with 2 of 3 replicas: broker 2 is killed, on purpose.",
        of(withoutBroker2(3), KILLED));
  }

  @Test
  void onlySomePartitionsMissACopy() {
    assertSays(
        Level.WARN,
        "Every partition has a leader. 16 run with 1 of 2 replicas: broker 2 has not answered for 14"
            + " s.",
        of(withoutBroker2(2), SILENT));
  }

  @Test
  void aBrokerThatIsBackCatchesUp() {
    Health health =
        Health.of(
            new Situation(
                Placement.of(withoutBroker2(3)),
                3,
                true,
                List.of(),
                List.of("broker 2"),
                Optional.empty()));
    assertSays(
        Level.WARN,
        "Every partition has a leader. Broker 2 is catching up; until then all run with 2 of 3"
            + " replicas.",
        health);
  }

  @Test
  void recordsAreRefusedWhileTooFewCopiesAreInSync() {
    ClusterImage image =
        Images.with(
            healthy(),
            new TopicImage(
                new UUID(3, 3),
                "strict",
                List.of(Placements.belowMinimum(List.of(1, 2, 3), 1, List.of(2)))));
    assertSays(
        Level.BAD,
        "1 partition refuses records with acks=all. Too few replicas are in sync: broker 2 has not"
            + " answered for 14 s.",
        of(image, SILENT));
  }

  @Test
  void internalPartitionsCountWhenTheyHaveNoLeader() {
    ClusterImage image =
        Images.with(
            healthy(),
            new TopicImage(
                new UUID(3, 3),
                TopicImage.CONSUMER_OFFSETS,
                List.of(Placements.partition(List.of(2), List.of()))));
    assertSays(
        Level.BAD,
        "1 internal partition has no leader. Broker 2 has not answered for 14 s.",
        of(image, SILENT));
  }

  @Test
  void withoutALeadingControllerNothingCanChange() {
    Health health =
        Health.of(
            new Situation(
                Placement.of(healthy()),
                3,
                false,
                List.of(CONTROLLER),
                List.of(),
                Optional.empty()));
    assertSays(
        Level.BAD,
        "There is no active controller. Clients go on, but no leader can be elected: controller 12"
            + " has not answered for 8 s.",
        health);
  }

  @Test
  void aSilentControllerThatTheQuorumCanMissIsAWarning() {
    assertSays(
        Level.WARN,
        "All 24 partitions are healthy. Controller 12 has not answered for 8 s; 1 more node has"
            + " trouble.",
        of(healthy(), CONTROLLER, SILENT));
  }

  @Test
  void anEmptyClusterIsReady() {
    assertSays(
        Level.OK,
        "The cluster is ready. The broker answers. There is no topic yet.",
        of(Placements.cluster(1, Set.of())));
    assertSays(
        Level.BAD,
        "No broker is up. Start one, and it appears here.",
        of(Placements.cluster(0, Set.of())));
  }
}
