package io.gofka.system.replication;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.SmallDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** Crashes that lose no file leave no {@code -stray} folder. */
@InLongRuns
class KeptFoldersIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("kept-folders", "256m")
          .with("min.insync.replicas", "2")
          .with("log.segment.bytes", "1048576")
          .with("log.segment.delete.delay.ms", "0")
          .with("log.initial.task.delay.ms", "0")
          .with("log.retention.check.interval.ms", "200")
          // No election can rely on a stored high watermark, as in the seconds after a write.
          .with("replica.high.watermark.checkpoint.interval.ms", "3600000");

  private static final TopicPartition TIMED = new TopicPartition("timed", 0);
  private static final TopicPartition SIZED = new TopicPartition("sized", 0);
  private static final List<TopicPartition> BOTH = List.of(TIMED, SIZED);
  private static final int VALUE_BYTES = 10_000;

  private Cluster cluster;

  @Test
  void stoppedNodeCatchesUpAfterACrashOfTheOthersAndTheRetention() throws Exception {
    try (Cluster three = Cluster.combined(3, SETTINGS, Broker::create)) {
      cluster = three;
      returnAfterTheRetention(200);
    }
  }

  /** The old logs take 55 % of the disk, and so do the new logs. */
  @Test
  @SuppressWarnings("try") // The disk only has to be mounted.
  void itsDiskNeedsNoRoomForTheOldLogs() throws Exception {
    int diskBytes = 256 << 20;
    try (Cluster three = Cluster.combined(3, SETTINGS, Broker::create);
        var disk = SmallDisk.mount(three.node(3).dataDir(), diskBytes)) {
      cluster = three;
      try {
        returnAfterTheRetention((int) (0.55 * diskBytes / VALUE_BYTES / BOTH.size()));
      } finally {
        three.node(3).kill();
      }
    }
  }

  private void returnAfterTheRetention(int records) throws Exception {
    startWithTopics();
    write(records, "all");
    awaitIsr(Set.of(1, 2, 3)::equals);
    cluster.node(3).stop();
    List<Broker> others = List.of(cluster.node(1), cluster.node(2));
    killAtOnce(others);
    start(others);
    awaitIsr(Set.of(1, 2)::equals);
    write(1, "all");
    expire(TIMED, "retention.ms", records + 1);
    expire(SIZED, "retention.bytes", records + 1);
    write(records, "all");

    cluster.node(3).start();

    awaitIsr(Set.of(1, 2, 3)::equals);
    assertEquals(List.of(), keptFolders());
  }

  /** The elections wait only some seconds, so the JVM of node 1 starts in advance. */
  @Test
  void leaderThatStartsAMomentAfterTheOthersLeadsWithItsLongerLog() throws Exception {
    try (Cluster three = Cluster.combined(3, SETTINGS)) {
      cluster = three;
      startWithTopics();
      write(10, "all");
      var leader = (GofkaProcess) three.node(1);
      List<Broker> others = List.of(three.node(2), three.node(3));
      others.forEach(Broker::pause);
      write(3, "1");
      killAtOnce(List.copyOf(three.nodes()));
      leader.launch();
      Await.until("node 1 waits for the other controllers", () -> isOpen(leader.nodePort()));
      leader.pause();
      start(others);
      awaitIsr(others.get(0).bootstrap(), isr -> !isr.contains(1));

      leader.resume();

      awaitIsr(Set.of(1, 2, 3)::equals);
      assertEquals(List.of(), keptFolders());
      assertEquals(13, KafkaClients.readAll(bootstrap(), TIMED, 13).size());
    }
  }

  private void startWithTopics() throws Exception {
    cluster.start();
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      var replicas = Map.of(0, List.of(1, 2, 3));
      get(
          admin
              .createTopics(BOTH.stream().map(it -> new NewTopic(it.topic(), replicas)).toList())
              .all());
      Await.until(
          "each controller has a vote",
          () -> get(admin.describeMetadataQuorum().quorumInfo()).voters().size() == 3);
    }
  }

  private void write(int records, String acks) throws Exception {
    try (var producer =
        KafkaClients.producer(
            cluster.node(1).bootstrap(),
            Map.of("acks", acks, "enable.idempotence", String.valueOf(acks.equals("all"))))) {
      for (TopicPartition partition : BOTH) {
        KafkaClients.send(
            producer, partition, Collections.nCopies(records, "x".repeat(VALUE_BYTES)));
      }
    }
  }

  /** Lets the retention delete all records, and then gives the setting its default again. */
  private void expire(TopicPartition partition, String setting, long endOffset) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
    var entry = new ConfigEntry(setting, "0");
    try (Admin admin = KafkaClients.admin(bootstrap())) {
      get(
          admin
              .incrementalAlterConfigs(
                  Map.of(topic, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
              .all());
      var earliest = Map.of(partition, OffsetSpec.earliest());
      Await.slowlyUntil(
          () -> partition + " begins at " + endOffset,
          () -> get(admin.listOffsets(earliest).partitionResult(partition)).offset() >= endOffset);
      get(
          admin
              .incrementalAlterConfigs(
                  Map.of(topic, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.DELETE))))
              .all());
    }
  }

  private static Path logs(Broker node) {
    Path logs = node.dataDir().resolve("logs");
    return Files.isDirectory(logs) ? logs : node.dataDir();
  }

  private List<Path> keptFolders() throws IOException {
    List<Path> kept = new ArrayList<>();
    for (Broker node : cluster.nodes()) {
      try (var folders = Files.newDirectoryStream(logs(node), "*-stray")) {
        folders.forEach(kept::add);
      }
    }
    return kept;
  }

  private static boolean isOpen(int port) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  private static void killAtOnce(List<Broker> nodes) {
    nodes.forEach(Broker::pause);
    nodes.forEach(Broker::kill);
  }

  private static void start(List<Broker> nodes) {
    nodes.forEach(Broker::launch);
    nodes.forEach(Broker::awaitReady);
  }

  private String bootstrap() {
    return cluster.nodes().stream()
        .filter(Broker::isRunning)
        .map(Broker::bootstrap)
        .collect(Collectors.joining(","));
  }

  private void awaitIsr(Predicate<Set<Integer>> isWanted) {
    awaitIsr(bootstrap(), isWanted);
  }

  private static void awaitIsr(String bootstrap, Predicate<Set<Integer>> isWanted) {
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      List<String> topics = BOTH.stream().map(TopicPartition::topic).toList();
      Await.slowlyUntil(
          () -> "the ISRs have changed",
          () ->
              get(admin.describeTopics(topics).allTopicNames()).values().stream()
                  .map(topic -> topic.partitions().get(0).isr())
                  .map(isr -> isr.stream().map(Node::id).collect(Collectors.toSet()))
                  .allMatch(isWanted));
    }
  }
}
