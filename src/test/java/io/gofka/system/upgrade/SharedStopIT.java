package io.gofka.system.upgrade;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.disk.LogFiles;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.SegmentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * A shard with so many partitions that it creates their folders in advance, and stops with one
 * shared sync. The last release opens the result.
 */
@InLongRuns
class SharedStopIT {
  private static final String TOPIC = "many";
  private static final int PARTITIONS = 140;
  private static final int WRITTEN_FIRST = 130;
  private static final BrokerSettings ONE_SHARD =
      BrokerSettings.ofCluster("many-partitions", "128m")
          .withJvmOption("-XX:ActiveProcessorCount=1");

  private final List<String> written = new ArrayList<>();

  @Test
  void recordsAndEmptyFoldersOutliveADetourThroughTheLastRelease() throws Exception {
    try (Cluster cluster = Cluster.combined(3, ONE_SHARD)) {
      cluster.start();
      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        get(admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3))).all());
      }
      var last = new TopicPartition(TOPIC, PARTITIONS - 1);
      for (Broker node : cluster.nodes()) {
        Await.until("the last folder exists", () -> Files.exists(SegmentFiles.folder(node, last)));
      }
      write(cluster, WRITTEN_FIRST, "first");

      cluster.stop();
      assertStopWasShared(cluster);
      start(cluster, EarlierRelease.LATEST.jar());
      write(cluster, PARTITIONS, "second");
      cluster.stop();
      start(cluster, GofkaProcess.jar());

      try (var consumer = KafkaClients.consumer(cluster.bootstrap(), Map.of())) {
        consumer.assign(
            IntStream.range(0, PARTITIONS).mapToObj(i -> new TopicPartition(TOPIC, i)).toList());
        consumer.seekToBeginning(List.of());
        List<String> read = KafkaClients.valuesOf(KafkaClients.read(consumer, written.size()));
        assertEquals(written.stream().sorted().toList(), read.stream().sorted().toList());
      }
      for (Broker node : cluster.nodes()) {
        assertFalse(node.log().contains("has lost records"), node::log);
      }
    }
  }

  private void write(Cluster cluster, int partitions, String word) throws Exception {
    try (var producer = KafkaClients.producer(cluster.bootstrap(), Map.of())) {
      List<Future<?>> sent = new ArrayList<>();
      for (int i = 0; i < partitions; i++) {
        String value = word + " of " + i;
        sent.add(producer.send(new ProducerRecord<>(TOPIC, i, null, value)));
        written.add(value);
      }
      for (Future<?> each : sent) {
        each.get(Hang.LIMIT_MS, TimeUnit.MILLISECONDS);
      }
    }
  }

  /**
   * Only a shared stop leaves a short log without an index. Other file systems have no such stop.
   */
  private static void assertStopWasShared(Cluster cluster) throws IOException {
    for (Broker node : cluster.nodes()) {
      Path folder = SegmentFiles.folder(node, new TopicPartition(TOPIC, 0));
      assertTrue(Files.exists(folder.resolve(LogFiles.SYNCED_OFFSET)));
      boolean canShare = Set.of("ext4", "xfs").contains(Files.getFileStore(folder).type());
      boolean hasFallenBack = node.log().contains("synced one by one");
      try (var files = Files.list(folder)) {
        assertEquals(
            canShare && !hasFallenBack,
            files.noneMatch(file -> file.toString().endsWith(LogFiles.INDEX)));
      }
    }
  }

  private static void start(Cluster cluster, Path jar) {
    cluster.nodes().forEach(node -> ((GofkaProcess) node).replaceJar(jar));
    cluster.start();
  }
}
