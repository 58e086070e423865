package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of the records to deliver in a range of offsets. An offset of the range that isn't
 * listed has no such record.
 *
 * <p>A key is a negative hash, or one of the constants. Two keys with the same hash are ordered as
 * if they were one key, which keeps the order of both.
 */
final class RecordKeys {
  static final long NO_KEY = 0;

  /** The record's batch can't be decoded here. A member may still be able to read it. */
  static final long UNREADABLE = 1;

  /** The record is unfinished, but the log no longer has it. */
  static final long DELETED = 2;

  /** Bounds the memory, and the time that the event loop needs for the result. */
  private static final int MAX_RECORDS = 10_000;

  /** The parameters of the hash function FNV-1a. */
  private static final long HASH_BASIS = 0xcbf29ce484222325L;

  private static final long HASH_PRIME = 0x100000001b3L;

  private final long firstOffset;
  private long[] offsets = new long[Long.SIZE];
  private long[] keys = new long[Long.SIZE];
  private int count;
  private long endOffset;

  /**
   * May inflate records, so it belongs on a worker thread.
   *
   * @param batches what the log has returned for a read at {@code firstOffset}
   */
  RecordKeys(long firstOffset, ByteBuf read, List<LogBatch> batches) {
    this.firstOffset = firstOffset;
    for (LogBatch batch : batches) {
      if (batch.deliverable()) {
        addKeys(new RecordBatch(read, batch.position()));
      }
      if (count == MAX_RECORDS) {
        endOffset = offsets[count - 1] + 1;
        break;
      }
      endOffset = batch.endOffset();
    }
  }

  int count() {
    return count;
  }

  /** Ascending with the index. */
  long offset(int index) {
    return offsets[index];
  }

  long key(int index) {
    return keys[index];
  }

  /** The first offset after the range. */
  long endOffset() {
    return endOffset;
  }

  private void addKeys(RecordBatch batch) {
    int before = count;
    if (!decode(batch)) {
      count = before;
      long offset = Math.max(firstOffset, batch.baseOffset());
      while (offset < batch.nextOffset() && count < MAX_RECORDS) {
        add(offset++, UNREADABLE);
      }
    }
  }

  /** False unless each record can be read, and has an offset of its own in the batch. */
  private boolean decode(RecordBatch batch) {
    try (RawRecords records = new RawRecords(batch)) {
      long nextOffset = batch.baseOffset();
      while (records.next()) {
        if (records.offset() < nextOffset || records.offset() >= batch.nextOffset()) {
          return false;
        }
        nextOffset = records.offset() + 1;
        if (records.offset() >= firstOffset && count < MAX_RECORDS) {
          add(records.offset(), records.hasKey() ? hashOfKey(records) : NO_KEY);
        }
      }
      return true;
    } catch (ApiException unreadable) {
      return false;
    }
  }

  private static long hashOfKey(RawRecords record) {
    long hash = HASH_BASIS;
    byte[] bytes = record.bytes();
    for (int i = 0; i < record.keyLength(); i++) {
      hash = (hash ^ (bytes[record.keyAt() + i] & 0xff)) * HASH_PRIME;
    }
    return hash | Long.MIN_VALUE;
  }

  private void add(long offset, long key) {
    if (count == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * count);
      keys = Arrays.copyOf(keys, 2 * count);
    }
    offsets[count] = offset;
    keys[count++] = key;
  }
}
