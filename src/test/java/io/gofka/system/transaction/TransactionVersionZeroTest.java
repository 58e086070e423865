package io.gofka.system.transaction;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** In a new cluster, {@code transaction.version=0} only selects the older protocol. */
@InCi
class TransactionVersionZeroTest {
  private static final String FEATURE = "transaction.version";
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @RegisterExtension final TestNode node = TestNode.inMemory();

  @Test
  void kafkasProducerCommitsAndAbortsRecordsAndOffsets() throws Exception {
    Admin admin = node.admin();
    var lowest = new FeatureUpdate((short) 0, UpgradeType.SAFE_DOWNGRADE);
    get(admin.updateFeatures(Map.of(FEATURE, lowest)).all());
    assertFalse(
        get(admin.describeFeatures().featureMetadata()).finalizedFeatures().containsKey(FEATURE));
    get(admin.createTopics(List.of(new NewTopic(ORDERS.topic(), 1, (short) 1))).all());

    try (var consumer =
        node.consumer(
            Map.of(
                "group.id", "billing",
                "isolation.level", "read_committed",
                "enable.auto.commit", "false"))) {
      consumer.assign(List.of(ORDERS));
      consumer.seek(ORDERS, 0);
      var producer = node.producer(Map.of("transactional.id", "shop"));
      producer.initTransactions();
      write(producer, "first", consumer.groupMetadata(), 1);
      producer.commitTransaction();
      write(producer, "aborted", consumer.groupMetadata(), 2);
      producer.abortTransaction();
      assertEquals(1, consumer.committed(Set.of(ORDERS)).get(ORDERS).offset());
      write(producer, "last", consumer.groupMetadata(), 3);
      producer.commitTransaction();
      assertEquals(3, consumer.committed(Set.of(ORDERS)).get(ORDERS).offset());

      List<String> values = new ArrayList<>();
      Await.until(
          "the last record is read",
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return values.contains("last");
          });
      assertEquals(List.of("first", "last"), values);
    }
    var described = get(admin.describeTransactions(List.of("shop")).description("shop"));
    assertEquals(0, described.producerEpoch(), "only the newer protocol raises it at each end");
  }

  private static void write(
      Producer<String, String> producer, String value, ConsumerGroupMetadata group, long offset) {
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(ORDERS.topic(), value));
    producer.flush();
    producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(offset)), group);
  }
}
