package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.CODECS;
import static io.gofka.system.KafkaClients.get;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.mirror.Side.Seen;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.OlderKafka;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Records of every kind are copied from a source with TLS, SCRAM and ACLs. */
class CopyingIT {
  private static final BrokerSettings SOURCE =
      MirrorFixture.SOURCE
          .with("log.retention.ms", "-1")
          .with("log.message.timestamp.after.max.ms", "" + Long.MAX_VALUE)
          .with("log.cleaner.backoff.ms", "100")
          // Kafka's default takes a quarter of the heap that the large batch needs.
          .with("log.cleaner.dedupe.buffer.size", "8388608")
          // The leader must not move, because another replica may not have compacted yet.
          .with("auto.leader.rebalance.enable", "false")
          .with("transaction.state.log.num.partitions", "1");
  private static final BrokerSettings TARGET =
      MirrorFixture.TARGET.with("log.retention.check.interval.ms", "100");

  static final Map<String, String> COMPACTED =
      Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0");

  /** Above the 32 MiB of all fetches of a mirror together. */
  private static final int LARGE_BYTES = 36 << 20;

  private final long yearAgo = Instant.now().minus(Duration.ofDays(365)).toEpochMilli();
  private final SecuredSource security = new SecuredSource();
  private MirrorFixture both;
  private Side source;
  private String login;

  @Test
  void consumersReadTheSameAsFromApacheKafka() throws Exception {
    Broker kafka = new ApacheKafkaProcess(security.withAcls(SOURCE, SecuredSource.AUTHORIZER));
    source = new Side(List.of(kafka), security.administrator());
    try (var started = new MirrorFixture(source, new Side(new GofkaProcess(TARGET)))) {
      copy(started);
      followChanges();
      verifyAndPlantDifference();
    }
  }

  @Test
  @InLongRuns
  void leadersAreKilledWithGofka() throws Exception {
    copyWithFaults(GofkaProcess::new, SecuredSource.AUTHORIZER);
  }

  @Test
  @InLongRuns
  void leadersAreKilledWithKafka4() throws Exception {
    copyWithFaults(ApacheKafkaProcess::new, SecuredSource.AUTHORIZER);
  }

  @Test
  @InLongRuns
  void leadersAreKilledWithKafka3() throws Exception {
    try (var kafka = new OlderKafka("3.9.1")) {
      copyWithFaults(kafka::broker, SecuredSource.AUTHORIZER);
    }
  }

  @Test
  @InLongRuns
  void leadersAreKilledWithKafka2() throws Exception {
    try (var kafka = new OlderKafka("2.8.2")) {
      copyWithFaults(kafka::broker, "kafka.security.authorizer.AclAuthorizer");
    }
  }

  private void copyWithFaults(Function<BrokerSettings, Broker> kind, String authorizer)
      throws Exception {
    BrokerSettings settings =
        security.withAcls(SOURCE, authorizer).with("min.insync.replicas", "2");
    source = new Side(Cluster.combined(3, settings, kind).nodes(), security.administrator());
    try (var started =
        new MirrorFixture(source, new Side(Cluster.combined(3, TARGET).nodes(), Map.of()))) {
      copy(started);
      killLeadersUnderLoad();
      copyLargeBatch();
      both.mirror("set", "old", security.option(security.administrator()));
      followChanges();
      verifyAndPlantDifference();
    }
  }

  private void copy(MirrorFixture started) throws Exception {
    both = started;
    login = security.option(security.mirrorUser(source, "secret"));
    source.createTopic("orders", 3, Map.of("segment.ms", "7200000"));
    source.createTopic("customers", 1, COMPACTED);
    source.createTopic("stamped", 1, Map.of("message.timestamp.type", "LogAppendTime"));
    source.createTopic("times", 3, Map.of());
    for (String codec : CODECS) {
      source.send(Map.of("compression.type", codec), "orders", 10);
    }
    source.deleteBefore("orders", 13);
    writeTransactions("orders");
    source.send(Map.of(), "stamped", 2);
    sendAt(source, "times", List.of(yearAgo, 0L, Long.MAX_VALUE));
    source.send(Map.of(), "customers", 20);
    writeTransactions("customers");
    compactAtTheSource();
    var offsets = Map.of(new TopicPartition("orders", 1), new OffsetAndMetadata(5));
    get(source.admin().alterConsumerGroupOffsets("shop", offsets).all());

    assertSummary(both.create("old", login));

    List<Seen> orders = both.awaitSame("orders");
    assertEquals(13, orders.get(0).offset());
    assertEquals(3 * (50 + 3) - 13, orders.size());
    assertEquals(3, both.awaitSame("customers").get(0).offset());
    assertTrue(both.awaitSame("stamped").get(0).timestamp().startsWith("LogAppendTime"));
    both.awaitSame("times");
    awaitRetentionHere();
    assertEquals(3, both.awaitSame("times").size());
  }

  /**
   * The command waits 10 s for the mirror's first round, which leaves out a broker that is late. On
   * a slow machine, the status of a later round has the counts.
   */
  private void assertSummary(String created) {
    if (!created.contains("have not read the source within")
        && !created.contains("groups can't be read")) {
      assertTrue(created.contains("4 topics (8 partitions) and the offsets of 1 group"), created);
      return;
    }
    Await.slowlyUntil(
        () -> "the status has the source's counts:\n" + both.run("old").all(),
        () -> topicsPartitionsAndGroups().equals(List.of(4, 8, 1)));
  }

  private List<Integer> topicsPartitionsAndGroups() {
    JsonObject status =
        new JsonObject(both.run("old", "--json").out()).getJsonArray("mirrors").getJsonObject(0);
    List<JsonObject> topics =
        status.getJsonArray("topics").stream().map(JsonObject.class::cast).toList();
    int partitions = topics.stream().mapToInt(topic -> topic.getInteger("partitions")).sum();
    return List.of(topics.size(), partitions, status.getInteger("groups"));
  }

  /** For each partition, 4 records that are aborted and 3 that are committed. */
  private void writeTransactions(String topic) {
    try (var producer = source.producer(Map.of("transactional.id", topic, "linger.ms", "20000"))) {
      producer.initTransactions();
      producer.beginTransaction();
      Side.send(producer, topic, 4);
      producer.abortTransaction();
      producer.beginTransaction();
      Side.send(producer, topic, 3);
      producer.commitTransaction();
    }
  }

  /** The first record of partition N has the Nth timestamp. */
  private static void sendAt(Side side, String topic, List<Long> timestamps) throws Exception {
    try (var producer = side.producer(Map.of())) {
      for (int i = 0; i < timestamps.size(); i++) {
        producer.send(new ProducerRecord<>(topic, i, timestamps.get(i), "k", "v")).get();
      }
    }
  }

  /** Until each key has one record, so that neither cleaner has anything left to remove. */
  private void compactAtTheSource() throws Exception {
    try (var producer = source.producer(Map.of())) {
      producer.send(new ProducerRecord<>("customers", "k10", null)).get();
      Await.until(
          "the source has compacted",
          () -> {
            producer.send(new ProducerRecord<>("customers", UUID.randomUUID() + "", "rolls")).get();
            List<Seen> left = source.read("customers", "read_uncommitted");
            return left.size() == left.stream().map(Seen::key).distinct().count();
          });
    }
  }

  /** A topic of the target's own, with its default retention, loses a record that is a year old. */
  private void awaitRetentionHere() throws Exception {
    both.target.createTopic("own", 1, Map.of());
    sendAt(both.target, "own", List.of(yearAgo));
    Await.until("retention ran", () -> both.target.read("own", "read_committed").isEmpty());
  }

  private void followChanges() throws Exception {
    assertEquals("7200000", both.target.setting("orders", "segment.ms"));
    source.set("orders", "segment.ms", null);
    source.set("orders", "retention.bytes", "1000000000");
    source.deleteBefore("stamped", 1);
    int count = source.ends("orders").size() + 1;
    get(source.admin().createPartitions(Map.of("orders", NewPartitions.increaseTo(count))).all());
    Await.until("it is led", () -> source.ends("orders").size() == count);
    Await.until( // The producer may ask a broker that doesn't know the new partition yet.
        "the new partition has a record",
        () -> {
          source.send(Map.of(), "orders", 1);
          return source.ends("orders").getOrDefault(count - 1, 0L) > 0;
        });
    List<Seen> all = both.awaitSame("orders");
    assertEquals(count - 1, all.get(all.size() - 1).partition());
    assertEquals(1, both.awaitSame("stamped").size());
    Await.until("the group's offset is here", () -> offsets(source).equals(offsets(both.target)));
    for (String key : List.of("segment.ms", "retention.bytes")) {
      Await.until(
          key + " follows",
          () -> source.setting("orders", key).equals(both.target.setting("orders", key)));
    }
  }

  private static Map<TopicPartition, OffsetAndMetadata> offsets(Side side) throws Exception {
    return get(side.admin().listConsumerGroupOffsets("shop").partitionsToOffsetAndMetadata());
  }

  private void killLeadersUnderLoad() throws Exception {
    var goesOn = new AtomicBoolean(true);
    try (var producer =
        source.producer(Map.of("linger.ms", "200", "delivery.timeout.ms", "600000"))) {
      var load =
          CompletableFuture.runAsync(
              () -> {
                for (int i = 0; goesOn.get(); i++) {
                  producer.send(new ProducerRecord<>("customers", "k" + i % 5, "later-" + i));
                  var order =
                      producer.send(new ProducerRecord<>("orders", i % 3, "k", "later-" + i));
                  assertDoesNotThrow(() -> order.get());
                }
              });
      try {
        killWhileCopying(source.leader("orders"));
        killWhileCopying(both.target.leader("orders"));
        Broker manager = both.target.nodes().get(0);
        manager.kill();
        addTopicWhileDown();
        manager.start();
      } finally {
        goesOn.set(false);
        load.join();
      }
    }
    both.awaitSame("orders");
    Await.until(
        "the keys have the same last records",
        () -> lastRecords(source).equals(lastRecords(both.target)));
  }

  private void addTopicWhileDown() throws Exception {
    source.createTopic("late", 3, Map.of());
    source.send(Map.of(), "late", 1);
    assertEquals(3, both.awaitSame("late").size());
  }

  private void killWhileCopying(Broker leader) {
    awaitProgress();
    leader.kill();
    awaitProgress();
    leader.start();
    Await.until(
        "all replicas are in sync",
        () -> source.isInSync("orders") && both.target.isInSync("orders"));
  }

  /** Each partition gets a record that the source doesn't have yet. */
  private void awaitProgress() {
    var before = new TreeMap<Integer, Long>();
    Await.until(
        () -> "the copy goes beyond " + before + ":\n" + both.run("old").all(),
        () -> {
          source.ends("orders").forEach(before::putIfAbsent);
          Map<Integer, Long> here = both.target.ends("orders");
          return before.keySet().stream().allMatch(p -> here.get(p) > before.get(p));
        });
  }

  private static Map<String, Seen> lastRecords(Side side) {
    var last = new TreeMap<String, Seen>();
    side.read("customers", "read_committed").forEach(record -> last.put(record.key(), record));
    return last;
  }

  private void copyLargeBatch() throws Exception {
    String limit = Integer.toString(2 * LARGE_BYTES);
    source.createTopic("large", 1, Map.of("max.message.bytes", limit));
    try (var producer =
        source.producer(Map.of("max.request.size", limit, "buffer.memory", limit))) {
      producer.send(new ProducerRecord<>("large", "x".repeat(LARGE_BYTES))).get();
      producer.send(new ProducerRecord<>("large", "after")).get();
    }
    Await.until("it is here", () -> both.target.ends("large").get(0) == 2);
    assertEquals(2, both.awaitSame("large").size());
  }

  private void verifyAndPlantDifference() throws Exception {
    int orders = source.read("orders", "read_uncommitted").size();
    String equal = both.mirror("verify", "old", login);
    assertTrue(equal.replace(",", "").contains("orders: " + orders + " records are equal."), equal);
    assertTrue(equal.contains(" keys have the same values."), equal);

    for (Broker replica : source.nodes()) {
      changeValue(replica);
    }
    var different = both.run("verify", "old", login);
    assertEquals(1, different.exitCode(), different::all);
    assertTrue(
        different.out().contains("orders: offset 7 of partition 1 differs."), different::all);
  }

  /** Changes one value in the first batch of orders-1, and gives the batch a CRC that fits. */
  private static void changeValue(Broker replica) throws IOException {
    var file = Side.firstSegment(replica, "orders-1");
    byte[] bytes = Files.readAllBytes(file);
    bytes[new String(bytes, ISO_8859_1).indexOf("value-7")] = 'V';
    int lengthAt = 8;
    int crcAt = 17;
    var batch = ByteBuffer.wrap(bytes);
    int end = lengthAt + Integer.BYTES + batch.getInt(lengthAt);
    var crc = new CRC32C();
    crc.update(batch.slice().limit(end).position(crcAt + Integer.BYTES));
    batch.putInt(crcAt, (int) crc.getValue());
    Files.write(file, bytes, StandardOpenOption.WRITE);
  }
}
