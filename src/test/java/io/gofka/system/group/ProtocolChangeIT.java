package io.gofka.system.group;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.group.WatchedGroup.CONSUMER;
import static io.gofka.system.group.WatchedGroup.COOPERATIVE;
import static io.gofka.system.group.WatchedGroup.EAGER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Position;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.Subscription;
import io.gofka.support.InLongRuns;
import io.gofka.system.ClientMember;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups that change between the classic and the consumer protocol while they have members. */
@InLongRuns
class ProtocolChangeIT {
  private static final String POLICY = "group.consumer.migration.policy";

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(ConsumerProtocolIT.SETTINGS);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rollingChangeAndBackSkipsNoRecord(boolean cooperative) throws Exception {
    Map<String, String> classic = cooperative ? COOPERATIVE : EAGER;
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    try (var group = new WatchedGroup(FIXTURE.bootstrap(), 6)) {
      var members = new ArrayDeque<WatchedGroup.Member>();
      for (int i = 0; i < 3; i++) {
        members.add(group.join(classic));
      }
      group.awaitShares(2, 2, 2);
      var sending = load.scheduleWithFixedDelay(group::send, 0, 20, TimeUnit.MILLISECONDS);

      for (var protocol : List.of(CONSUMER, classic)) {
        for (int i = 0; i < 3; i++) {
          group.awaitSameGeneration();
          var replaced = members.remove();
          replaced.leave();
          assertEquals(0, replaced.timesLost());
          members.add(group.join(protocol));
          group.awaitShares(2, 2, 2);
          group.awaitAllRead();
        }
        group.awaitType(protocol.equals(CONSUMER) ? GroupType.CONSUMER : GroupType.CLASSIC);
      }

      assertTrue(sending.cancel(false), "the load has failed");
      group.awaitAllRead();
    } finally {
      load.shutdownNow();
    }
  }

  @Test
  void staticMembersChangeTheirProtocolAndKeepTheirPartitions() throws Exception {
    try (var group = new WatchedGroup(FIXTURE.bootstrap(), 4)) {
      var changing = group.join(COOPERATIVE, "group.instance.id", "a");
      var other = group.join(COOPERATIVE, "group.instance.id", "b");
      group.awaitShares(2, 2);
      Set<TopicPartition> before = changing.owned();
      List<TopicPartition> takenBefore = other.takenAway();

      for (var protocol : List.of(CONSUMER, COOPERATIVE)) {
        changing.leave();
        changing = group.join(protocol, "group.instance.id", "a");
        group.awaitShares(2, 2);
        group.awaitType(protocol.equals(CONSUMER) ? GroupType.CONSUMER : GroupType.CLASSIC);
        group.send();
        group.awaitAllRead();
        assertEquals(before, changing.owned());
      }
      assertEquals(takenBefore, other.takenAway());
    }
  }

  @Test
  void groupLedByOurClientIsConvertedAlthoughItsAssignmentsHaveUserData() throws Exception {
    try (var group = new WatchedGroup(FIXTURE.bootstrap(), 4);
        var ours =
            new ClientMember(
                FIXTURE.bootstrap(),
                group.id,
                Optional.empty(),
                new Subscription.ToTopic(group.topic),
                Position.earliest(),
                new GroupSettings(6_000, 200, 10_000))) {
      Await.until("it has all partitions", () -> ours.owned().size() == 4);
      assertEquals(GroupType.CLASSIC, group.describe().type());

      var modern = group.join(CONSUMER);
      group.awaitShares(2);
      Await.until("it has two partitions", () -> ours.owned().size() == 2);

      modern.leave();
      Await.until("it has all partitions again", () -> ours.owned().size() == 4);
      group.awaitType(GroupType.CLASSIC);
    }
  }

  @Test
  void disabledPolicyLetsOnlyEmptyGroupsChange() throws Exception {
    try (Broker broker = Broker.create(ConsumerProtocolIT.SETTINGS.with(POLICY, "disabled"))) {
      broker.start();
      try (var group = new WatchedGroup(broker.bootstrap(), 2)) {
        var classic = group.join(EAGER);
        group.send();
        group.awaitCommitted(2);
        assertInstanceOf(GroupIdNotFoundException.class, group.join(CONSUMER).awaitFailure());

        classic.leave();
        var modern = group.join(CONSUMER);
        group.send();
        group.awaitCommitted(4);
        modern.leave();
        group.join(EAGER);
        group.send();
        group.awaitCommitted(6);
        assertEquals(0, group.readTwice());
      }
    }
  }

  @Test
  void upgradePolicyKeepsAGroupOfClassicMembersAConsumerGroup() throws Exception {
    try (Broker broker = Broker.create(ConsumerProtocolIT.SETTINGS.with(POLICY, "upgrade"))) {
      broker.start();
      try (var group = new WatchedGroup(broker.bootstrap(), 2)) {
        group.join(EAGER);
        group.awaitShares(2);
        var modern = group.join(CONSUMER);
        group.awaitShares(1, 1);
        modern.leave();
        group.awaitShares(2);
        assertEquals(GroupType.CONSUMER, group.describe().type());
      }
    }
  }

  @Test
  void membersOfBothProtocolsKeepThePartitionsOfTheirRacksWhenTheCoordinatorIsKilled()
      throws Exception {
    BrokerSettings settings =
        BrokerSettings.ofCluster("protocol-change", "256m")
            .with("offsets.topic.num.partitions", "1")
            .with("group.consumer.min.heartbeat.interval.ms", "100")
            .with("group.consumer.heartbeat.interval.ms", "200")
            .allowingInLog("has been blocked for")
            .allowingInLog("VertxException: Thread blocked");
    try (Cluster cluster = Cluster.combined(3, settings, ProtocolChangeIT::inItsRack)) {
      cluster.start();
      try (var group = new WatchedGroup(cluster.bootstrap(), 6, 2)) {
        List<WatchedGroup.Member> members =
            List.of(
                group.join(COOPERATIVE, "client.rack", "rack-1"),
                group.join(CONSUMER, "client.rack", "rack-2"),
                group.join(CONSUMER, "client.rack", "rack-3"));
        Await.until("each reads in its rack", () -> readInTheirRacks(group, members));
        group.send();
        group.awaitCommitted(6);

        cluster.node(group.describe().coordinator().id()).kill();
        group.send();
        group.awaitCommitted(12);
        assertTrue(readInTheirRacks(group, members));
        members.get(2).leave();
        group.awaitShares(3, 3);

        members.forEach(member -> assertEquals(0, member.timesLost()));
        assertEquals(GroupType.CONSUMER, group.describe().type());
      }
    }
  }

  private static Broker inItsRack(BrokerSettings settings) {
    return new GofkaProcess(
        settings.with("broker.rack", "rack-" + settings.place().orElseThrow().id()));
  }

  /** Member {@code n} is in the rack of node {@code n + 1}. */
  private static boolean readInTheirRacks(WatchedGroup group, List<WatchedGroup.Member> members)
      throws Exception {
    var topic = get(group.admin.describeTopics(List.of(group.topic)).allTopicNames());
    return topic.get(group.topic).partitions().stream()
            .allMatch(
                partition ->
                    partition.replicas().stream()
                        .map(node -> members.get(node.id() - 1).owned())
                        .anyMatch(
                            owned ->
                                owned.contains(
                                    new TopicPartition(group.topic, partition.partition()))))
        && members.stream().allMatch(member -> member.owned().size() == 2);
  }
}
