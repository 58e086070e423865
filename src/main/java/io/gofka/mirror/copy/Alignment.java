package io.gofka.mirror.copy;

import io.gofka.common.ApiException;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.mirror.copy.CopyStep.Align;
import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;

/**
 * How fetched batches continue the local log, judged by their records. A source may form its
 * batches anew for each fetch, with other boundaries and compression, and without producer ids.
 *
 * @param following the fetched batches from the local end on, in one buffer; none after a
 *     difference
 */
public record Alignment(Match match, List<RecordBatch> following) {
  /** What the fetched records say about the last local batch. */
  public enum Match {
    /** The source has the last local record. */
    SAME,
    /** Compaction has removed the last local record, on either side. */
    UNKNOWN,
    DIFFERENT,
    /** The step has asked for no comparison. */
    NOT_COMPARED
  }

  /**
   * Decompresses batches, so it doesn't belong on a broker's event loop.
   *
   * @param local the last local batch, if the step asks for a comparison
   * @throws ApiException INVALID_RECORD if the batch that has to be cut can't be read
   */
  public static Alignment of(Align step, Optional<RecordBatch> local) {
    Match match = local.map(last -> compare(last, step.fetched())).orElse(Match.NOT_COMPARED);
    return new Alignment(
        match, match == Match.DIFFERENT ? List.of() : from(step.logEndOffset(), step.fetched()));
  }

  private static Match compare(RecordBatch local, List<RecordBatch> fetched) {
    List<RecordBatch> overlapping =
        fetched.stream().takeWhile(batch -> batch.baseOffset() <= local.lastOffset()).toList();
    Match byRecords = compareRecords(local, overlapping);
    return byRecords == Match.UNKNOWN
        ? compareHeaders(local, overlapping.get(overlapping.size() - 1))
        : byRecords;
  }

  /** A record that only one side has is no difference, except in a gap that the mirror closed. */
  private static Match compareRecords(RecordBatch local, List<RecordBatch> overlapping) {
    long start = local.baseOffset();
    try (var here = new RecordCursor(List.of(local).iterator(), start, local.nextOffset());
        var there = new RecordCursor(overlapping.iterator(), start, local.nextOffset())) {
      long hereAt = here.next();
      for (long at = there.next(); at != RecordCursor.END; at = there.next()) {
        while (hereAt < at) {
          hereAt = here.next();
        }
        if (hereAt == at
            ? !here.isSameAs(there)
            : TrailingGap.isClosingBatch(BatchHeader.of(local))) {
          return Match.DIFFERENT;
        }
        if (hereAt == at && at == local.lastOffset()) {
          return Match.SAME;
        }
      }
      return Match.UNKNOWN;
    } catch (ApiException unreadable) {
      return Match.DIFFERENT; // The source can't have formed a batch from unreadable records.
    }
  }

  /** Compaction keeps a batch's offsets and producer, and so the sequence number of each offset. */
  private static Match compareHeaders(RecordBatch local, RecordBatch source) {
    if (SourceBatches.hasSameOrigin(BatchHeader.of(local), source)) {
      return Match.SAME;
    }
    boolean isOfAnotherWrite =
        local.hasProducerId()
            && source.hasProducerId()
            && source.lastOffset() >= local.lastOffset()
            && (local.producerId() != source.producerId()
                || local.producerEpoch() != source.producerEpoch()
                || local.lastSequence() != source.sequenceAt(local.lastOffset()));
    return isOfAnotherWrite ? Match.DIFFERENT : Match.UNKNOWN;
  }

  private static List<RecordBatch> from(long offset, List<RecordBatch> fetched) {
    List<RecordBatch> rest =
        fetched.stream().dropWhile(batch -> batch.nextOffset() <= offset).toList();
    if (rest.isEmpty() || rest.get(0).baseOffset() >= offset) {
      return rest;
    }
    ByteBuf records = Unpooled.buffer();
    var thinning = new BatchThinning(Unpooled.buffer(), Unpooled.buffer());
    try {
      thinning.cutBefore(rest.get(0), offset, records);
    } finally {
      thinning.release();
    }
    if (rest.size() > 1) {
      records.writeBytes(SourceBatches.slice(rest.subList(1, rest.size())));
    }
    return SourceBatches.of(records, offset, Long.MAX_VALUE).whole();
  }
}
