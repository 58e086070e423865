package io.gofka.log.compact;

import io.gofka.protocol.record.BatchThinning;
import io.gofka.protocol.record.BatchThinning.Horizon;
import io.gofka.protocol.record.BatchThinning.Outcome;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.Map;

/**
 * Decides which batches and records of a log remain after one round of compaction.
 *
 * <p>Of each key, the last record known to the round stays, as do all records after the round's
 * end. A tombstone stays until its batch's delete horizon, which is set by the first round that
 * keeps it. Records of aborted transactions are removed. A marker stays until all records of its
 * transaction are removed, and then until the horizon that the next round sets. Both may stay
 * longer, see {@link Expiry}. Of each active producer, the batch with its latest epoch and sequence
 * number stays, without records if necessary, and so does the last batch of the round, which stores
 * its end offset. Source: KIP-98, KIP-354, KIP-534, and the behaviour of Kafka 4.3.
 *
 * <p>One thread; batches have to be passed in the order of the log, beginning with its first.
 */
public final class BatchFilter {
  private final OffsetMap lastOffsets;
  private final TransactionOutcomes outcomes;
  private final Map<Long, LastRecord> producers;
  private final Expiry expiry;
  private final long foreignOffset;
  private final long endOffset;
  private final long newHorizonMs;
  private final long nowMs;
  private boolean isBehindUnreadable;
  private long expiredEndOffset;

  /**
   * @param lastOffsets of the keys below {@code endOffset} that the round has read
   * @param producers active producers by id
   * @param foreignOffset from here on, horizons were set by a mirror's source. They don't count:
   *     this log still has the values that the source removed at that time.
   * @param endOffset end of the round: everything after it stays
   * @param deleteRetentionMs time from now until a new delete horizon
   * @param nowMs wall clock
   */
  public BatchFilter(
      OffsetMap lastOffsets,
      TransactionOutcomes outcomes,
      Map<Long, LastRecord> producers,
      Expiry expiry,
      long foreignOffset,
      long endOffset,
      long deleteRetentionMs,
      long nowMs) {
    this.lastOffsets = lastOffsets;
    this.outcomes = outcomes;
    this.producers = producers;
    this.expiry = expiry;
    this.foreignOffset = foreignOffset;
    this.endOffset = endOffset;
    this.newHorizonMs = saturatedSum(nowMs, deleteRetentionMs);
    this.nowMs = nowMs;
  }

  private static long saturatedSum(long nowMs, long durationMs) {
    return durationMs > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + durationMs;
  }

  /**
   * Appends what remains of a batch to {@code out}.
   *
   * @return whether the batch stays unchanged
   */
  public boolean filter(RecordBatch batch, BatchThinning thinning, ByteBuf out) {
    Outcome outcome =
        batch.isControl() ? control(batch, thinning, out) : data(batch, thinning, out);
    if (outcome == Outcome.EMPTY && staysWithoutRecords(batch)) {
      int from = out.writerIndex();
      BatchThinning.writeEmpty(batch, out);
      return isSame(batch, out, from);
    }
    return outcome == Outcome.UNCHANGED || outcome == Outcome.UNREADABLE;
  }

  /**
   * The offset after the last tombstone or marker that has expired since the previous call; 0 when
   * none has.
   */
  public long takeExpiredEndOffset() {
    long taken = expiredEndOffset;
    expiredEndOffset = 0;
    return taken;
  }

  private Outcome control(RecordBatch batch, BatchThinning thinning, ByteBuf out) {
    boolean unneeded = outcomes.isUnneeded(batch);
    if (unneeded && mayExpire(batch)) {
      expiredEndOffset = batch.nextOffset();
      return Outcome.EMPTY;
    }
    Horizon horizon = unneeded ? Horizon.ALWAYS : Horizon.NEVER;
    return thinning.thin(batch, marker -> true, horizon, newHorizonMs, out);
  }

  private Outcome data(RecordBatch batch, BatchThinning thinning, ByteBuf out) {
    if (outcomes.isAborted(batch)) {
      return Outcome.EMPTY;
    }
    boolean isForeign = batch.nextOffset() > foreignOffset;
    // An unreadable batch stays with all its records, some of which consumers may see. So the
    // tombstones that delete them have to stay, too.
    boolean tombstonesGo = mayExpire(batch) && !isBehindUnreadable && !isForeign;
    // After the round's end, the records that a tombstone deletes may still exist: its horizon is
    // set by a later round.
    Horizon inRound = isForeign ? Horizon.RENEWED : Horizon.WITH_TOMBSTONES;
    Horizon horizon = batch.nextOffset() <= endOffset ? inRound : Horizon.NEVER;
    Outcome outcome =
        thinning.thin(batch, each -> stays(each, tombstonesGo), horizon, newHorizonMs, out);
    isBehindUnreadable |= outcome == Outcome.UNREADABLE;
    return outcome;
  }

  private boolean mayExpire(RecordBatch batch) {
    return expiry == Expiry.ALLOWED && batch.hasDeleteHorizon() && batch.deleteHorizonMs() <= nowMs;
  }

  private boolean stays(RawRecords each, boolean tombstonesGo) {
    if (each.offset() >= endOffset) {
      return true;
    }
    if (!each.hasKey()) {
      return false; // From before the topic was compacted: no later record could ever replace it.
    }
    if (each.offset() < lastOffsets.get(each.bytes(), each.keyAt(), each.keyLength())) {
      return false;
    }
    if (!each.hasValue() && tombstonesGo) {
      expiredEndOffset = each.offset() + 1;
      return false;
    }
    return true;
  }

  /** Without its filler, a scan of the log would find the transactions before it still open. */
  private boolean staysWithoutRecords(RecordBatch batch) {
    return batch.nextOffset() == endOffset || isLastOfItsProducer(batch) || Filler.is(batch);
  }

  private boolean isLastOfItsProducer(RecordBatch batch) {
    LastRecord last = batch.hasProducerId() ? producers.get(batch.producerId()) : null;
    if (last == null) {
      return false;
    }
    return last.dataOffset() == LastRecord.NO_DATA
        ? batch.isControl() && batch.producerEpoch() == last.producerEpoch()
        : batch.lastOffset() == last.dataOffset();
  }

  /** Whether an empty batch was written again without a change, except for its base timestamp. */
  private static boolean isSame(RecordBatch batch, ByteBuf out, int from) {
    return batch.recordsCount() == 0
        && out.writerIndex() - from == batch.sizeInBytes()
        && new RecordBatch(out, from).crc() == batch.crc();
  }
}
