package io.gofka.mirror.copy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Puts the records of a fetch's answer into other batches, with Kafka's classes. Boundaries and
 * compression are random, and only transactions keep their producer. The first batch begins at the
 * fetched offset, or before it. The answer may end inside a stored batch.
 */
public final class ReformedBatches {
  private static final int MAX_RECORDS = 5;

  private record Stored(RecordBatch batch, Record record) {
    @SuppressWarnings("ReferenceEquality") // The very batch, not one with equal bytes.
    boolean fitsTo(Stored first) {
      return batch == first.batch || (!batch.isTransactional() && !first.batch.isTransactional());
    }
  }

  private ReformedBatches() {}

  /** A record or marker, as Kafka's classes read it. The producer is that of its transaction. */
  public record Seen(long offset, long producerId, SimpleRecord content) {}

  public static List<Seen> seen(List<io.gofka.protocol.record.RecordBatch> batches) {
    List<Seen> all = new ArrayList<>();
    for (var batch : batches) {
      ByteBuffer bytes = batch.bytes().nioBuffer(batch.start(), batch.sizeInBytes());
      var read = MemoryRecords.readableRecords(bytes).firstBatch();
      read.ensureValid();
      long producerId = read.isTransactional() ? read.producerId() : -1;
      read.forEach(it -> all.add(new Seen(it.offset(), producerId, new SimpleRecord(it))));
    }
    return all;
  }

  public static ByteBuffer of(ByteBuffer answer, long fetchOffset, Random random) {
    boolean beginsEarlier = random.nextBoolean();
    List<Stored> all = new ArrayList<>();
    for (RecordBatch batch : MemoryRecords.readableRecords(answer.duplicate()).batches()) {
      batch.forEach(record -> all.add(new Stored(batch, record)));
    }
    int earlier = (int) all.stream().filter(it -> it.record.offset() < fetchOffset).count();
    if (earlier == all.size()) {
      return answer;
    }
    int size = all.stream().mapToInt(it -> it.record.sizeInBytes() + 200).sum();
    ByteBuffer out = ByteBuffer.allocate(size);
    int at = beginsEarlier && all.get(earlier).fitsTo(all.get(0)) ? 0 : earlier;
    do {
      int limit = Math.min(all.size(), Math.max(at, earlier) + 1 + random.nextInt(MAX_RECORDS));
      int end = at + 1;
      while (end < limit && all.get(end).fitsTo(all.get(at))) {
        end++;
      }
      out.put(batch(all.subList(at, end), random));
      at = end;
    } while (at < all.size() && (at <= earlier || random.nextInt(4) > 0));
    return out.flip();
  }

  private static ByteBuffer batch(List<Stored> records, Random random) {
    RecordBatch from = records.get(0).batch;
    Record first = records.get(0).record;
    boolean inTransaction = from.isTransactional();
    CompressionType[] codecs = CompressionType.values();
    var codec = from.isControlBatch() ? codecs[0] : codecs[random.nextInt(codecs.length)];
    try (var builder =
        new MemoryRecordsBuilder(
            ByteBuffer.allocate(256),
            RecordBatch.CURRENT_MAGIC_VALUE,
            Compression.of(codec).build(),
            from.timestampType(),
            first.offset(),
            from.maxTimestamp(),
            inTransaction ? from.producerId() : RecordBatch.NO_PRODUCER_ID,
            inTransaction ? from.producerEpoch() : RecordBatch.NO_PRODUCER_EPOCH,
            inTransaction ? first.sequence() : RecordBatch.NO_SEQUENCE,
            inTransaction,
            from.isControlBatch(),
            from.partitionLeaderEpoch(),
            Integer.MAX_VALUE)) {
      records.forEach(it -> builder.append(it.record));
      return builder.build().buffer();
    }
  }
}
