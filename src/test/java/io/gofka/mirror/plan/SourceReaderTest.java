package io.gofka.mirror.plan;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.PlannedPromotion.End;
import io.gofka.support.InCi;
import io.gofka.testing.GofkaCluster;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.TopicListing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The source is one node with ACLs. The mirror's user has the permissions that it needs. */
@InCi
class SourceReaderTest {
  private static GofkaCluster cluster;
  private static Gofka owner;
  private static Gofka reader;
  private static String clusterId;

  private final TwoClusters both = new TwoClusters(clusterId);

  @BeforeAll
  static void start() {
    cluster =
        GofkaCluster.builder()
            .user("owner", "owner-secret")
            .user("mirror", "mirror-secret")
            .user("guest", "guest-secret")
            .setting(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .setting("super.users", "User:owner")
            .setting("log.retention.ms", "-1")
            .start();
    owner = connect("owner");
    reader = connect("mirror");
    clusterId = await(Tools.of(owner).topics().listing()).clusterId();
    await(
        Tools.of(owner)
            .acls()
            .create(
                List.of(
                    allow(Acl.Operation.READ, Acl.Type.TOPIC, "app-", true),
                    allow(Acl.Operation.DESCRIBE_CONFIGS, Acl.Type.TOPIC, "app-", true),
                    allow(Acl.Operation.DESCRIBE, Acl.Type.GROUP, "app-", true),
                    allow(Acl.Operation.DESCRIBE, Acl.Type.CLUSTER, "kafka-cluster", false))));
  }

  @AfterAll
  static void stop() {
    reader.close();
    owner.close();
    cluster.close();
  }

  private static Gofka connect(String user) {
    return Gofka.builder(cluster.bootstrap()).properties(cluster.clientSettings(user)).connect();
  }

  private static Acl allow(Acl.Operation operation, Acl.Type type, String name, boolean isPrefix) {
    return new Acl("User:mirror", Acl.ALL, true, operation, type, name, isPrefix);
  }

  private SourceReader reading(Gofka client) {
    return new SourceReader(Tools.of(client), both.mirror());
  }

  private Listing<SourceView> read(Gofka client) {
    return await(reading(client).read(both.image));
  }

  /** Kafka's own text has the request's addresses, so it would be a new problem in each round. */
  @Test
  void refusalOfTheAclsNamesThePermission() {
    both.select("none", "", "none", true);
    try (Gofka guest = connect("guest")) {
      assertEquals(
          "the user needs Describe on the cluster",
          read(guest).value().orElseThrow().acls().failure());
    }
  }

  @Test
  void topicsOffsetsAndAclsArriveThroughThePlan() throws Exception {
    cluster.createTopic("app-orders", 2, Map.of("segment.ms", "5000"));
    try (Admin admin = Admin.create(new HashMap<String, Object>(cluster.clientSettings("owner")))) {
      var offsets =
          Map.of(
              new org.apache.kafka.common.TopicPartition("app-orders", 0),
              new OffsetAndMetadata(7, "märk"));
      admin.alterConsumerGroupOffsets("app-billing", offsets).all().get();
      admin.alterConsumerGroupOffsets("forbidden", offsets).all().get();
    }
    both.select("app-orders", "", "app-.*", true);
    both.carryOut(both.plan(read(reader)));
    both.copied("app-orders", 0, 10);
    both.carryOut(both.plan(read(reader)));

    assertEquals(2, both.image.topic("app-orders").orElseThrow().partitions().size());
    assertEquals("-1", both.overrides("app-orders").get("retention.ms"));
    assertEquals("5000", both.overrides("app-orders").get("segment.ms"));
    assertFalse(both.overrides("app-orders").containsKey("segment.bytes"));
    assertEquals(
        Map.of("app-billing", TwoClusters.group(0, "app-orders", 7, "märk")), both.localGroups);
    assertEquals(
        List.of(
            "ALLOW User:mirror DESCRIBE on GROUP prefix app- from *",
            "ALLOW User:mirror DESCRIBE_CONFIGS on TOPIC prefix app- from *",
            "ALLOW User:mirror READ on TOPIC prefix app- from *"),
        both.image.acls().values().stream().map(it -> it.acl().toString()).sorted().toList());
    assertEquals(
        new MirrorPlan(2, List.of(), List.of(), OptionalInt.of(1)), both.plan(read(reader)));

    both.select("app-orders", "", ".*", false);
    both.localGroups.clear();
    MirrorPlan partial = both.plan(read(reader));
    both.carryOut(partial);
    assertEquals(Set.of("app-billing"), both.localGroups.keySet());
    assertEquals(
        List.of(
            "Group forbidden can't be read at the source: GROUP_AUTHORIZATION_FAILED. Give the mirror's user Describe on it, or leave it out with --groups."),
        partial.problems().stream().map(MirrorPlan.Problem::message).toList());
  }

  @Test
  void deletedTopicIsStoppedButAHiddenOneIsNot() {
    cluster.createTopic("app-brief", 1);
    cluster.createTopic("hidden", 1);
    both.select("app-brief|hidden", "", "", false);
    both.carryOut(both.plan(read(owner)));
    await(owner.admin().planDeleteTopic("app-brief").chain(plan -> plan.apply()));

    MirrorPlan plan = both.plan(read(reader));

    assertEquals(
        List.of(
            new Step.StopTopic("app-brief", both.id("app-brief"), "It was deleted at the source")),
        plan.steps());
    assertEquals(
        List.of(
            "Topic hidden at the source can't be read: the user needs Read and DescribeConfigs on it"),
        plan.problems().stream().map(MirrorPlan.Problem::message).toList());
    assertFalse(await(Tools.of(owner).topics().listing()).topics().containsKey("app-brief"));
  }

  @Test
  void oneBrokerThatHasTheTopicKeepsItFromBeingStopped() {
    both.mirrored("t", 0);
    var copied =
        new SourceReader.Copied(
            "t",
            both.state("t").sourceTopicId(),
            both.image.topic("t").orElseThrow().partitions().size());
    var layout = new TopicLayout("t", both.state("t").sourceTopicId(), false, List.of());
    var has = new TopicListing("c", Map.of("t", layout), Map.of());
    var lacks = new TopicListing("c", Map.of(), Map.of("t", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
    assertEquals(Optional.empty(), copied.doubt(List.of(lacks, lacks), "c"));
    assertTrue(copied.doubt(List.of(lacks, has), "c").isPresent());
    assertTrue(copied.doubt(List.of(lacks), "other").isPresent());
    assertTrue(copied.doubt(List.of(), "c").isPresent());
  }

  @Test
  void endsShowAnOpenTransaction() throws Exception {
    cluster.createTopic("app-open", 1);
    cluster.send("app-open", "k", "committed");
    Map<String, Object> settings = new HashMap<>(cluster.clientSettings("owner"));
    settings.put("transactional.id", "open");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("app-open", "open")).get();
      TopicPartition partition = new TopicPartition("app-open", 0);
      assertEquals(
          Listing.of(Map.of(partition, new End(2, 1))),
          await(reading(reader).ends(List.of(partition), Clock.SYSTEM)).offsets());
    }
  }

  @Test
  @SuppressWarnings("removal") // The group has no member that could give its metadata.
  void offsetThatATransactionIsAboutToChangeHoldsUpOnlyAPromotion() throws Exception {
    cluster.createTopic("app-input", 1);
    both.select("app-input", "", "app-pending", false);
    both.carryOut(both.plan(read(reader)));
    both.copied("app-input", 0, 10);
    var input = new org.apache.kafka.common.TopicPartition("app-input", 0);
    Map<String, Object> settings = new HashMap<>(cluster.clientSettings("owner"));
    try (Admin admin = Admin.create(settings)) {
      admin
          .alterConsumerGroupOffsets("app-pending", Map.of(input, new OffsetAndMetadata(3)))
          .all()
          .get();
    }
    settings.put("transactional.id", "pending");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.sendOffsetsToTransaction(
          Map.of(input, new OffsetAndMetadata(5)), new ConsumerGroupMetadata("app-pending"));

      both.carryOut(both.plan(read(reader)));
      MirrorPlan forPromotion = both.plan(await(reading(reader).read(both.image, true)));

      assertEquals(TwoClusters.group(0, "app-input", 3, ""), both.localGroups.get("app-pending"));
      assertEquals(
          List.of(
              "A transaction at the source is about to change the offset of group app-pending in app-input-0."),
          forPromotion.problems().stream().map(MirrorPlan.Problem::message).toList());
    }
  }

  @Test
  void refusedLoginPausesTheMirror() {
    Map<String, String> wrong = cluster.clientSettings("mirror");
    wrong.replaceAll((name, value) -> value.replace("mirror-secret", "wrong-secret"));
    try (Gofka stranger = Gofka.builder(cluster.bootstrap()).properties(wrong).connect()) {
      MirrorPlan.Problem problem = both.plan(read(stranger)).problems().get(0);
      assertTrue(problem.message().contains("mirror can't log in"), problem.message());
      assertEquals(MirrorPlan.Kind.PAUSED, problem.kind());
      assertFalse(problem.message().contains("wrong-secret"));
    }
  }
}
