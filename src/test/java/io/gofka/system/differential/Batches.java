package io.gofka.system.differential;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.Crc32C;

/** Draws the records of a Produce request: valid batches, and batches with one defect. */
final class Batches {
  /** Timestamps lie shortly after this time, far from the present. */
  static final long BASE_TIMESTAMP_MS = 1_000_000;

  // Positions in a batch's header.
  private static final int LENGTH = 8;
  private static final int LEADER_EPOCH = 12;
  private static final int MAGIC = 16;
  private static final int CRC = 17;
  private static final int ATTRIBUTES = 21;
  private static final int LAST_OFFSET_DELTA = 23;
  private static final int MAX_TIMESTAMP = 35;
  private static final int RECORD_COUNT = 57;

  private static final int LOG_APPEND_TIME_FLAG = 0x08;
  private static final int CONTROL_FLAG = 0x20;

  private final Draw draw;

  Batches(Draw draw) {
    this.draw = draw;
  }

  MemoryRecords plain() {
    return MemoryRecords.withRecords(compression(), records(draw.between(1, 4)));
  }

  MemoryRecords idempotent(long producerId, int epoch, int sequence, int count) {
    return MemoryRecords.withIdempotentRecords(
        compression(), producerId, (short) epoch, sequence, records(count));
  }

  MemoryRecords defective() {
    ByteBuffer batch = ByteBuffer.wrap(Utils.toArray(plain().buffer()));
    int size = batch.limit();
    List<Supplier<ByteBuffer>> defects =
        List.of(
            () -> batch.limit(draw.oneOf(0, 5, 30, size - 1)),
            () -> ByteBuffer.allocate(2 * size).put(batch.array()).put(batch.array()).flip(),
            () -> batch.putLong(0, 7),
            () -> batch.putInt(LENGTH, draw.oneOf(-1, 3, size)),
            () -> batch.putInt(LEADER_EPOCH, 7),
            () -> batch.put(MAGIC, (byte) 3),
            () -> batch.putInt(CRC, 7),
            () ->
                withCrc(
                    batch.putShort(
                        ATTRIBUTES,
                        (short)
                            (batch.getShort(ATTRIBUTES)
                                | draw.oneOf(LOG_APPEND_TIME_FLAG, CONTROL_FLAG)))),
            () -> withCrc(batch.putInt(LAST_OFFSET_DELTA, draw.oneOf(-1, 9))),
            () -> withCrc(batch.putLong(MAX_TIMESTAMP, draw.oneOf(-1L, 2 * BASE_TIMESTAMP_MS))),
            () -> withCrc(batch.putInt(RECORD_COUNT, draw.oneOf(-1, 0, 9))),
            () -> withCrc(batch.putInt(RECORD_COUNT, 2).putInt(LAST_OFFSET_DELTA, 1)),
            () ->
                MemoryRecords.withRecords(
                        RecordBatch.MAGIC_VALUE_V1,
                        Compression.NONE,
                        new SimpleRecord(1, new byte[50]))
                    .buffer());
    return MemoryRecords.readableRecords(draw.from(defects).get());
  }

  private static ByteBuffer withCrc(ByteBuffer batch) {
    return batch.putInt(CRC, (int) Crc32C.compute(batch, ATTRIBUTES, batch.limit() - ATTRIBUTES));
  }

  private Compression compression() {
    return draw.oneIn(2)
        ? Compression.NONE
        : Compression.of(draw.oneOf(CompressionType.values())).build();
  }

  private SimpleRecord[] records(int count) {
    return draw.times(count, this::record).toArray(SimpleRecord[]::new);
  }

  private SimpleRecord record() {
    long timestampMs =
        draw.oneIn(30)
            ? draw.oneOf(0L, RecordBatch.NO_TIMESTAMP, Long.MAX_VALUE)
            : BASE_TIMESTAMP_MS + draw.between(0, 20);
    Header[] headers =
        draw.times(draw.mostly(0, 1, 2), () -> new RecordHeader(draw.oneOf("h", ""), bytes()))
            .toArray(Header[]::new);
    return new SimpleRecord(timestampMs, bytes(), bytes(), headers);
  }

  private byte[] bytes() {
    return draw.mostly(Utils.utf8("v" + draw.between(0, 9)), null, new byte[0]);
  }
}
