package io.gofka.protocol.record;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Removes records from batches, for compaction. The remaining records keep their offsets,
 * timestamps and headers; the batch keeps its range of offsets and sequence numbers, its producer,
 * leader epoch, flags and codec.
 *
 * <p>One thread. Keeps buffers of the size of the largest batch so far; has to be released.
 */
public final class BatchThinning {
  private final ByteBuf kept;
  private final ByteBuf shifted;
  private int keptCount;
  private boolean hasKeptTombstone;
  private long maxTimestampDelta;

  /** The result for a batch. */
  public enum Outcome {
    /** Copied byte for byte. */
    UNCHANGED,
    /** Copied as well, because not all of its records can be read. */
    UNREADABLE,
    /** Written with fewer records. */
    REWRITTEN,
    /** No record is left, so nothing was written. */
    EMPTY
  }

  /** Takes ownership of two buffers to work with. */
  public BatchThinning(ByteBuf first, ByteBuf second) {
    this.kept = first;
    this.shifted = second;
  }

  /** When a batch gets a delete horizon; one that it has stays, unless it is renewed. */
  public enum Horizon {
    NEVER,
    /** When one of the records that are kept is a tombstone. */
    WITH_TOMBSTONES,
    /** The same, also in the place of one that the batch has. */
    RENEWED,
    ALWAYS
  }

  /**
   * Appends the rest of a batch to {@code out}. A batch that consumers can't read completely
   * ({@link RawRecords#areReadable}) stays as it is, because it is unknown which of its records are
   * still needed.
   *
   * @param keeps called once for each record, in order
   * @param horizonMs the delete horizon that it gets, wall clock
   */
  public Outcome thin(
      RecordBatch batch,
      Predicate<RawRecords> keeps,
      Horizon horizon,
      long horizonMs,
      ByteBuf out) {
    if (!select(batch, keeps)) {
      copy(batch, out);
      return Outcome.UNREADABLE;
    }
    if (keptCount == 0) {
      return Outcome.EMPTY;
    }
    boolean setsHorizon =
        switch (horizon) {
          case NEVER -> false;
          case WITH_TOMBSTONES -> hasKeptTombstone && !batch.hasDeleteHorizon();
          case RENEWED -> hasKeptTombstone;
          case ALWAYS -> !batch.hasDeleteHorizon();
        };
    if (keptCount == batch.recordsCount() && !setsHorizon) {
      return copy(batch, out);
    }
    OptionalLong newBaseMs = setsHorizon ? OptionalLong.of(horizonMs) : OptionalLong.empty();
    write(batch, newBaseMs, out);
    return Outcome.REWRITTEN;
  }

  /**
   * Appends the rest of a batch to {@code out}, without records if none is left. A marker stays.
   *
   * @return whether a record was removed
   */
  public boolean thinInPlace(RecordBatch batch, Predicate<RawRecords> keeps, ByteBuf out) {
    Outcome outcome =
        batch.isControl() || batch.recordsCount() == 0
            ? copy(batch, out)
            : thin(batch, keeps, Horizon.NEVER, 0, out);
    if (outcome == Outcome.EMPTY) {
      writeEmpty(batch, out);
    }
    return outcome == Outcome.EMPTY || outcome == Outcome.REWRITTEN;
  }

  /**
   * Appends the end of a batch to {@code out}, as a batch that begins at {@code offset}. Each
   * record keeps its sequence number.
   *
   * @throws ApiException INVALID_RECORD when the batch can't be read completely
   */
  public void cutBefore(RecordBatch batch, long offset, ByteBuf out) {
    selectOrFail(batch, record -> record.offset() >= offset);
    int start = out.writerIndex();
    if (keptCount == 0) {
      writeEmpty(batch, out);
    } else {
      shifted.clear();
      try (var records = new RawRecords(RecordBytes.of(kept), keptCount, batch.baseOffset())) {
        while (records.next()) {
          records.copyForBaseOffset(shifted, offset);
        }
      }
      kept.clear().writeBytes(shifted);
      write(batch, OptionalLong.empty(), out);
    }
    out.setLong(start + RecordBatch.BASE_OFFSET_AT, offset);
    out.setInt(start + RecordBatch.LAST_OFFSET_DELTA_AT, (int) (batch.lastOffset() - offset));
    out.setInt(start + RecordBatch.BASE_SEQUENCE_AT, batch.sequenceAt(offset));
    new RecordBatch(out, start).updateCrc();
  }

  /**
   * Appends the beginning of a batch to {@code out}, as a batch that ends before {@code offset}.
   *
   * @throws ApiException INVALID_RECORD when the batch can't be read completely
   */
  public void cutFrom(RecordBatch batch, long offset, ByteBuf out) {
    selectOrFail(batch, record -> record.offset() < offset);
    int start = out.writerIndex();
    write(batch, OptionalLong.empty(), out);
    out.setInt(start + RecordBatch.LAST_OFFSET_DELTA_AT, (int) (offset - 1 - batch.baseOffset()));
    new RecordBatch(out, start).updateCrc();
  }

  private void selectOrFail(RecordBatch batch, Predicate<RawRecords> keeps) {
    if (!select(batch, keeps)) {
      throw new ApiException(
          ErrorCode.INVALID_RECORD,
          "The records of the batch at offset " + batch.baseOffset() + " can't be read.");
    }
  }

  /** Collects the remaining records; false when the batch can't be read completely. */
  private boolean select(RecordBatch batch, Predicate<RawRecords> keeps) {
    kept.clear();
    keptCount = 0;
    hasKeptTombstone = false;
    maxTimestampDelta = Long.MIN_VALUE;
    try (RawRecords records = new RawRecords(batch)) {
      while (records.next()) {
        if (!records.isInOrder(batch)) {
          return false;
        }
        if (keeps.test(records)) {
          records.copyTo(kept);
          keptCount++;
          maxTimestampDelta = Math.max(maxTimestampDelta, records.timestampDelta());
          hasKeptTombstone |= !records.hasValue();
        }
      }
      return true;
    } catch (ApiException unreadable) {
      return false;
    }
  }

  private static Outcome copy(RecordBatch batch, ByteBuf out) {
    out.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
    return Outcome.UNCHANGED;
  }

  /** Appends the batch without records: its header still has the state of the producer. */
  public static void writeEmpty(RecordBatch batch, ByteBuf out) {
    int start = out.writerIndex();
    out.writeBytes(batch.bytes(), batch.start(), RecordBatch.HEADER_BYTES);
    short attributes =
        (short) (batch.attributes() & ~(RecordBatch.CODEC_MASK | RecordBatch.DELETE_HORIZON_BIT));
    out.setShort(start + RecordBatch.ATTRIBUTES_AT, attributes | Codec.NONE.id());
    out.setLong(start + RecordBatch.BASE_TIMESTAMP_AT, batch.maxTimestamp());
    finish(out, start, 0);
  }

  public void release() {
    kept.release();
    shifted.release();
  }

  private void write(RecordBatch batch, OptionalLong newBaseMs, ByteBuf out) {
    int start = out.writerIndex();
    out.writeBytes(batch.bytes(), batch.start(), RecordBatch.HEADER_BYTES);
    if (batch.timestampType() == TimestampType.CREATE_TIME) {
      long maxTimestampMs = batch.baseTimestamp() + maxTimestampDelta;
      out.setLong(start + RecordBatch.MAX_TIMESTAMP_AT, maxTimestampMs);
    }
    ByteBuf records = kept;
    if (newBaseMs.isPresent()) {
      out.setShort(
          start + RecordBatch.ATTRIBUTES_AT, batch.attributes() | RecordBatch.DELETE_HORIZON_BIT);
      out.setLong(start + RecordBatch.BASE_TIMESTAMP_AT, newBaseMs.getAsLong());
      shift(batch.baseTimestamp() - newBaseMs.getAsLong());
      records = shifted;
    }
    Codec codec = batch.codec().orElseThrow();
    try (OutputStream deflating = Compression.of(codec).deflating(new ByteBufOutputStream(out))) {
      records.readBytes(deflating, records.readableBytes());
    } catch (IOException impossible) { // Writing to memory doesn't fail.
      throw new UncheckedIOException(impossible);
    }
    finish(out, start, keptCount);
  }

  /** Adjusts the timestamp deltas of the remaining records to another base timestamp. */
  private void shift(long byMs) {
    shifted.clear();
    try (RawRecords records = new RawRecords(RecordBytes.of(kept), keptCount, 0)) {
      while (records.next()) {
        records.copyTo(shifted, records.timestampDelta() + byMs);
      }
    }
  }

  private static void finish(ByteBuf out, int start, int count) {
    int size = out.writerIndex() - start;
    out.setInt(start + RecordBatch.LENGTH_AT, size - RecordBatch.LOG_OVERHEAD_BYTES);
    out.setInt(start + RecordBatch.RECORDS_COUNT_AT, count);
    new RecordBatch(out, start).updateCrc();
  }
}
