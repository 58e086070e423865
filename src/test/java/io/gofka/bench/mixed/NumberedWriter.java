package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.Numbered.PARTITIONS;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Writes {@link Numbered} records at a fixed rate, and lets a reader poll between its batches. */
final class NumberedWriter implements AutoCloseable {
  static final int RECORDS_PER_TURN = 1_000;

  private static final int BATCH_RECORDS = 20;
  private static final int TRANSACTION_RECORDS = 500;

  private final Producer<String, String> producer;
  private final boolean isTransactional;
  private final Written written;
  private final long batchIntervalNanos;
  private long batches;

  private NumberedWriter(
      Producer<String, String> producer, boolean isTransactional, Written written, int rate) {
    this.producer = producer;
    this.isTransactional = isTransactional;
    this.written = written;
    this.batchIntervalNanos = Duration.ofSeconds(BATCH_RECORDS).toNanos() / rate;
  }

  /**
   * @param rate in records per second
   */
  static NumberedWriter idempotent(Clients clients, Written written, int rate) {
    return new NumberedWriter(clients.producer(Map.of()), false, written, rate);
  }

  /** An aborted transaction precedes each committed transaction. */
  static NumberedWriter transactional(Clients clients, String id, Written written, int rate) {
    var producer = clients.producer(Map.of("transactional.id", id));
    producer.initTransactions();
    return new NumberedWriter(producer, true, written, rate);
  }

  Producer<String, String> producer() {
    return producer;
  }

  /** Returns when the turn's records are acknowledged. */
  void writeTurn(Reader reader) throws ExecutionException, InterruptedException {
    if (!isTransactional) {
      write(RECORDS_PER_TURN, reader);
      return;
    }
    for (int records = 0; records < RECORDS_PER_TURN; records += TRANSACTION_RECORDS) {
      writeAbortedTransaction();
      producer.beginTransaction();
      write(TRANSACTION_RECORDS, reader);
      producer.commitTransaction();
      written.makeReadable();
    }
  }

  private void write(int records, Reader reader) throws ExecutionException, InterruptedException {
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    while (sent.size() < records) {
      long nextBatchNanos = System.nanoTime() + batchIntervalNanos;
      int partition = (int) (batches++ % PARTITIONS);
      for (int i = 0; i < BATCH_RECORDS; i++) {
        sent.add(producer.send(written.next(partition).toRecord()));
      }
      if (!isTransactional) {
        written.makeReadable();
      }
      for (long left; (left = nextBatchNanos - System.nanoTime()) > 0; ) {
        reader.poll(Duration.ofNanos(left).plusMillis(1));
      }
    }
    for (Future<RecordMetadata> each : sent) {
      RecordMetadata stored = each.get();
      written.onAcknowledged(stored.partition(), stored.offset());
    }
  }

  private void writeAbortedTransaction() throws ExecutionException, InterruptedException {
    producer.beginTransaction();
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      sent.add(producer.send(new ProducerRecord<>(written.topic(), partition, "aborted", "")));
    }
    for (Future<RecordMetadata> each : sent) {
      each.get();
    }
    producer.abortTransaction();
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
  }
}
