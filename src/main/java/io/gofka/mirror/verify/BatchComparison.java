package io.gofka.mirror.verify;

import io.gofka.common.ApiException;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.RecordCursor;
import io.gofka.mirror.verify.Verification.DifferentOffset;
import io.gofka.mirror.verify.Verification.EqualRecords;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBufUtil;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the records of one partition, and keeps one batch of each side. Batches with the same
 * bytes aren't decompressed. From the first other batch on, the records are compared one by one,
 * because a source may form its batches anew for each fetch.
 *
 * @param start the first offset that both sides have; it may lie inside a batch
 * @param end the offset up to which both sides have records; it may lie inside a batch
 */
record BatchComparison(TopicPartition partition, long start, long end) {
  /** Each iterator gives the batches that have offsets in the same range, in order. */
  Verification compare(Iterator<RecordBatch> source, Iterator<RecordBatch> here) {
    long records = 0;
    long from = start;
    RecordBatch original = next(source);
    RecordBatch copy = next(here);
    while (original != null && copy != null && isSame(original, copy)) {
      records += count(copy, from);
      from = copy.nextOffset();
      original = next(source);
      copy = next(here);
    }
    try (var originals = new RecordCursor(withFirst(original, source), from, end);
        var copies = new RecordCursor(withFirst(copy, here), from, end)) {
      return compareRecords(originals, copies, from, records);
    }
  }

  private Verification compareRecords(
      RecordCursor originals, RecordCursor copies, long from, long recordsBefore) {
    long records = recordsBefore;
    long equalEnd = from;
    try {
      while (true) {
        long there = originals.next();
        long here = copies.next();
        if (there != here) {
          Side missing = there < here ? Side.HERE : Side.SOURCE;
          return new DifferentOffset(partition, Math.min(there, here), Optional.of(missing));
        } else if (here == RecordCursor.END) {
          return new EqualRecords(partition.topic(), records);
        } else if (!originals.isSameAs(copies)) {
          return new DifferentOffset(partition, here, Optional.empty());
        }
        records += copies.isAtMarker() ? 0 : 1;
        equalEnd = here + 1;
      }
    } catch (ApiException unreadable) {
      return new DifferentOffset(partition, equalEnd, Optional.empty());
    }
  }

  /** Null at the end. Empty batches, such as fillers, are left out. */
  private static RecordBatch next(Iterator<RecordBatch> batches) {
    while (batches.hasNext()) {
      RecordBatch batch = batches.next();
      if (batch.recordsCount() > 0) {
        return batch;
      }
    }
    return null;
  }

  private static Iterator<RecordBatch> withFirst(RecordBatch first, Iterator<RecordBatch> rest) {
    return new Flattened<>(
        List.of(Stream.ofNullable(first).iterator(), rest).iterator(), batches -> batches);
  }

  /** Byte for byte, except the leader epoch. */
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

  private long count(RecordBatch batch, long from) {
    long offsets = Math.min(end, batch.nextOffset()) - Math.max(from, batch.baseOffset());
    return batch.isControl() ? 0 : Math.min(batch.recordsCount(), offsets);
  }
}
