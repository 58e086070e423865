package io.gofka.system.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.TopicReader;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What becomes of jobs that Kafka's client releases until a group without settings gives up. */
@InCi
class AutomaticDeadLettersTest {
  private static final int DELIVERY_LIMIT = 5;

  @RegisterExtension static final TestNode OPEN = TestNode.inMemory();

  @RegisterExtension
  static final TestNode GUARDED =
      TestNode.inMemory()
          .with("kafka.authorizer.class.name", "StandardAuthorizer")
          .with("kafka.allow.everyone.if.no.acl.found", true)
          .with("kafka.gofka.topic.policy.name.pattern", "(__sent_back[.])?(dlq[.])?jobs.*");

  private final String jobs = KafkaClients.fresh("jobs");
  private final String dead = "dlq." + jobs;

  /** Returns the standard output. */
  @CanIgnoreReturnValue
  private static String gofka(TestNode node, int exitCode, String line) {
    var calls = new CommandLineCalls();
    String all = line + " --timeout 600 -b " + node.address();
    assertEquals(
        exitCode, calls.run(List.of(all.split(" ", -1))), () -> calls.out + "" + calls.err);
    return calls.out.toString();
  }

  /**
   * Sends the jobs to a new topic. A member rejects the job "rejected", and releases all others.
   */
  private void giveUp(TestNode node, String group, String... values) throws Exception {
    KafkaClients.createTopic(node.admin(), jobs, 1, Map.of("retention.ms", "-1"));
    var start = Map.of(new TopicPartition(jobs, 0), 0L);
    node.admin().alterShareGroupOffsets(group, start).all().get();
    var producer = node.producer(Map.of());
    List<String> expected = new ArrayList<>();
    for (String value : values) {
      var job = new ProducerRecord<>(jobs, "key", value);
      job.headers().add("trace", value.getBytes(UTF_8));
      producer.send(job).get();
      for (int count = 1; count <= (value.equals("rejected") ? 1 : DELIVERY_LIMIT); count++) {
        expected.add(value + "#" + count);
      }
    }
    List<String> delivered = new ArrayList<>();
    var settings = Map.of("group.id", group, "share.acknowledgement.mode", "explicit");
    try (var member = ShareQueue.subscribe(node.address(), jobs, settings)) {
      while (delivered.size() < expected.size()) {
        var records = ShareQueue.next(member);
        delivered.addAll(ShareQueue.deliveries(records));
        ShareQueue.acknowledge(
            member,
            records,
            job ->
                job.value().equals("rejected") ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE);
      }
    }
    assertEquals(expected.stream().sorted().toList(), delivered.stream().sorted().toList());
    var all = Map.of(group, new ListShareGroupOffsetsSpec());
    Await.until(
        "the group is done with all jobs",
        () ->
            node
                .admin()
                .listShareGroupOffsets(all)
                .partitionsToOffsetInfo(group)
                .get()
                .values()
                .stream()
                .allMatch(offset -> offset.startOffset() == values.length));
  }

  /** For each record its key, its value and its header "trace". */
  private static List<String> contentOf(TestNode node, String topic) {
    try (var reader = TopicReader.uncommitted(node.address(), topic, 1)) {
      return reader.readToEnd().stream().map(AutomaticDeadLettersTest::contentOf).toList();
    }
  }

  private static String contentOf(ConsumerRecord<String, String> record) {
    var trace = record.headers().lastHeader("trace");
    return "%s %s %s"
        .formatted(
            record.key(), record.value(), trace == null ? null : new String(trace.value(), UTF_8));
  }

  @Test
  void givenUpJobsGoToTheTopicOfTheirGroupAndCanBeSentBack() throws Exception {
    giveUp(OPEN, jobs, "a", "rejected", "b");

    assertEquals(List.of("key a a", "key b b"), contentOf(OPEN, dead));
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, dead);
    var settings = OPEN.admin().describeConfigs(List.of(topic)).all().get().get(topic);
    assertEquals("-1", settings.get("retention.ms").value(), "as long as the jobs");
    assertTrue(gofka(OPEN, 0, "groups " + jobs).contains(dead + ", at the delivery limit\n"));
    assertTrue(gofka(OPEN, 0, "records send-back --yes " + dead).contains("Sent 2 letters"));
    assertEquals(List.of("key a a", "key b b"), contentOf(OPEN, jobs).subList(3, 5));
  }

  @Test
  void withAclsALetterHasNoContentAndItsRecordGoesBackOnce() throws Exception {
    giveUp(GUARDED, jobs, "a", "rejected", "b");

    assertEquals(List.of("null null null", "null null null"), contentOf(GUARDED, dead));
    assertTrue(gofka(GUARDED, 0, "records send-back --yes " + dead).contains("Sent 2 letters"));
    assertTrue(gofka(GUARDED, 0, "records send-back --yes " + dead).contains("back earlier"));
    assertEquals(
        List.of("key a a", "key rejected rejected", "key b b", "key a a", "key b b"),
        contentOf(GUARDED, jobs));
  }

  @Test
  void letterIsSkippedIfItsRecordIsDeletedOrAnotherOneHasItsOffset() throws Exception {
    giveUp(GUARDED, jobs, "a", "b");
    gofka(GUARDED, 0, "records delete --yes --before 1 " + jobs);
    String plan = gofka(GUARDED, 0, "records send-back --dry-run " + dead);
    assertTrue(plan.contains("Sends 1 letter") && plan.contains("which are deleted"), plan);

    gofka(GUARDED, 0, "topics delete --yes " + jobs);
    KafkaClients.createTopic(GUARDED.admin(), jobs, 1, Map.of("retention.ms", "-1"));
    var producer = GUARDED.producer(Map.of());
    for (String value : List.of("c", "d")) {
      producer.send(new ProducerRecord<>(jobs, 0, 1L, "older than the letters", value)).get();
    }

    gofka(GUARDED, 1, "records send-back --yes " + dead);
    assertEquals(2, contentOf(GUARDED, jobs).size());
  }

  @Test
  void recordGoesBackOnlyForAUserWhoMayReadIt() throws Exception {
    giveUp(GUARDED, jobs, "a");
    // A topic's first ACL denies all other operations.
    var onlyWrite =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, jobs, PatternType.LITERAL),
            new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.ALLOW));
    GUARDED.admin().createAcls(List.of(onlyWrite)).all().get();

    String plan = gofka(GUARDED, 1, "records send-back --yes " + dead);

    assertTrue(plan.contains("needs Read on their topic"), plan);
  }

  @Test
  void groupWhoseNameNoTopicCanHaveUsesTheSharedTopic() throws Exception {
    giveUp(OPEN, "night shift/" + jobs, jobs);
    assertTrue(contentOf(OPEN, "dlq._other").contains("key " + jobs + " " + jobs));
  }

  @Test
  void topicThatIsNotMeantForDeadLettersGetsNone() throws Exception {
    KafkaClients.createTopic(OPEN.admin(), dead, 1, Map.of());
    giveUp(OPEN, jobs, jobs);
    assertEquals(List.of(), contentOf(OPEN, dead));
    assertTrue(contentOf(OPEN, "dlq._other").contains("key " + jobs + " " + jobs));
  }

  @Test
  void ruleThatRefusesTheTopicOfAGroupDoesNotStopItsQueue() throws Exception {
    giveUp(GUARDED, "workers", "a");
    assertEquals(1, contentOf(GUARDED, "dlq._other").size());
  }
}
