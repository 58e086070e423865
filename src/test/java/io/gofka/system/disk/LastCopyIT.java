package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.ReplicaLogs;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks, folders and segments are lost while all nodes are down, and the other copies survive. */
class LastCopyIT {
  private static final BrokerSettings DEFAULTS = BrokerSettings.ofCluster("last-copy", "256m");
  private static final BrokerSettings DURABLE =
      DEFAULTS
          .with("min.insync.replicas", "2")
          .with("gofka.durability", "fsync")
          .with("offsets.topic.num.partitions", "3");

  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 3;
  private static final int RECORDS_PER_WRITE = 1_000;
  private static final int BACKLOG = 1_000;

  /** Neighbouring hash codes, so that each group has another partition of the offsets topic. */
  private static final List<String> GROUPS = List.of("billing-0", "billing-1", "billing-2");

  private final Map<TopicPartition, List<String>> acknowledged = new LinkedHashMap<>();
  private Collection<Broker> brokers;

  @Test
  void twoNodesServeEverythingWhileTheThirdIsOffAndAfterItReturnsEmpty() throws Exception {
    loseDiskWhileAllAreKilled(DURABLE);
  }

  @Test
  @InLongRuns
  void twoNodesServeEverythingWithDefaultSettingsToo() throws Exception {
    loseDiskWhileAllAreKilled(DEFAULTS);
  }

  @SuppressWarnings("try") // The ports only have to be open.
  private void loseDiskWhileAllAreKilled(BrokerSettings settings) throws Exception {
    BrokerSettings allowing =
        settings.allowingInLog(
            "The metadata directory of gofka-2 was emptied|The quorum knows gofka-2 with");
    try (Cluster cluster = Cluster.combined(3, allowing)) {
      startAndFill(cluster, List.of(1, 2, 3));
      var lost = (GofkaProcess) cluster.node(2);
      killAtOnce(List.of(lost, cluster.node(1), cluster.node(3)));
      TestFolders.delete(lost.dataDir());

      try (var forNodes = silentPort(lost.nodePort());
          var forClients = silentPort(lost.port())) {
        start(List.of(cluster.node(1), cluster.node(3)));
        awaitIsr(Set.of(1, 3));
        assertAllIsServed();
        write();
      }

      lost.start();
      assertAllReplicasAreWhole(cluster);
    }
  }

  @Test
  @InLongRuns
  void lastLeaderWithoutItsFolderCopiesFromTheOtherReplicas() throws Exception {
    try (Cluster cluster = Cluster.combined(3, DEFAULTS)) {
      startAndFill(cluster, List.of(1, 2, 3));
      stopInTurn(cluster);
      TestFolders.delete(segments(cluster.node(1), 0).get(0).getParent());

      startLastLeaderFirst(cluster);

      assertAllReplicasAreWhole(cluster);
    }
  }

  /** Only with a controller of its own does the last broker's stop count as clean. */
  @Test
  @InLongRuns
  void cleanStopDoesNotMakeAReplicaWithoutItsFolderEligible() throws Exception {
    try (Cluster cluster = Cluster.separate(1, 3, DURABLE)) {
      startAndFill(cluster, List.of(101, 102, 103));
      List.of(103, 102, 101).forEach(id -> cluster.node(id).stop());
      TestFolders.delete(segments(cluster.node(101), 0).get(0).getParent());

      cluster.node(101).start();
      cluster.start();

      awaitIsr(Set.of(101, 102, 103));
      assertAllIsServed();
    }
  }

  @Test
  @InLongRuns
  void wholeReplicaLeadsInPlaceOfALastLeaderWithARemovedOrCutSegment() throws Exception {
    try (Cluster cluster = Cluster.combined(3, DEFAULTS)) {
      startAndFill(cluster, List.of(1, 2, 3));
      stopInTurn(cluster);
      Broker damaged = cluster.node(1);
      damaged.allowInLog("orders-\\d.*: offline and no longer served");
      Files.delete(segments(damaged, 0).get(1));
      Files.delete(last(segments(damaged, 1)));
      try (var segment = FileChannel.open(last(segments(damaged, 2)), StandardOpenOption.WRITE)) {
        segment.truncate(segment.size() / 2);
      }

      startLastLeaderFirst(cluster);

      awaitPartitions("2 and 3 are in sync", it -> isr(it).containsAll(Set.of(2, 3)));
      assertAllIsServed();
      write();
      assertAllReplicasAreWhole(cluster);
    }
  }

  /** Such snapshots look whole, and no stored high watermark proves the later records committed. */
  @Test
  @InLongRuns
  void recordsAfterTheSnapshotsOfTwoNodesAreKeptByTheThird(@TempDir Path snapshots)
      throws Exception {
    BrokerSettings settings =
        DURABLE.with("replica.high.watermark.checkpoint.interval.ms", "3600000");
    try (Cluster cluster = Cluster.separate(1, 3, settings)) {
      startAndFill(cluster, List.of(101, 102, 103));
      List<Integer> restored = List.of(101, 102);
      for (int id : restored) {
        cluster.node(id).pause();
        TestFolders.copy(cluster.node(id).dataDir(), snapshots.resolve("node-" + id));
        cluster.node(id).resume();
      }
      awaitIsr(Set.of(101, 102, 103));
      write();
      killAtOnce(List.copyOf(cluster.nodes()));
      for (int id : restored) {
        TestFolders.delete(cluster.node(id).dataDir());
        TestFolders.copy(snapshots.resolve("node-" + id), cluster.node(id).dataDir());
      }
      start(List.of(cluster.node(1), cluster.node(101), cluster.node(102)));
      awaitIsr(Set.of(101, 102));

      cluster.start();

      awaitIsr(Set.of(101, 102, 103));
      Path logs = cluster.node(103).dataDir().resolve("logs");
      for (var partition : acknowledged.entrySet()) {
        List<Path> kept = new ArrayList<>();
        try (var folders = Files.newDirectoryStream(logs, partition.getKey() + ".*-stray")) {
          folders.forEach(kept::add);
        }
        assertEquals(1, kept.size(), partition.getKey() + " has " + kept);
        assertEquals(
            partition.getValue().subList(RECORDS_PER_WRITE, 2 * RECORDS_PER_WRITE),
            printSetAside(kept.get(0)));
      }
    }
  }

  private List<String> printSetAside(Path folder) {
    String[] words = {"set-aside", "print", folder.getFileName().toString(), "-b", bootstrap()};
    var result = ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), words), Hang.LIMIT);
    assertEquals(0, result.exitCode(), result.all());
    return result.out().lines().toList();
  }

  @Test
  @InLongRuns
  void topicThatIsNewerThanTheLossOfALogDirectoryWorksAfterARestart(@TempDir Path disks)
      throws Exception {
    Path gone = disks.resolve("gone");
    BrokerSettings settings =
        DEFAULTS
            .with("log.dirs", disks.resolve("kept") + "," + gone)
            .allowingInLog("The log directory \\S+ can't be used")
            .allowingInLog("partitions were not found in the available log directories")
            .allowingInLog("LogShardVerticle\\S+ did not stop cleanly"); // They can't be flushed.
    try (Broker node = new GofkaProcess(settings)) {
      brokers = List.of(node);
      node.start();
      create(new NewTopic("earlier", 4, (short) 1));
      for (int i = 0; i < 4; i++) {
        KafkaClients.send(bootstrap(), new TopicPartition("earlier", i), List.of("kept"));
      }
      node.stop();
      Path unmounted = Files.move(gone, disks.resolve("unmounted"));
      node.start();
      create(new NewTopic(TOPIC, 4, (short) 1));
      node.stop();

      node.start();

      for (int i = 0; i < 4; i++) {
        KafkaClients.send(bootstrap(), new TopicPartition(TOPIC, i), List.of("new"));
        acknowledged.put(new TopicPartition(TOPIC, i), List.of("new"));
      }
      assertRecordsAreServed();

      // No empty log has taken the place of a log in the missing directory.
      node.stop();
      TestFolders.delete(gone);
      Files.move(unmounted, gone);
      node.start();
      for (int i = 0; i < 4; i++) {
        acknowledged.put(new TopicPartition("earlier", i), List.of("kept"));
      }
      assertRecordsAreServed();
    }
  }

  @Test
  @InLongRuns
  void clusterWithABrokerOfTheLastReleaseElectsNoOutdatedOrEmptyReplica() throws Exception {
    killAllWithOneNodeOfTheLastRelease(101);
  }

  @Test
  @InLongRuns
  void controllerOfTheLastReleaseElectsNoOutdatedOrEmptyReplica() throws Exception {
    killAllWithOneNodeOfTheLastRelease(1);
  }

  /** With a single controller, the test chooses the release that elects. */
  private void killAllWithOneNodeOfTheLastRelease(int released) throws Exception {
    try (Cluster cluster = Cluster.separate(1, 3, DURABLE)) {
      ((GofkaProcess) cluster.node(released)).replaceJar(EarlierRelease.LATEST.jar());
      startAndFill(cluster, List.of(101, 102, 103));

      killAllAndStartFirst(cluster, 101, outdated -> {});
      killAllAndStartFirst(cluster, 102, outdated -> TestFolders.delete(outdated.dataDir()));
    }
  }

  /** The broker misses a write, and is for a while the only broker that could be elected. */
  private void killAllAndStartFirst(Cluster cluster, int id, Consumer<Broker> fault)
      throws Exception {
    Broker outdated = cluster.node(id);
    outdated.kill();
    write();
    killAtOnce(cluster.nodes().stream().filter(Broker::isRunning).toList());
    fault.accept(outdated);
    start(List.of(cluster.node(1), outdated));
    cluster.start();
    awaitIsr(Set.of(101, 102, 103));
    assertAllIsServed();
  }

  /** Each broker leads a partition with several segments. */
  private void startAndFill(Cluster cluster, List<Integer> ids) throws Exception {
    brokers = ids.stream().map(cluster::node).toList();
    cluster.start();
    Map<Integer, List<Integer>> replicas = new HashMap<>();
    for (int i = 0; i < PARTITIONS; i++) {
      replicas.put(i, List.of(ids.get(i), ids.get((i + 1) % 3), ids.get((i + 2) % 3)));
      acknowledged.put(new TopicPartition(TOPIC, i), new ArrayList<>());
    }
    create(new NewTopic(TOPIC, replicas).configs(Map.of("internal.segment.bytes", "4096")));
    write();
    awaitIsr(Set.copyOf(ids));
    int controllers = cluster.nodes().size() == ids.size() ? ids.size() : 1;
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      Await.until(
          "each controller has a vote and the whole metadata log",
          () -> {
            var quorum = get(admin.describeMetadataQuorum().quorumInfo());
            return quorum.voters().size() == controllers
                && quorum.voters().stream()
                    .allMatch(it -> it.logEndOffset() >= quorum.highWatermark());
          });
    }
  }

  private void create(NewTopic topic) throws Exception {
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      get(admin.createTopics(List.of(topic)).all());
    }
  }

  /** Writes to each partition, and commits the new end offsets for each group. */
  private void write() throws Exception {
    try (var producer = KafkaClients.producer(bootstrap(), Map.of("batch.size", "2048"));
        Admin admin = KafkaClients.admin(bootstrap())) {
      for (var partition : acknowledged.entrySet()) {
        String prefix = partition.getKey() + "-" + partition.getValue().size() + "-";
        List<String> values = KafkaClients.values(prefix, RECORDS_PER_WRITE);
        KafkaClients.send(producer, partition.getKey(), values);
        partition.getValue().addAll(values);
      }
      for (String group : GROUPS) {
        get(admin.alterConsumerGroupOffsets(group, endOffsets()).all());
      }
    }
  }

  private Map<TopicPartition, OffsetAndMetadata> endOffsets() {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    acknowledged.forEach((id, values) -> offsets.put(id, new OffsetAndMetadata(values.size())));
    return offsets;
  }

  /** As in a power failure, no node sees another node's connections close. */
  private static void killAtOnce(List<Broker> nodes) {
    nodes.forEach(Broker::pause);
    nodes.forEach(Broker::kill);
  }

  /** Node 1 is the last leader of all partitions. */
  private static void stopInTurn(Cluster cluster) {
    List.of(3, 2, 1).forEach(id -> cluster.node(id).stop());
  }

  /** Node 3 completes the quorum. It left the ISR first, so it is not eligible. */
  private static void startLastLeaderFirst(Cluster cluster) {
    start(List.of(cluster.node(1), cluster.node(3)));
    cluster.start();
  }

  private static void start(List<Broker> nodes) {
    nodes.forEach(Broker::launch);
    nodes.forEach(Broker::awaitReady);
  }

  /** Like a machine that is off, the port neither refuses a connection nor answers. */
  private static ServerSocket silentPort(int port) throws IOException {
    return new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
  }

  private static List<Path> segments(Broker node, int partition) throws IOException {
    try (var files = Files.list(node.dataDir().resolve("logs/" + TOPIC + "-" + partition))) {
      List<Path> segments = files.filter(it -> it.toString().endsWith(".log")).sorted().toList();
      assertTrue(segments.size() > 2, segments::toString);
      return segments;
    }
  }

  private static Path last(List<Path> segments) {
    return segments.get(segments.size() - 1);
  }

  private String bootstrap() {
    return brokers.stream()
        .filter(Broker::isRunning)
        .map(Broker::bootstrap)
        .collect(Collectors.joining(","));
  }

  private static Set<Integer> isr(TopicPartitionInfo partition) {
    return partition.isr().stream().map(Node::id).collect(Collectors.toSet());
  }

  private void awaitIsr(Set<Integer> ids) {
    awaitPartitions("the ISR is " + ids, it -> isr(it).equals(ids));
  }

  private void awaitPartitions(String what, Predicate<TopicPartitionInfo> holds) {
    Map<String, TopicPartitionInfo> others = new TreeMap<>();
    Await.slowlyUntil(
        () -> "all partitions have a leader, and " + what + "; but " + others,
        () -> {
          // A client that has asked the silent port would wait for its whole request timeout.
          Map<String, Object> impatient =
              Map.of(
                  "bootstrap.servers",
                  bootstrap(),
                  "request.timeout.ms",
                  2_000,
                  "default.api.timeout.ms",
                  4_000);
          try (Admin admin = Admin.create(impatient)) {
            var topics = admin.describeTopics(List.of(TOPIC, "__consumer_offsets"));
            var described = get(topics.allTopicNames()).values();
            others.clear();
            for (var topic : described) {
              topic.partitions().stream()
                  .filter(it -> it.leader() == null || !holds.test(it))
                  .findFirst()
                  .ifPresent(it -> others.put(topic.name(), it));
            }
            return others.isEmpty();
          }
        });
  }

  private void assertAllReplicasAreWhole(Cluster cluster) throws Exception {
    awaitIsr(Set.of(1, 2, 3));
    assertAllIsServed();
    killAtOnce(List.copyOf(cluster.nodes()));
    assertEquals(List.of(), ReplicaLogs.differences(cluster, TOPIC, PARTITIONS));
  }

  private void assertAllIsServed() throws Exception {
    assertRecordsAreServed();
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      for (String group : GROUPS) {
        var committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
        assertEquals(endOffsets(), get(committed), group);
      }
    }
  }

  private void assertRecordsAreServed() {
    try (var consumer = KafkaClients.consumer(bootstrap(), Map.of("fetch.max.wait.ms", "20"))) {
      acknowledged.forEach(
          (partition, values) -> {
            consumer.assign(List.of(partition));
            long endOffset = consumer.endOffsets(List.of(partition)).get(partition);
            assertEquals(values.size(), endOffset, "the end offset of " + partition);
            assertEquals(values, KafkaClients.valuesOf(KafkaClients.read(consumer, values.size())));
          });
    }
  }
}
