package io.gofka.system.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.system.KafkaClients;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transactions of Kafka's own producer, on one broker. */
class TransactionsIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("transactions"));

  @Test
  void onlyCommittedRecordsAreReadAndASuccessorFencesTheProducer() throws Exception {
    TopicPartition partition;
    try (Admin admin = KafkaClients.admin(FIXTURE.bootstrap())) {
      partition = KafkaClients.createTopic(admin, KafkaClients.fresh("orders"));
    }
    try (var first = producer(partition.topic())) {
      write(first, partition, "committed");
      first.commitTransaction();
      write(first, partition, "aborted");
      first.abortTransaction();
      write(first, partition, "fenced");
      try (var second = producer(partition.topic())) {
        assertThrows(ProducerFencedException.class, first::commitTransaction);
        write(second, partition, "last");
        second.commitTransaction();
      }
    }

    try (var consumer =
        KafkaClients.consumer(FIXTURE.bootstrap(), Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(partition));
      consumer.seekToBeginning(List.of(partition));
      assertEquals(
          List.of("committed", "last"), KafkaClients.valuesOf(KafkaClients.read(consumer, 2)));
    }
  }

  private static Producer<String, String> producer(String transactionalId) {
    var producer =
        KafkaClients.producer(FIXTURE.bootstrap(), Map.of("transactional.id", transactionalId));
    producer.initTransactions();
    return producer;
  }

  private static void write(Producer<String, String> producer, TopicPartition to, String value)
      throws Exception {
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value)).get();
  }
}
