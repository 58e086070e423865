package io.gofka.system.records;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** Compacted topics with real clients, over restarts and kills. */
class CompactionIT {
  private static final String TICK = "tick";

  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("compaction")
          .with("log.cleaner.backoff.ms", "100")
          .with("offsets.topic.num.partitions", "1")
          .with("log.segment.delete.delay.ms", "0");

  /** Each batch that comes later than this after the first of a segment begins another. */
  private static final Map<String, String> TOPIC =
      Map.of(
          "cleanup.policy", "compact",
          "segment.ms", "50",
          "min.cleanable.dirty.ratio", "0.01",
          "delete.retention.ms", "0");

  private static TopicPartition createTopic(Broker broker, String name) throws Exception {
    try (var admin = KafkaClients.admin(broker.bootstrap())) {
      return KafkaClients.createTopic(admin, name, 1, TOPIC);
    }
  }

  private static void send(
      Producer<String, String> producer, TopicPartition to, String key, String value)
      throws Exception {
    producer.send(new ProducerRecord<>(to.topic(), to.partition(), key, value)).get();
  }

  /** Everything there is, from the beginning to the end. */
  private static List<ConsumerRecord<String, String>> read(Broker broker, TopicPartition from) {
    try (var consumer = KafkaClients.consumer(broker.bootstrap(), Map.of())) {
      consumer.assign(List.of(from));
      consumer.seekToBeginning(List.of(from));
      long end = consumer.endOffsets(List.of(from)).get(from);
      var records = new ArrayList<ConsumerRecord<String, String>>();
      Await.until(
          "all of " + from + " is read",
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return consumer.position(from) >= end;
          });
      return records;
    }
  }

  private static Map<String, String> latest(List<ConsumerRecord<String, String>> records) {
    Map<String, String> latest = new HashMap<>();
    for (var record : records) {
      if (record.value() == null) {
        latest.remove(record.key());
      } else {
        latest.put(record.key(), record.value());
      }
    }
    latest.remove(TICK);
    return latest;
  }

  /** Goes on writing, as nothing is compacted of the segment that is written to. */
  private static List<ConsumerRecord<String, String>> awaitCompacted(
      Broker broker, TopicPartition partition, int keys) throws Exception {
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    try (var producer = KafkaClients.producer(broker.bootstrap(), Map.of())) {
      Await.until(
          "each key is there once",
          () -> {
            send(producer, partition, TICK, "tock");
            records.clear();
            records.addAll(read(broker, partition));
            records.removeIf(record -> record.key().equals(TICK));
            return records.size() <= keys;
          });
    }
    return records;
  }

  @Test
  void latestValuesStayAndDeletedKeysGoWithTheirTombstones() throws Exception {
    try (Broker broker = Broker.create(SETTINGS)) {
      broker.start();
      TopicPartition partition = createTopic(broker, "updates");
      Map<String, String> expected = new HashMap<>();
      Map<String, Long> offsets = new HashMap<>();
      for (String codec : KafkaClients.CODECS) {
        try (var producer =
            KafkaClients.producer(broker.bootstrap(), Map.of("compression.type", codec))) {
          for (int i = 0; i < 400; i++) {
            String key = "key-" + i % 20;
            String value = i % 20 < 4 && i >= 380 ? null : codec + i;
            var sent = producer.send(new ProducerRecord<>(partition.topic(), 0, key, value));
            if (i >= 380) {
              offsets.put(key, sent.get().offset());
              expected.put(key, value);
            }
          }
        }
      }
      expected.values().removeIf(value -> value == null);

      var records = awaitCompacted(broker, partition, expected.size());

      assertEquals(expected, latest(records));
      for (var record : records) {
        assertEquals(offsets.get(record.key()), record.offset(), record.key());
      }
      assertDumpToolReads(broker, partition);
      broker.stop();
      broker.start();
      assertEquals(expected, latest(read(broker, partition)));
      broker.kill();
      broker.start();
      assertEquals(expected, latest(read(broker, partition)));
    }
  }

  @InLongRuns
  @Test
  void killsWithinCompactionLoseNothing() throws Exception {
    var random = new Random(Seeds.singleOrNewInLongRuns(1));
    try (Broker broker = Broker.create(SETTINGS)) {
      broker.start();
      TopicPartition partition = createTopic(broker, "killed");
      Map<String, String> expected = new HashMap<>();
      for (int round = 0; round < 4; round++) {
        try (var producer = KafkaClients.producer(broker.bootstrap(), Map.of("linger.ms", "0"))) {
          for (int i = 0; i < 40; i++) {
            for (int j = 0; j < 20; j++) {
              String key = "key-" + random.nextInt(60);
              String value = random.nextInt(5) == 0 ? null : round + "-" + i + "-" + j;
              var sent = producer.send(new ProducerRecord<>(partition.topic(), 0, key, value));
              if (j == 19) {
                sent.get();
              }
              expected.put(key, value);
            }
          }
        }
        broker.kill(); // The cleaner looks for work all the time, so it is at work now.
        broker.start();
        Map<String, String> alive = new HashMap<>(expected);
        alive.values().removeIf(value -> value == null);
        assertEquals(alive, latest(read(broker, partition)), "after kill " + round);
      }
      expected.values().removeIf(value -> value == null);
      assertEquals(expected, latest(awaitCompacted(broker, partition, expected.size())));
    }
  }

  @InLongRuns
  @Test
  void committedOffsetsTakeNoMoreSpaceThanThereAreGroups() throws Exception {
    try (Broker broker = Broker.create(SETTINGS)) {
      broker.start();
      TopicPartition partition = createTopic(broker, "consumed");
      try (var admin = KafkaClients.admin(broker.bootstrap());
          var consumer = KafkaClients.consumer(broker.bootstrap(), Map.of("group.id", "group"))) {
        consumer.assign(List.of(partition));
        commit(consumer, partition, 0);
        var ops =
            TOPIC.entrySet().stream()
                .filter(setting -> !setting.getKey().equals("cleanup.policy"))
                .map(
                    setting ->
                        new AlterConfigOp(
                            new ConfigEntry(setting.getKey(), setting.getValue()),
                            AlterConfigOp.OpType.SET))
                .collect(Collectors.toList());
        var offsetsTopic = new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets");
        KafkaClients.get(admin.incrementalAlterConfigs(Map.of(offsetsTopic, ops)).all());
        for (int i = 0; i < 2_000; i++) {
          commit(consumer, partition, i);
        }
        int[] last = {2_000};
        Await.until(
            () -> "the offsets have shrunk, they take " + sizeOfOffsets(broker),
            () -> {
              commit(consumer, partition, last[0]++);
              return sizeOfOffsets(broker) < 20_000;
            });
        broker.stop();
        broker.start();
        Await.until(
            "the last commit is there",
            () -> consumer.committed(Set.of(partition)).get(partition).offset() == last[0] - 1);
      }
    }
  }

  /** Writes one key until its first record has gone. */
  private static void awaitGap(Broker broker, TopicPartition partition) throws Exception {
    try (var producer = KafkaClients.producer(broker.bootstrap(), Map.of())) {
      Await.until(
          "the first record is compacted away",
          () -> {
            send(producer, partition, TICK, "tock");
            return read(broker, partition).get(0).offset() > 0;
          });
    }
  }

  @Test
  @InLongRuns
  void brokerThatNeverHadACompactedTopicComesInSync() throws Exception {
    BrokerSettings settings =
        BrokerSettings.ofCluster("compacted-replica", "384m")
            .with("log.cleaner.backoff.ms", "100")
            .with("offsets.topic.num.partitions", "1");
    try (Cluster cluster = Cluster.combined(2, settings)) {
      cluster.start();
      TopicPartition partition = new TopicPartition("moving", 0);
      try (var admin = KafkaClients.admin(cluster.bootstrap())) {
        NewTopic topic = new NewTopic(partition.topic(), Map.of(0, List.of(1))).configs(TOPIC);
        KafkaClients.get(admin.createTopics(List.of(topic)).all());
        awaitGap(cluster.node(1), partition);

        var toBoth = Optional.of(new NewPartitionReassignment(List.of(1, 2)));
        KafkaClients.get(admin.alterPartitionReassignments(Map.of(partition, toBoth)).all());

        Await.until("the new replica is in sync", () -> inSync(admin, partition) == 2);
      }
    }
  }

  /**
   * The topic is created automatically, with the replicas that only the controller asks for, and
   * with the controller's min.insync.replicas of 1.
   */
  @Test
  @InLongRuns
  void keyThatWasDeletedWhileAReplicaWasAwayStaysDeletedWhenItLeads() throws Exception {
    BrokerSettings settings =
        BrokerSettings.ofCluster("deleted-keys", "256m").with("log.cleaner.backoff.ms", "100");
    TopicPartition partition = new TopicPartition("table", 0);
    try (Cluster cluster = Cluster.separate(1, 2, settings, CompactionIT::withOwnDefaults)) {
      cluster.start();
      Broker stays = cluster.node(Cluster.FIRST_BROKER_ID);
      Broker away = cluster.node(Cluster.FIRST_BROKER_ID + 1);
      try (var admin = KafkaClients.admin(stays.bootstrap());
          var producer = KafkaClients.producer(stays.bootstrap(), Map.of())) {
        send(producer, partition, "deleted", "old");
        send(producer, partition, "kept", "old");
        assertEquals(2, inSync(admin, partition));
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        List<AlterConfigOp> compacted =
            TOPIC.entrySet().stream()
                .map(each -> new ConfigEntry(each.getKey(), each.getValue()))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        KafkaClients.get(admin.incrementalAlterConfigs(Map.of(resource, compacted)).all());
        away.stop();

        send(producer, partition, "deleted", null);
        assertEquals("kept", awaitCompacted(stays, partition, 1).get(0).key());
        away.start();
        Await.until("the replica is in sync again", () -> inSync(admin, partition) == 2);
      }
      stays.stop();
      assertTrue(stays.log().contains("min.insync.replicas=2 has no effect"), stays::log);
      assertEquals(Map.of("kept", "old"), latest(read(away, partition)));
    }
  }

  private static Broker withOwnDefaults(BrokerSettings settings) {
    boolean isController = settings.place().orElseThrow().roles().contains("controller");
    return new GofkaProcess(
        isController
            ? settings.with("default.replication.factor", "2")
            : settings.with("min.insync.replicas", "2"));
  }

  private static int inSync(Admin admin, TopicPartition partition) throws Exception {
    var topics = admin.describeTopics(List.of(partition.topic())).allTopicNames();
    return KafkaClients.get(topics).get(partition.topic()).partitions().get(0).isr().size();
  }

  private static void commit(
      org.apache.kafka.clients.consumer.Consumer<String, String> consumer,
      TopicPartition partition,
      long offset) {
    consumer.commitSync(Map.of(partition, new OffsetAndMetadata(offset)));
  }

  private static List<Path> segments(Broker broker, String folder) {
    try (var paths = Files.walk(broker.dataDir())) {
      return paths
          .filter(path -> path.getParent().getFileName().toString().equals(folder))
          .filter(path -> path.toString().endsWith(".log"))
          .sorted()
          .toList();
    } catch (IOException | java.io.UncheckedIOException changing) {
      return List.of(); // Files come and go; the next look will do.
    }
  }

  private static long sizeOfOffsets(Broker broker) {
    List<Path> segments = segments(broker, "__consumer_offsets-0");
    long size = segments.isEmpty() ? Long.MAX_VALUE : 0;
    for (Path segment : segments) {
      size += segment.toFile().length();
    }
    return size;
  }

  private static void assertDumpToolReads(Broker broker, TopicPartition partition) {
    broker.stop(); // So that no segment is replaced under the tool.
    List<Path> segments = segments(broker, partition.toString());
    assertTrue(segments.size() < 40, "small segments have become few: " + segments);
    String files = segments.stream().map(Path::toString).collect(Collectors.joining(","));
    try (var tool =
        ForkedProcess.start(
            Java.onTestClassPath(
                "256m",
                "org.apache.kafka.tools.DumpLogSegments",
                List.of("--print-data-log", "--deep-iteration", "--files", files)),
            Map.of(),
            null)) {
      var result = tool.await(LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      assertTrue(result.out().contains("payload: zstd"), result.out());
      assertFalse(result.out().contains("isvalid: false"), result.out());
    }
    broker.start();
  }
}
