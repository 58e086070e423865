package io.gofka.system.transaction;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.junit.jupiter.api.Test;

/** Two instances of a producer run after {@code __transaction_state} has lost its end. */
@InLongRuns
class LostEpochsIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition INVOICES = new TopicPartition("invoices", 0);

  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("lost-epochs")
          .with("gofka.durability", "os")
          .with("transaction.state.log.num.partitions", "1");

  @Test
  void newInstanceCommitsNoRecordOfTheOldInstanceEvenAfterACleanRestart() throws Exception {
    try (Broker broker = Broker.create(SETTINGS)) {
      broker.start();
      try (var admin = KafkaClients.admin(broker.bootstrap());
          var old = instance(broker);
          var successor = instance(broker)) {
        KafkaClients.createTopic(admin, ORDERS.topic());
        KafkaClients.createTopic(admin, INVOICES.topic());
        old.initTransactions();
        Path segment =
            broker.dataDir().resolve("logs/__transaction_state-0/00000000000000000000.log");
        long keptBytes = Files.size(segment);
        old.beginTransaction();
        KafkaClients.send(old, ORDERS, List.of("first"));
        old.commitTransaction();
        assertEquals(List.of("first"), committedUpTo(broker, ORDERS, "first"));

        broker.kill();
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
          file.truncate(keptBytes);
        }
        broker.start();
        var loaded = get(admin.describeTransactions(List.of("billing")).description("billing"));
        assertEquals(0, loaded.producerEpoch(), "the old instance has epoch 1");
        broker.stop();
        broker.start();

        successor.initTransactions();
        successor.beginTransaction();
        KafkaClients.send(successor, ORDERS, List.of("second"));
        old.beginTransaction();
        Future<?> stray = old.send(new ProducerRecord<>(INVOICES.topic(), "never committed"));
        old.flush();
        successor.commitTransaction();

        KafkaClients.send(broker.bootstrap(), INVOICES, List.of("end"));
        assertEquals(List.of("end"), committedUpTo(broker, INVOICES, "end"));
        assertEquals(List.of("first", "second"), committedUpTo(broker, ORDERS, "second"));
        var refusal =
            assertThrows(
                ExecutionException.class, () -> stray.get(Hang.LIMIT_MS, TimeUnit.MILLISECONDS));
        assertInstanceOf(InvalidProducerEpochException.class, refusal.getCause());
      }
    }
  }

  private static Producer<String, String> instance(Broker broker) {
    return KafkaClients.producer(broker.bootstrap(), Map.of("transactional.id", "billing"));
  }

  private static List<String> committedUpTo(Broker broker, TopicPartition partition, String last) {
    List<String> values = new ArrayList<>();
    try (var consumer =
        KafkaClients.consumer(broker.bootstrap(), Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(partition));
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
