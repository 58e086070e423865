package io.gofka.mirror.verify;

import io.gofka.common.ApiException;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.verify.Verification.DifferentOffset;
import io.gofka.mirror.verify.Verification.EqualRecords;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.netty.buffer.ByteBufUtil;
import java.util.Iterator;
import java.util.Optional;

/**
 * Compares the batches of one partition byte for byte, except their leader epochs. Keeps one batch
 * of each side. Empty batches, such as fillers, are left out.
 *
 * @param start the first offset that both sides have; it may lie inside a batch
 */
record BatchComparison(TopicPartition partition, long start) {
  /** Each iterator gives the batches that have offsets in the same range, in order. */
  Verification compare(Iterator<RecordBatch> source, Iterator<RecordBatch> here) {
    long records = 0;
    while (true) {
      RecordBatch original = next(source);
      RecordBatch copy = next(here);
      if (original != null && copy != null && isSame(original, copy)) {
        records += count(copy);
      } else if (original == null && copy == null) {
        return new EqualRecords(partition.topic(), records);
      } else if (copy == null || (original != null && first(original) < first(copy))) {
        return new DifferentOffset(partition, first(original), Optional.of(Side.HERE));
      } else if (original == null || first(copy) < first(original)) {
        return new DifferentOffset(partition, first(copy), Optional.of(Side.SOURCE));
      } else {
        return new DifferentOffset(partition, firstDifferent(original, copy), Optional.empty());
      }
    }
  }

  /** Null at the end. */
  private static RecordBatch next(Iterator<RecordBatch> batches) {
    while (batches.hasNext()) {
      RecordBatch batch = batches.next();
      if (batch.recordsCount() > 0) {
        return batch;
      }
    }
    return null;
  }

  private long first(RecordBatch batch) {
    return Math.max(start, batch.baseOffset());
  }

  private static boolean isSame(RecordBatch one, RecordBatch other) {
    int at = RecordBatch.MAGIC_AT;
    return one.baseOffset() == other.baseOffset()
        && one.sizeInBytes() == other.sizeInBytes()
        && ByteBufUtil.equals(
            one.bytes(),
            one.start() + at,
            other.bytes(),
            other.start() + at,
            one.sizeInBytes() - at);
  }

  private long count(RecordBatch batch) {
    return batch.isControl()
        ? 0
        : Math.min(batch.recordsCount(), batch.nextOffset() - first(batch));
  }

  /** The first record with another key, value or time; else the first of the batch. */
  private long firstDifferent(RecordBatch original, RecordBatch copy) {
    try (RecordReader one = new RecordReader(original);
        RecordReader other = new RecordReader(copy)) {
      while (one.next() && other.next()) {
        long offset = Math.min(one.offset(), other.offset());
        if (offset >= start && !one.record().equals(other.record())) {
          return offset;
        }
      }
      return first(copy);
    } catch (ApiException unreadable) {
      return first(copy);
    }
  }
}
