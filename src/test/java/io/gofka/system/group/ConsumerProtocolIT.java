package io.gofka.system.group;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.createTopic;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.group.WatchedGroup.CONSUMER;
import static io.gofka.system.group.WatchedGroup.COOPERATIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.KafkaTool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.apache.kafka.common.errors.UnsupportedAssignorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka's consumers with {@code group.protocol=consumer} (KIP-848), on one node. */
class ConsumerProtocolIT {
  static final BrokerSettings SETTINGS =
      BrokerSettings.named("consumer-protocol")
          .with("offsets.topic.num.partitions", "1")
          .with("transaction.state.log.num.partitions", "1")
          .with("group.consumer.min.heartbeat.interval.ms", "100")
          .with("group.consumer.heartbeat.interval.ms", "200")
          .with("group.consumer.min.session.timeout.ms", "1000");

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          SETTINGS
              .with("group.consumer.max.session.timeout.ms", "" + Hang.NEVER_MS)
              .with("group.consumer.session.timeout.ms", "" + Hang.NEVER_MS));

  private static WatchedGroup group(int partitions) throws Exception {
    return new WatchedGroup(FIXTURE.bootstrap(), partitions);
  }

  @Test
  void groupChangesItsProtocolInBothDirectionsWhileItReads() throws Exception {
    try (var group = group(4)) {
      var classic = group.join(COOPERATIVE);
      group.send();
      group.awaitAllRead();

      var modern = group.join(CONSUMER);
      group.awaitShares(2, 2);
      assertEquals(GroupType.CONSUMER, group.describe().type());
      group.send();
      group.awaitAllRead();

      modern.leave();
      group.awaitShares(4);
      group.awaitType(GroupType.CLASSIC);
      group.send();
      group.awaitAllRead();
      assertEquals(2, classic.takenAway().size());
    }
  }

  @Test
  @InLongRuns
  void onlyPartitionsThatMoveAreRevoked() throws Exception {
    try (var group = group(6)) {
      var first = group.join(CONSUMER);
      group.awaitShares(6);
      var second = group.join(CONSUMER);
      group.awaitShares(3, 3);
      group.send();
      group.awaitAllRead();
      var third = group.join(CONSUMER);
      group.awaitShares(2, 2, 2);
      third.leave();
      group.awaitShares(3, 3);
      get(group.admin.createPartitions(Map.of(group.topic, NewPartitions.increaseTo(8))).all());
      group.awaitShares(4, 4);
      group.send();
      group.awaitAllRead();

      assertEquals(4, first.takenAway().size());
      assertEquals(1, second.takenAway().size());
      assertEquals(0, group.readTwice());
    }
  }

  @Test
  @InLongRuns
  void killedMemberLosesItsPartitionsAfterTheSessionTimeoutOfItsGroup() throws Exception {
    try (var group = group(2);
        var killed = ForkedMember.java(group.arguments(group.topic, "group.protocol=consumer"))) {
      var setting = new ConfigEntry("consumer.session.timeout.ms", "6000");
      var resource = new ConfigResource(ConfigResource.Type.GROUP, group.id);
      var change = List.of(new AlterConfigOp(setting, AlterConfigOp.OpType.SET));
      get(group.admin.incrementalAlterConfigs(Map.of(resource, change)).all());
      group.join(CONSUMER);
      killed.awaitPartitions(1);
      group.awaitShares(1);

      long killedNanos = System.nanoTime();
      killed.process().kill();
      group.awaitShares(2);

      long tookMs = Duration.ofNanos(System.nanoTime() - killedNanos).toMillis();
      assertTrue(tookMs > 3_000, "after " + tookMs + " ms");
    }
  }

  @Test
  @InLongRuns
  void staticMemberGetsItsPartitionsBackUntilAnAdministratorRemovesIt() throws Exception {
    try (var group = group(4)) {
      var restarted = group.join(CONSUMER, "group.instance.id", "a");
      var other = group.join(CONSUMER, "group.instance.id", "b");
      group.awaitShares(2, 2);
      Set<TopicPartition> before = restarted.owned();
      List<TopicPartition> takenBefore = other.takenAway();
      var twin = group.join(CONSUMER, "group.instance.id", "a");
      assertInstanceOf(UnreleasedInstanceIdException.class, twin.awaitFailure());

      restarted.leave();
      restarted = group.join(CONSUMER, "group.instance.id", "a");
      group.awaitShares(2, 2);
      assertEquals(before, restarted.owned());
      assertEquals(takenBefore, other.takenAway());

      restarted.leave();
      var removal = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("a")));
      get(group.admin.removeMembersFromConsumerGroup(group.id, removal).all());
      assertEquals(1, group.describe().members().size());
      group.awaitShares(4);
    }
  }

  @Test
  @InLongRuns
  void patternFollowsTopicsThatAreCreatedAndDeleted() throws Exception {
    try (var group = group(2)) {
      group.joinByPattern(group.id + "-t.*");
      group.awaitShares(2);
      createTopic(group.admin, group.id + "-other", 5, Map.of());
      createTopic(group.admin, group.id + "-two", 3, Map.of());
      group.awaitShares(5);
      get(group.admin.deleteTopics(List.of(group.topic)).all());
      group.awaitShares(3);
      assertInstanceOf(InvalidRegularExpression.class, group.joinByPattern("(").awaitFailure());
    }
  }

  @Test
  @InLongRuns
  void membersChooseTheAssignor() throws Exception {
    try (var group = group(4)) {
      var second = group.join(CONSUMER, "group.remote.assignor", "range", "group.instance.id", "b");
      group.awaitShares(4);
      group.join(CONSUMER, "group.remote.assignor", "range", "group.instance.id", "a");
      group.awaitShares(2, 2);

      assertEquals("range", group.describe().partitionAssignor());
      assertEquals(
          Set.of(new TopicPartition(group.topic, 2), new TopicPartition(group.topic, 3)),
          second.owned());
      var unknown = group.join(CONSUMER, "group.remote.assignor", "unknown");
      assertInstanceOf(UnsupportedAssignorException.class, unknown.awaitFailure());
    }
  }

  @Test
  @InLongRuns
  void transactionCommitsOffsetsOnlyForAMemberOfTheGroup() throws Exception {
    try (var group = group(1);
        var producer =
            KafkaClients.producer(FIXTURE.bootstrap(), Map.of("transactional.id", group.id))) {
      var consumer =
          KafkaClients.consumer(
              FIXTURE.bootstrap(), Map.of("group.id", group.id, "group.protocol", "consumer"));
      var partition = new TopicPartition(group.topic, 0);
      group.send();
      producer.initTransactions();
      consumer.subscribe(List.of(group.topic));
      KafkaClients.read(consumer, 1);
      var member = consumer.groupMetadata();
      producer.beginTransaction();
      producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(1)), member);
      producer.commitTransaction();
      assertEquals(1, consumer.committed(Set.of(partition)).get(partition).offset());
      consumer.close();

      producer.beginTransaction();
      var later = Map.of(partition, new OffsetAndMetadata(2));
      assertThrows(
          CommitFailedException.class, () -> producer.sendOffsetsToTransaction(later, member));
      producer.abortTransaction();
      group.awaitCommitted(1);
    }
  }

  @Test
  @InLongRuns
  void kafkasToolDescribesResetsAndDeletesTheGroup() throws Exception {
    try (var group = group(2)) {
      var member = group.join(CONSUMER, "client.id", "reader");
      group.send();
      group.awaitCommitted(2);

      assertContains(group.topic + " +1 +1 +1 +0 .*reader", tool(group, "--describe"));
      assertContains("uniform +Stable", tool(group, "--describe", "--state"));
      assertContains(group.topic + ":0,1", tool(group, "--describe", "--members", "--verbose"));
      assertContains("GroupNotEmpty", tool(group, "--delete"));
      member.leave();
      Await.until("it is empty", () -> group.describe().groupState() == GroupState.EMPTY);
      tool(group, "--reset-offsets", "--to-earliest", "--all-topics", "--execute");
      group.awaitCommitted(0);
      assertContains("successful", tool(group, "--delete"));
    }
  }

  @Test
  @InLongRuns
  void clientOfKafka39SharesAGroupWithTodaysClient() throws Exception {
    try (var group = group(4);
        var older =
            ForkedMember.java("3.9.1", group.arguments(group.topic, "group.protocol=consumer"))) {
      older.awaitPartitions(4);
      group.join(CONSUMER);
      older.awaitPartitions(2);
      group.awaitShares(2);
      group.send();
      group.awaitAllRead(older);
      group.awaitCommitted(4);
    }
  }

  private static String tool(WatchedGroup group, String... args) {
    var all = new ArrayList<>(List.of("--bootstrap-server", FIXTURE.bootstrap()));
    all.addAll(List.of("--group", group.id));
    all.addAll(List.of(args));
    String mainClass = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
    return ForkedProcess.run(KafkaTool.command(FIXTURE.bootstrap(), mainClass, all), LIMIT).all();
  }

  private static void assertContains(String pattern, String output) {
    assertTrue(Pattern.compile(pattern).matcher(output).find(), output);
  }
}
