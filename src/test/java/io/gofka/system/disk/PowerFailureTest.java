package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.common.MovableClock;
import io.gofka.node.Machine;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node in memory with {@code gofka.durability=os} loses everything that it has not synced. */
@InCi
class PowerFailureTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final Map<String, String> FSYNC = Map.of("gofka.durability", "fsync");

  @RegisterExtension final TestNode node = node(1);

  private static TestNode node(int processors) {
    return new TestNode(Machine.inMemory(new MovableClock(), processors, 64 << 20))
        .with("kafka.gofka.durability", "os")
        .with("kafka.offsets.topic.num.partitions", 1)
        .with("kafka.transaction.state.log.num.partitions", 2)
        .with("kafka.share.coordinator.state.topic.num.partitions", 1)
        .with("kafka.group.share.min.heartbeat.interval.ms", 100)
        .with("kafka.group.share.heartbeat.interval.ms", 100)
        .with("kafka.group.share.assignment.interval.ms", 0);
  }

  private void failPower() {
    node.losePower();
    node.start();
  }

  @Test
  void fsyncOfATopicCoversItsTransactionsAndTheirOffsets() throws Exception {
    createTopic(ORDERS.topic(), Map.of());
    var before = producer("billing");
    commit(before, "first", 1); // The internal topics exist before anybody wants fsync.

    var fsync =
        new AlterConfigOp(new ConfigEntry("gofka.durability", "fsync"), AlterConfigOp.OpType.SET);
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());
    get(node.admin().incrementalAlterConfigs(Map.of(topic, List.of(fsync))).all());
    commit(before, "second", 2);
    begin(before, "open");

    failPower();

    var offsets =
        get(node.admin().listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata());
    assertEquals(Map.of(ORDERS, new OffsetAndMetadata(2)), offsets);
    commit(producer("billing"), "third", 3);
    assertEquals(List.of("first", "second", "third"), committedUpTo("third"));
  }

  @Test
  void groupOffsetsThatAMirrorHasCopiedOutlastItsPromotion() throws Exception {
    var offsets = Map.of(ORDERS, new OffsetAndMetadata(1));
    try (TestNode source = node(2).start();
        var producer = source.producer(Map.of())) {
      Admin admin = source.admin();
      KafkaClients.createTopic(admin, ORDERS.topic(), 1, Map.of());
      producer.send(new ProducerRecord<>(ORDERS.topic(), "first")).get();
      get(admin.alterConsumerGroupOffsets("billing", offsets).all());
      mirror("create old --source " + source.address());
      Await.until("the offset is copied", () -> offsets.equals(offsetsOf("billing")));
      mirror("promote old --force --yes");
    }

    failPower();

    assertEquals(offsets, offsetsOf("billing"));
    assertEquals(List.of("first"), committedUpTo("first"));
  }

  private void mirror(String line) {
    var calls = new CommandLineCalls();
    int exitCode = calls.run(List.of(("mirror " + line + " -b " + node.address()).split(" ")));
    assertEquals(0, exitCode, calls.err::toString);
  }

  private Map<TopicPartition, OffsetAndMetadata> offsetsOf(String group) throws Exception {

    return get(node.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
  }

  @Test
  void transactionThatItsCoordinatorHasLostIsAborted() throws Exception {
    // The second record takes the first to the disk, as the operating system may at any time.
    createTopic(ORDERS.topic(), Map.of("flush.messages", "2"));
    var before = producer("billing");
    begin(before, "open");
    before.send(new ProducerRecord<>(ORDERS.topic(), "open too")).get();

    failPower();

    commit(producer("shipping"), "later", 1);
    assertEquals(List.of("later"), committedUpTo("later"));
  }

  @Test
  void newInstanceGetsTheNextEpochButANewProducerIdAfterAPowerFailure() throws Exception {
    TransactionDescription first = startInstance();
    TransactionDescription second = startInstance();
    assertEquals(first.producerId(), second.producerId());
    assertEquals(first.producerEpoch() + 1, second.producerEpoch());

    failPower();

    assertNotEquals(second.producerId(), startInstance().producerId());
  }

  @ParameterizedTest
  @CsvSource({"2, true", "1, false"})
  void runningProducerGoesOnAfterAKill(short transactionVersion, boolean getsNewProducerId)
      throws Exception {
    restartOnFixedPort();
    var level = new FeatureUpdate(transactionVersion, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
    get(node.admin().updateFeatures(Map.of("transaction.version", level)).all());
    createTopic(ORDERS.topic(), Map.of());
    try (var running =
        KafkaClients.producer(node.address(), Map.of("transactional.id", "billing"))) {
      running.initTransactions();
      commit(running, "first", 1);
      begin(running, "open");
      long producerId = describe().producerId();

      node.kill();
      node.start();

      running.commitTransaction();
      begin(running, "aborted");
      running.abortTransaction();
      commit(running, "last", 2);
      assertEquals(List.of("first", "open", "last"), committedUpTo("last"));
      assertEquals(getsNewProducerId, describe().producerId() != producerId);
    }
  }

  @Test
  void runningProducerOfGofkasClientGoesOnWithANewProducerIdAfterAKill() throws Exception {
    restartOnFixedPort();
    createTopic(ORDERS.topic(), Map.of());
    var orders = Topic.of(ORDERS.topic(), Codec.string(), Codec.string());
    try (Gofka kafka = Gofka.builder(node.address()).connect()) {
      Hang.await(kafka.transaction("billing", tx -> tx.send(orders.record("k", "first"))));
      long producerId = describe().producerId();

      node.kill();
      node.start();

      Hang.await(kafka.transaction("billing", tx -> tx.send(orders.record("k", "second"))));
      Hang.await(kafka.transaction("billing", tx -> tx.send(orders.record("k", "last"))));
      assertEquals(List.of("first", "second", "last"), committedUpTo("last"));
      assertNotEquals(producerId, describe().producerId());
    }
  }

  /** Running producers find the node again after its next start. */
  private void restartOnFixedPort() {
    node.with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + Ports.free()).restart();
  }

  private TransactionDescription startInstance() throws Exception {
    producer("billing").close();
    return describe();
  }

  private TransactionDescription describe() throws Exception {
    return get(node.admin().describeTransactions(List.of("billing")).description("billing"));
  }

  @Test
  void fsyncOfATopicCoversWhatItsShareGroupHasAccepted() throws Exception {
    String name;
    try (var queue = new ShareQueue(node.address()).create(FSYNC)) {
      name = queue.name;
      queue.send("done");
      ShareQueue.accept(queue.member(ShareQueue.EXPLICIT), 1);
    }

    failPower();

    assertEquals(List.of("new#1"), deliveriesAfterSending(name, "new"));
  }

  @Test
  void shareGroupThatWasResetToALostEndGetsTheNewRecords() throws Exception {
    createTopic("other", FSYNC); // The reset is on disk, and the records are not.
    String name;
    try (var queue = new ShareQueue(node.address()).create(Map.of())) {
      name = queue.name;
      queue.send("lost", "lost");
      get(queue.admin.alterShareGroupOffsets(name, Map.of(queue.partition(), 2L)).all());
    }

    failPower();

    assertEquals(List.of("a#1", "b#1", "c#1"), deliveriesAfterSending(name, "a", "b", "c"));
  }

  private List<String> deliveriesAfterSending(String queue, String... values) throws Exception {
    try (var producer = KafkaClients.producer(node.address(), Map.of("linger.ms", "10000"));
        var member = ShareQueue.subscribe(node.address(), queue, ShareQueue.EXPLICIT)) {
      KafkaClients.send(producer, new TopicPartition(queue, 0), List.of(values));
      return ShareQueue.deliveries(ShareQueue.next(member));
    }
  }

  private void createTopic(String name, Map<String, String> settings) throws Exception {

    KafkaClients.createTopic(node.admin(), name, 1, settings);
  }

  private KafkaProducer<String, String> producer(String transactionalId) {
    Map<String, Object> settings = Map.of("transactional.id", transactionalId);
    var producer = node.producer(settings);

    producer.initTransactions();
    return producer;
  }

  private static void begin(Producer<String, String> producer, String value) throws Exception {
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(ORDERS.topic(), value)).get();
  }

  @SuppressWarnings("removal") // There is no consumer that could give the group's metadata.
  private static void commit(Producer<String, String> producer, String value, long offset)
      throws Exception {
    begin(producer, value);
    producer.sendOffsetsToTransaction(
        Map.of(ORDERS, new OffsetAndMetadata(offset)), new ConsumerGroupMetadata("billing"));
    producer.commitTransaction();
  }

  private List<String> committedUpTo(String last) {
    Map<String, Object> settings = Map.of("isolation.level", "read_committed");
    List<String> values = new ArrayList<>();
    try (var consumer = node.consumer(settings)) {
      consumer.assign(List.of(ORDERS));
      consumer.seek(ORDERS, 0);
      Await.until(
          () -> last + " is read after " + values,
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.contains(last);
          });
    }
    return values;
  }
}
