package io.gofka.mirror.verify;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.Sender;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.verify.Recovery.Stopped;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Appends recovered records in transactions, so that only the latest run can write. All methods
 * block.
 *
 * <p>A transaction has a few megabytes, which are read before it begins. So neither the number of
 * records nor a slow source lets it time out.
 */
final class RecoveryWriter {
  /** The same for all mirrors, because two mirrors can name the same topic. */
  private static final String TRANSACTIONAL_ID = "gofka-recover";

  private static final int MAX_TRANSACTION_RECORDS = 2_000;
  private static final long MAX_TRANSACTION_BYTES = 4 << 20;

  private final Gofka client;
  private final ClusterSide here;

  RecoveryWriter(Gofka client, ClusterSide here) {
    this.client = client;
    this.here = here;
  }

  /** Ends the open transaction of an earlier run, which can't write from now on. */
  void fenceEarlierRuns() {
    try {
      inTransaction(nothing -> Uni.createFrom().voidItem());
    } catch (GofkaException.AccessDenied denied) {
      if (denied.code().filter("TRANSACTIONAL_ID_AUTHORIZATION_FAILED"::equals).isEmpty()) {
        throw denied;
      }
      throw new Stopped(
          "The records are appended in transactions. Give your user Write on the transactional id %s."
              .formatted(TRANSACTIONAL_ID));
    }
  }

  /** Returns the number of records. */
  long append(Iterator<StoredRecord> records) {
    long count = 0;
    while (records.hasNext()) {
      List<NewRecord> some = take(records);
      inTransaction(transaction -> send(transaction, some));
      count += some.size();
    }
    return count;
  }

  /**
   * The same for a compacted partition. Commits no record behind another producer's record, whose
   * value it might replace.
   *
   * @param end up to which the partition was compared
   */
  long appendAt(TopicPartition partition, long end, Iterator<StoredRecord> records) {
    long count = 0;
    long nextOffset = end;
    while (records.hasNext()) {
      List<NewRecord> some = take(records);
      if (here.end(partition, false) > nextOffset) {
        throw overtaken(partition); // Consumers of uncommitted records would see an aborted value.
      }
      long lastOffset = nextOffset + some.size() - 1;
      inTransaction(
          transaction ->
              send(transaction, some)
                  .invoke(
                      last -> {
                        if (last.offset() != lastOffset) {
                          throw overtaken(partition);
                        }
                      }));
      count += some.size();
      nextOffset = lastOffset + 2; // After the commit's marker.
    }
    return count;
  }

  private static Stopped overtaken(TopicPartition partition) {
    return new Stopped(
        "%s is compacted, and has new records. Stop its producers, and run the command again."
            .formatted(partition));
  }

  private static Uni<SentRecord> send(Sender transaction, List<NewRecord> records) {
    return transaction.sendAll(Multi.createFrom().iterable(records)).collect().last();
  }

  private <T> void inTransaction(Function<Sender, Uni<T>> work) {
    try {
      client.transaction(TRANSACTIONAL_ID, work).await().indefinitely();
    } catch (GofkaException.Fenced fenced) {
      throw new Stopped(
          "A later run of this command has stopped this run, or a transaction has timed out. When no other run is at work, run the command again.");
    }
  }

  private static List<NewRecord> take(Iterator<StoredRecord> records) {
    List<NewRecord> some = new ArrayList<>();
    long bytes = 0;
    while (some.size() < MAX_TRANSACTION_RECORDS
        && bytes < MAX_TRANSACTION_BYTES
        && records.hasNext()) {
      StoredRecord record = records.next();
      some.add(copyOf(record));
      bytes += sizeOf(record.key()) + sizeOf(record.value());
      bytes += record.headers().stream().map(Header::value).mapToLong(RecoveryWriter::sizeOf).sum();
    }
    return some;
  }

  private static NewRecord copyOf(StoredRecord record) {
    NewRecord copy =
        Topic.of(record.topic(), Codec.bytes(), Codec.bytes())
            .record(record.key(), record.value())
            .headers(record.headers())
            .headers(List.of(Origin.of(record).header()))
            .partition(record.partition());
    return record.timestampMs() < 0
        ? copy
        : copy.timestamp(Instant.ofEpochMilli(record.timestampMs()));
  }

  private static long sizeOf(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
