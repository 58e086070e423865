package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT_MS;
import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.fresh;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.KafkaClients.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.group.GroupProtocol;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.Subscription;
import io.gofka.common.TopicPartition;
import io.gofka.support.Amount;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestLoop;
import io.gofka.system.ClientMember;
import io.gofka.system.GroupShare;
import io.gofka.system.JavaMember;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Groups of the reactive client's members, alone and together with those of Kafka's client. */
@InLongRuns
class ClientGroupsIT {
  private static final String ASSIGNORS = "org.apache.kafka.clients.consumer.";
  private static final int MANY = Amount.of(100, 1_000);
  private static final int SHORT_SESSION_MS = 6_000;

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("client-groups")
              .with("group.max.session.timeout.ms", "" + Hang.NEVER_MS)
              .with("group.consumer.min.session.timeout.ms", "" + SHORT_SESSION_MS)
              .with("group.consumer.max.session.timeout.ms", "" + Hang.NEVER_MS)
              .with("group.consumer.session.timeout.ms", "" + Hang.NEVER_MS)
              .with("group.consumer.min.heartbeat.interval.ms", "1000")
              .with("group.consumer.heartbeat.interval.ms", "1000"));

  private static Admin admin;
  private static String bootstrap;

  private final String topic = fresh("orders");
  private final String group = fresh("billing");

  @BeforeAll
  static void connect() {
    bootstrap = FIXTURE.bootstrap();
    admin = KafkaClients.admin(bootstrap);
  }

  @AfterAll
  static void disconnect() {
    admin.close();
  }

  GroupProtocol protocol() {
    return GroupProtocol.CLASSIC;
  }

  // ---- what a test says

  private ClientMember member(Position ifNoOffset) {
    return member(Optional.empty(), new Subscription.ToTopic(topic), ifNoOffset);
  }

  private ClientMember staticMember(String instanceId) {
    return member(Optional.of(instanceId), new Subscription.ToTopic(topic), earliest());
  }

  private ClientMember member(
      Optional<String> instanceId, Subscription subscription, Position ifNoOffset) {
    return new ClientMember(
        bootstrap, group, instanceId, subscription, ifNoOffset, settings(Hang.NEVER_MS));
  }

  /** On a busy machine, this member's session may expire while the member runs. */
  private ClientMember expiringMember(Position ifNoOffset) {
    var subscription = new Subscription.ToTopic(topic);
    return new ClientMember(
        bootstrap, group, Optional.empty(), subscription, ifNoOffset, settings(SHORT_SESSION_MS));
  }

  private GroupSettings settings(int sessionTimeoutMs) {
    return new GroupSettings(sessionTimeoutMs, 500, LIMIT_MS, protocol());
  }

  /** In the consumer protocol, the session timeout is a setting of the group. */
  private void shortenSessionsOfTheGroup() throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
    var setting = new ConfigEntry("consumer.session.timeout.ms", "" + SHORT_SESSION_MS);
    var change = new AlterConfigOp(setting, AlterConfigOp.OpType.SET);
    get(admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
  }

  private void removeAllMembers() throws Exception {
    get(
        admin
            .removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions())
            .all());
  }

  private static void grow(String topic, int partitions) throws Exception {
    get(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions))).all());
  }

  /** Sends so many records to each partition. */
  private static void fill(String topic, int partitions, int records) throws Exception {
    for (int i = 0; i < partitions; i++) {
      send(
          bootstrap,
          new org.apache.kafka.common.TopicPartition(topic, i),
          KafkaClients.values("value", records));
    }
  }

  /** Waits until all partitions have one owner each, and nobody has more than a fair share. */
  private static void balanced(int partitions, GroupShare... members) {
    Await.until(
        () -> partitions + " partitions are shared by " + List.of(members),
        () -> {
          List<TopicPartition> all = new ArrayList<>();
          int most = (partitions + members.length - 1) / members.length;
          boolean fair = true;
          for (GroupShare member : members) {
            Set<TopicPartition> owned = member.owned();
            all.addAll(owned);
            fair &= owned.size() <= most;
          }
          return fair && all.size() == partitions && new HashSet<>(all).size() == partitions;
        });
  }

  private Map<TopicPartition, Long> positions(long... offsets) {
    Map<TopicPartition, Long> positions = new TreeMap<>();
    for (int i = 0; i < offsets.length; i++) {
      positions.put(new TopicPartition(topic, i), offsets[i]);
    }
    return positions;
  }

  private static void awaitPositions(Map<TopicPartition, Long> expected, ClientMember... members) {
    Await.until(
        () -> List.of(members) + " go on at " + expected,
        () -> {
          Map<TopicPartition, Long> all = new TreeMap<>();
          for (ClientMember member : members) {
            all.putAll(member.positions);
          }
          return all.equals(expected);
        });
  }

  // ---- members of this client

  @Test
  void membersThatComeAndGoShareAllPartitions() throws Exception {
    createTopic(admin, topic, 7, Map.of());
    try (var first = member(earliest())) {
      balanced(7, first);
      try (var second = member(earliest());
          var third = member(earliest())) {
        balanced(7, first, second, third);
      }
      balanced(7, first);
      assertTrue(first.events.stream().noneMatch(event -> event.startsWith("lost")));
    }
  }

  @Test
  void nextOwnerGoesOnWhereTheLastOneHasCommitted() throws Exception {
    createTopic(admin, topic, 3, Map.of());
    fill(topic, 3, 10);
    try (var first = member(earliest())) {
      awaitPositions(positions(0, 0, 0), first);
      TestLoop.await(first.commit(first.advance(4)));
      first.crash();
      removeAllMembers();
      try (var second = member(earliest())) {
        awaitPositions(positions(4, 4, 4), second);
        second.advance(2);
        try (var third = member(earliest())) {
          balanced(3, second, third);
          awaitPositions(positions(6, 6, 6), second, third);
        }
      }
    }
  }

  @Test
  void staticMemberThatIsBackInTimeFindsItsPartitionsWithoutARebalance() throws Exception {
    createTopic(admin, topic, 4, Map.of());
    try (var other = member(earliest())) {
      var first = staticMember("i1");
      balanced(4, other, first);
      Set<TopicPartition> owned = first.owned();
      List<String> before = List.copyOf(other.events);
      first.close();
      try (var back = staticMember("i1")) {
        balanced(4, other, back);
        assertEquals(owned, back.owned());
        assertEquals(before, other.events);
      }
    }
  }

  @Test
  void secondProcessWithTheSameInstanceIdEndsTheFirst() throws Exception {
    createTopic(admin, topic, 1, Map.of());
    try (var first = staticMember("i1")) {
      balanced(1, first);
      try (var second = staticMember("i1")) {
        balanced(1, second);
        Await.until("the first has ended", () -> first.failure != null);
        assertTrue(Failures.toUser(first.failure) instanceof GofkaException.Fenced);
        assertEquals(Set.of(), first.owned());
      }
    }
  }

  @Test
  void manyMembersShareOneEventLoopAndItsThreads() throws Exception {
    createTopic(admin, topic, MANY, Map.of());
    Cluster client = ClientMember.cluster(bootstrap);
    var subscription = new Subscription.ToTopic(topic);
    var members = new ClientMember[MANY];
    int threads = 0;
    for (int i = 0; i < MANY; i++) {
      members[i] =
          new ClientMember(
              client,
              group,
              Optional.empty(),
              subscription,
              earliest(),
              new GroupSettings(Hang.NEVER_MS, 3_000, LIMIT_MS, protocol()));
      threads = i == 0 ? Thread.activeCount() : threads;
    }
    balanced(MANY, members);
    assertTrue(Thread.activeCount() <= threads + 2, Thread.activeCount() + " threads");
    members[0].crash(); // All of them, since they share it.
  }

  // ---- topics that change

  @Test
  void newTopicsAndPartitionsAreFound() throws Exception {
    String prefix = fresh("pattern") + "-";
    createTopic(admin, prefix + "a", 1, Map.of());
    Pattern names = Pattern.compile(Pattern.quote(prefix) + ".*|__consumer_offsets");
    try (var first = member(Optional.empty(), new Subscription.ToPattern(names), earliest());
        var second = member(Optional.empty(), new Subscription.ToPattern(names), earliest())) {
      balanced(1, first, second);
      createTopic(admin, prefix + "b", 2, Map.of());
      balanced(3, first, second);
      grow(prefix + "b", 5);
      balanced(6, first, second);
    }
  }

  @Test
  void topicThatDoesNotExistYetIsWaitedForAndReadFromItsBeginning() throws Exception {
    try (var first = member(latest());
        var second = member(latest())) {
      Await.until(
          "both are members",
          () ->
              KafkaClients.get(admin.describeConsumerGroups(List.of(group)).all())
                      .get(group)
                      .members()
                      .size()
                  == 2);
      createTopic(admin, topic, 2, Map.of());
      fill(topic, 2, 5);
      balanced(2, first, second);
      awaitPositions(positions(0, 0), first, second);
    }
  }

  @Test
  void latestSkipsOnlyWhatWasThereWhenTheGroupBegan() throws Exception {
    shortenSessionsOfTheGroup();
    createTopic(admin, topic, 2, Map.of());
    fill(topic, 2, 5);
    var first = expiringMember(latest());
    var second = expiringMember(latest()); // At the same moment.
    balanced(2, first, second);
    awaitPositions(positions(5, 5), first, second);
    fill(topic, 2, 5);
    first.crash(); // Before anything is handled.
    second.crash();
    try (var next = member(latest())) {
      awaitPositions(positions(5, 5), next);
      grow(topic, 3);
      send(
          bootstrap,
          new org.apache.kafka.common.TopicPartition(topic, 2),
          KafkaClients.values("value", 5));
      awaitPositions(positions(5, 5, 0), next);
    }
  }

  // ---- together with Kafka's own client

  private JavaMember javaMember(String assignors) {
    Map<String, String> settings = new TreeMap<>();
    settings.put("session.timeout.ms", "" + Hang.NEVER_MS);
    settings.put("auto.offset.reset", "latest");
    if (!assignors.isEmpty()) {
      settings.put("partition.assignment.strategy", assignors);
    }
    return new JavaMember(bootstrap, group, topic, settings);
  }

  private static Stream<String> assignors() {
    return Stream.of(
            "", // The default: range and cooperative-sticky.
            ASSIGNORS + "CooperativeStickyAssignor",
            ASSIGNORS + "RangeAssignor",
            ASSIGNORS + "RoundRobinAssignor",
            ASSIGNORS + "StickyAssignor")
        .limit(Amount.of(2, 5));
  }

  @ParameterizedTest
  @MethodSource("assignors")
  void membersOfBothClientsShareAllPartitions(String assignors) throws Exception {
    createTopic(admin, topic, 6, Map.of());
    try (var java = javaMember(assignors)) {
      balanced(6, java);
      try (var first = member(earliest());
          var second = member(earliest())) {
        balanced(6, java, first, second);
        try (var other = javaMember(assignors)) {
          balanced(6, java, first, second, other);
          first.leave();
          balanced(6, java, second, other);
        }
        balanced(6, java, second);
        java.leave(); // The leader.
        balanced(6, second);
        try (var last = javaMember(assignors)) {
          balanced(6, second, last);
        }
      }
      assertEquals(null, java.failure());
    }
  }

  @Test
  void latestIsTheSameForAllWhenKafkasClientLeads() throws Exception {
    createTopic(admin, topic, 3, Map.of());
    fill(topic, 3, 5);
    try (var java = javaMember("")) {
      balanced(3, java);
      try (var first = member(latest());
          var second = member(latest())) {
        balanced(3, java, first, second);
        first.positions.values().forEach(offset -> assertEquals(5, offset));
        second.positions.values().forEach(offset -> assertEquals(5, offset));
      }
    }
  }
}
