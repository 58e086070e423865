package io.gofka.system.transaction;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Consumes, transforms and produces in a thread of its own, with kafka-clients. Each record goes to
 * every output topic, in one transaction with its offset. Some transactions are aborted on purpose.
 * After a failure it goes on with new clients, as an application does that is started again.
 */
final class TransactionalCopier implements AutoCloseable {
  static final String GROUP = "copiers";

  private static final int ABORT_EVERY = 4;
  private static final Duration POLL = Duration.ofMillis(100);

  private final String bootstrap;
  private final String transactionalId;
  private final String input;
  private final List<String> outputs;
  private final Thread thread;
  private final AtomicInteger commits = new AtomicInteger();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private volatile boolean stopping;
  private int transactions;

  TransactionalCopier(
      String bootstrap, String transactionalId, String input, List<String> outputs) {
    this.bootstrap = bootstrap;
    this.transactionalId = transactionalId;
    this.input = input;
    this.outputs = outputs;
    this.thread = new Thread(this::run, transactionalId);
    thread.start();
  }

  static String transformed(String value) {
    return "copy of " + value;
  }

  String transactionalId() {
    return transactionalId;
  }

  int commits() {
    return commits.get();
  }

  /** What the clients have thrown. */
  List<Throwable> failures() {
    return failures;
  }

  private void run() {
    while (!stopping) {
      Producer<String, String> producer = producer();
      Consumer<String, String> consumer = consumer();
      try {
        producer.initTransactions();
        consumer.subscribe(List.of(input));
        while (!stopping) {
          copy(consumer, producer);
        }
      } catch (RuntimeException e) {
        failures.add(e);
      } finally {
        Thread.interrupted(); // Clients can't be closed by a thread that is interrupted.
        producer.close(Duration.ZERO);
        consumer.close(CloseOptions.timeout(Duration.ZERO));
      }
    }
  }

  private void copy(Consumer<String, String> consumer, Producer<String, String> producer) {
    ConsumerRecords<String, String> records = consumer.poll(POLL);
    if (records.isEmpty()) {
      return;
    }
    producer.beginTransaction();
    for (var record : records) {
      for (String output : outputs) {
        producer.send(new ProducerRecord<>(output, record.key(), transformed(record.value())));
      }
    }
    producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
    if (++transactions % ABORT_EVERY == 0) {
      producer.flush(); // An abort drops what has not been sent yet.
      producer.abortTransaction();
      records.partitions().forEach(p -> consumer.seek(p, records.records(p).get(0).offset()));
    } else {
      producer.commitTransaction();
      commits.incrementAndGet();
    }
  }

  private Producer<String, String> producer() {
    return KafkaClients.producer(bootstrap, Map.of("transactional.id", transactionalId));
  }

  private Consumer<String, String> consumer() {
    return KafkaClients.consumer(
        bootstrap,
        Map.of(
            "group.id",
            GROUP,
            "group.instance.id",
            transactionalId,
            "isolation.level",
            "read_committed",
            "max.poll.records",
            "20"));
  }

  /** Lets the current transaction end, and stops. */
  void finish() throws InterruptedException {
    stopping = true;
    thread.join(LIMIT.toMillis());
    if (thread.isAlive()) {
      throw new AssertionError(transactionalId + " hangs at " + List.of(thread.getStackTrace()));
    }
  }

  @Override
  public void close() {
    stopping = true;
    thread.interrupt();
  }
}
