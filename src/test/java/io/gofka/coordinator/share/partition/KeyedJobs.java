package io.gofka.coordinator.share.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Records with keys in a {@link MemoryLog}. Kafka's classes write them, and read the answers. */
final class KeyedJobs {
  /** What kind of batch is written. */
  enum Kind {
    PLAIN,
    STAMPED,
    COMMITTED,
    ABORTED,
    /** Names a codec that its bytes don't have. */
    UNREADABLE
  }

  private record Batch(long firstOffset, long endOffset, Kind kind, CompressionType codec) {
    boolean isTransactional() {
      return kind == Kind.COMMITTED || kind == Kind.ABORTED;
    }

    long producerId() {
      return firstOffset + 1;
    }
  }

  /**
   * @param key null for none
   */
  private record Job(String key, Batch batch) {}

  private static final long STAMP_MS = 77;

  private final MemoryLog log;
  private final List<Batch> batches = new ArrayList<>();
  private final NavigableMap<Long, Job> written = new TreeMap<>();
  private final NavigableMap<Long, Job> stored = new TreeMap<>();
  private long writtenBytes;

  KeyedJobs(MemoryLog log) {
    this.log = log;
  }

  /** One batch with a record for each character; {@code -} is a record without a key. */
  void append(String keys) {
    append(keys, Kind.PLAIN);
  }

  void append(String keys, Kind kind) {
    append(
        keys.chars().mapToObj(key -> key == '-' ? null : Character.toString(key)).toList(),
        kind,
        CompressionType.NONE);
  }

  void append(List<String> keys, Kind kind, CompressionType codec) {
    var batch = new Batch(log.endOffset, log.endOffset + keys.size(), kind, codec);
    batches.add(batch);
    for (int i = 0; i < keys.size(); i++) {
      written.put(batch.firstOffset + i, new Job(keys.get(i), batch));
    }
    stored.putAll(written.tailMap(batch.firstOffset));
    if (kind == Kind.ABORTED) {
      log.aborted.add(new AbortedTransaction(batch.producerId(), batch.firstOffset));
    }
    RecordBatch encoded = encode(batch);
    writtenBytes += encoded.sizeInBytes();
    log.append(encoded);
    if (batch.isTransactional()) {
      log.appendMarker(batch.producerId());
    }
  }

  /** Removes records from all readable batches but the last. */
  void compact(LongPredicate removes) {
    for (Batch batch : batches.subList(0, Math.max(0, batches.size() - 1))) {
      var records = stored.subMap(batch.firstOffset, batch.endOffset).keySet();
      if (batch.kind != Kind.UNREADABLE && records.removeIf(removes::test)) {
        log.replace(batch.firstOffset, records.isEmpty() ? List.of() : List.of(encode(batch)));
      }
    }
  }

  void deleteBelow(long offset) {
    log.startOffset = Math.max(log.startOffset, offset);
  }

  private RecordBatch encode(Batch batch) {
    boolean isStamped = batch.kind == Kind.STAMPED;
    var builder =
        MemoryRecords.builder(
            ByteBuffer.allocate(1_024),
            RecordBatch.MAGIC,
            Compression.of(batch.kind == Kind.UNREADABLE ? CompressionType.NONE : batch.codec)
                .build(),
            isStamped ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
            batch.firstOffset,
            isStamped ? STAMP_MS : RecordBatch.NO_TIMESTAMP,
            batch.producerId(),
            (short) 0,
            0,
            batch.isTransactional(),
            0);
    stored
        .subMap(batch.firstOffset, batch.endOffset)
        .keySet()
        .forEach(offset -> builder.appendWithOffset(offset, recordAt(offset)));
    builder.overrideLastOffset(batch.endOffset - 1);
    ByteBuf bytes = Unpooled.copiedBuffer(builder.build().buffer());
    if (batch.kind == Kind.UNREADABLE) {
      bytes.setShort(RecordBatch.ATTRIBUTES_AT, CompressionType.GZIP.id);
      bytes.setInt(RecordBatch.CRC_AT, (int) new RecordBatch(bytes, 0).computedCrc());
    }
    return new RecordBatch(bytes, 0);
  }

  /** The timestamps don't ascend. */
  private SimpleRecord recordAt(long offset) {
    Job job = written.get(offset);
    return new SimpleRecord(
        job.batch.kind == Kind.STAMPED ? STAMP_MS : 1_000 + offset * 37 % 101,
        job.key == null ? null : job.key.getBytes(UTF_8),
        (offset + "v".repeat(MemoryLog.VALUE_BYTES)).getBytes(UTF_8),
        new Header[] {new RecordHeader("job", ("" + offset).getBytes(UTF_8))});
  }

  long writtenBytes() {
    return writtenBytes;
  }

  /** The offsets below this offset that have had its key. */
  List<Long> earlierWithKeyOf(long offset) {
    String key = written.get(offset).key;
    return written.headMap(offset).entrySet().stream()
        .filter(job -> key != null && key.equals(job.getValue().key))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Whether the log has a record there for a group with {@code read_committed}. */
  boolean isDeliverable(long offset) {
    return offset >= log.startOffset && stored.containsKey(offset) && !isAborted(offset);
  }

  private boolean isAborted(long offset) {
    return written.get(offset).batch.kind == Kind.ABORTED;
  }

  /**
   * The batches of an answer are valid, ascend, and have each acquired record as it was written.
   */
  void checkRecords(AcquireRecords.Result result) {
    ByteBuffer bytes = ByteBuffer.wrap(ByteBufUtil.getBytes((ByteBuf) result.records().part()));
    Map<Long, SimpleRecord> sent = new HashMap<>();
    long nextOffset = 0;
    for (var batch : MemoryRecords.readableRecords(bytes).batches()) {
      batch.ensureValid();
      assertTrue(batch.baseOffset() >= nextOffset, "the batches ascend");
      nextOffset = batch.nextOffset();
      Batch original = written.get(batch.baseOffset()).batch;
      assertEquals(original.isTransactional(), batch.isTransactional());
      assertEquals(original.producerId(), batch.producerId());
      if (original.kind == Kind.UNREADABLE) {
        written
            .subMap(original.firstOffset, original.endOffset)
            .keySet()
            .forEach(offset -> sent.put(offset, recordAt(offset)));
      } else {
        batch.forEach(record -> sent.put(record.offset(), new SimpleRecord(record)));
      }
    }
    long nextAcquired = 0;
    for (AcquireRecords.Range range : result.acquired()) {
      assertTrue(range.firstOffset() >= nextAcquired, "the acquired ranges ascend");
      nextAcquired = range.lastOffset() + 1;
      for (long offset = range.firstOffset(); offset < nextAcquired; offset++) {
        assertNotNull(sent.get(offset), offset + " is acquired without its record");
        assertEquals(recordAt(offset), sent.get(offset));
        assertTrue(!isAborted(offset), offset + " is aborted");
      }
    }
  }
}
