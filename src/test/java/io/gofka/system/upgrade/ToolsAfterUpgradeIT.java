package io.gofka.system.upgrade;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.KafkaTool;
import io.gofka.system.process.TestFolders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Kafka's newest tools on a cluster that was upgraded node by node from the last release. That
 * release has created the groups.
 */
@InLongRuns
class ToolsAfterUpgradeIT {
  private static final String CLUSTER = "ClusterTool";
  private static final String FEATURES = "FeatureCommand";
  private static final String STREAMS_GROUPS = "streams.StreamsGroupCommand";
  private static final String SHARE_GROUPS = "consumer.group.ShareGroupCommand";

  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition COPIES = new TopicPartition("copies", 0);

  private static Cluster cluster;
  private static ShareQueue queue;
  private static Admin admin;
  private static String clusterId;

  @BeforeAll
  static void upgrade() throws Exception {
    cluster =
        Cluster.combined(
            3,
            BrokerSettings.ofCluster("tools-upgrade", "384m")
                .with("controller.quorum.election.timeout.ms", "5000")
                .with("offsets.topic.num.partitions", "3")
                .with("share.coordinator.state.topic.num.partitions", "3")
                .with("group.streams.initial.rebalance.delay.ms", "0"));
    for (Broker node : cluster.nodes()) {
      ((GofkaProcess) node).replaceJar(EarlierRelease.LATEST.jar());
    }
    cluster.start();
    queue = new ShareQueue(cluster.bootstrap());
    admin = queue.admin;
    clusterId = get(admin.describeCluster().clusterId());
    createGroups();
    for (Broker node : cluster.nodes()) {
      node.stop();
      assertTrue(((GofkaProcess) node).replaceJar(GofkaProcess.jar()));
      node.start();
      Await.slowlyUntil(() -> "all replicas are in sync", ToolsAfterUpgradeIT::isInSync);
    }
  }

  @AfterAll
  static void stop() {
    try {
      if (queue != null) {
        queue.close();
      }
    } finally {
      cluster.close();
    }
  }

  /** Leaves a share group and a streams group, each with offset 3 and a lag of 1. */
  private static void createGroups() throws Exception {
    queue.create(Map.of()).send("a", "b", "c");
    try (var member = queue.member(ShareQueue.EXPLICIT)) {
      ShareQueue.accept(member, 3);
    }
    queue.awaitStartOffset(3);
    queue.send("d");

    KafkaClients.createTopic(admin, ORDERS.topic());
    KafkaClients.createTopic(admin, COPIES.topic());
    KafkaClients.send(cluster.bootstrap(), ORDERS, List.of("a", "b", "c"));
    whileCopying(() -> assertCopies("a", "b", "c"));
    KafkaClients.send(cluster.bootstrap(), ORDERS, List.of("d"));
  }

  private static boolean isInSync() throws Exception {
    var names = get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    return get(admin.describeTopics(names).allTopicNames()).values().stream()
        .flatMap(topic -> topic.partitions().stream())
        .allMatch(partition -> partition.isr().size() == partition.replicas().size());
  }

  @Test
  void clusterToolShowsTheSameClusterWithTheNewApis() {
    assertMatches("Cluster ID: " + clusterId, tool(CLUSTER, "cluster-id"));
    String endpoints = tool(CLUSTER, "list-endpoints");
    cluster.nodes().forEach(node -> assertMatches(" " + node.port() + " .* unfenced", endpoints));
    String versions = tool(CLUSTER, "api-versions");
    for (String api :
        List.of(
            "ApiVersions.18.: 0 to 5",
            "TxnOffsetCommit.28.: 0 to 6",
            "DeleteGroups.42.: 0 to 3",
            "StreamsGroupHeartbeat.88.: 0 to 1")) {
      assertEquals(3, Pattern.compile(api).matcher(versions).results().count(), api + versions);
    }
    var refused = run(CLUSTER, "unregister-controller --id 77");
    assertEquals(1, refused.exitCode(), refused::all);
    assertMatches("ControllerIdNotRegistered", refused.all());
  }

  @Test
  void featureToolRaisesTheLevelsToThoseOfKafka() throws Exception {
    String before = tool(FEATURES, "describe");
    assertMatches("metadata.version .* FinalizedVersionLevel: 4.3-IV0", before);
    assertMatches("share.version .* FinalizedVersionLevel: 1", before);

    tool(FEATURES, "upgrade --release-version 4.4");

    String after =
        awaitOutput("metadata.version .* FinalizedVersionLevel: 4.4-IV2", FEATURES, "describe");
    assertMatches("gofka.version .* FinalizedVersionLevel: 5", after);
    assertMatches("share.version .* FinalizedVersionLevel: 2", after);
  }

  @Test
  void streamsGroupKeepsItsOffsetsAndGetsATopologyDescription() throws Exception {
    // The tool describes offsets only while the group has members.
    assertMatches(
        "shop orders 0 3",
        tool(
            STREAMS_GROUPS,
            "--reset-offsets --group shop --input-topic orders --to-current --dry-run"));
    whileCopying(
        () -> {
          assertCopies("a", "b", "c", "d");
          awaitOutput(
              "(?s)Sink: .*copies.*Source: .*orders", // The client sorts the nodes by name.
              STREAMS_GROUPS,
              "--describe --group shop --topology");
          awaitOutput("shop orders 0 0", STREAMS_GROUPS, "--describe --group shop --offsets");
          assertMatches("shop Stable", tool(STREAMS_GROUPS, "--list --state"));
        });
    assertMatches("successful", tool(STREAMS_GROUPS, "--delete --group shop"));
    assertEquals(List.of(), groupsNamed("shop"));
  }

  @Test
  void shareGroupKeepsItsOffsetsAndIsResetAndDeleted() throws Exception {
    String group = " --group " + queue.name;
    assertMatches(queue.name + " 0 .*3 1", tool(SHARE_GROUPS, "--describe" + group));

    tool(SHARE_GROUPS, "--reset-offsets --to-offset 2 --execute --topic " + queue.name + group);
    try (var member = queue.member(ShareQueue.EXPLICIT)) {
      assertEquals(List.of("c", "d"), KafkaClients.valuesOf(ShareQueue.accept(member, 2)));
    }
    assertMatches("successful", tool(SHARE_GROUPS, "--delete" + group));
    assertEquals(List.of(), groupsNamed(queue.name));
  }

  private static List<String> groupsNamed(String id) throws Exception {
    return get(admin.listGroups().all()).stream()
        .map(group -> group.groupId())
        .filter(id::equals)
        .toList();
  }

  /** Runs checks while a Kafka Streams application copies the orders. */
  private static void whileCopying(Runnable checks) {
    var settings = new Properties();
    settings.setProperty("bootstrap.servers", cluster.bootstrap());
    settings.setProperty("application.id", "shop");
    settings.setProperty("group.protocol", "streams");
    settings.setProperty("commit.interval.ms", "100");
    settings.setProperty("state.dir", TestFolders.create("streams-state").toString());
    KafkaStreams instance =
        StreamsApplication.create(
            settings, builder -> builder.stream(ORDERS.topic()).to(COPIES.topic()));
    try {
      instance.start();
      checks.run();
    } finally {
      instance.close(
          CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)
              .withTimeout(LIMIT));
    }
  }

  private static void assertCopies(String... values) {
    assertEquals(
        List.of(values),
        KafkaClients.valuesOf(KafkaClients.readAll(cluster.bootstrap(), COPIES, values.length)));
  }

  private static ForkedProcess.Result run(String tool, String arguments) {
    List<String> all = new ArrayList<>(List.of(arguments.split(" ", -1)));
    // The cluster tool takes its options after the subcommand.
    all.addAll(tool.equals(CLUSTER) ? 1 : 0, List.of("--bootstrap-server", cluster.bootstrap()));
    return ForkedProcess.run(
        KafkaTool.command(cluster.bootstrap(), "org.apache.kafka.tools." + tool, all), LIMIT);
  }

  /** What a tool that must succeed prints, with single spaces. */
  private static String tool(String tool, String arguments) {
    var result = run(tool, arguments);
    assertEquals(0, result.exitCode(), result::all);
    return result.out().replaceAll("\\h+", " ");
  }

  private static String awaitOutput(String regex, String tool, String arguments) {
    var printed = new AtomicReference<String>();
    Await.slowlyUntil(
        () -> regex + " is in:\n" + printed.get(),
        () -> {
          printed.set(run(tool, arguments).all().replaceAll("\\h+", " "));
          return Pattern.compile(regex).matcher(printed.get()).find();
        });
    return printed.get();
  }

  private static void assertMatches(String regex, String text) {
    assertTrue(Pattern.compile(regex).matcher(text).find(), () -> regex + " not in:\n" + text);
  }
}
