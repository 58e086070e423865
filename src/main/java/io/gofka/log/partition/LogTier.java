package io.gofka.log.partition;

import io.gofka.log.segment.Segment;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a log relates to its partition's records in the bucket. Part of {@link PartitionLog}, on its
 * thread; it changes no file.
 *
 * <p>Uploaded records may leave the disk only just after the bucket has confirmed their objects. A
 * removal that lacks the confirmation is noted here, so that the owner asks for it.
 *
 * <p>A transaction that is open at the bucket's end <em>holds</em> the segments that the log needs
 * to restore the transaction. The owner asks for these segments again when the pointer changes.
 */
public final class LogTier {
  private static final long NO_HOLD = -1;

  /** The arguments of {@link #confirm}. */
  private record Answer(TierPointer pointer, long endOffset, long openOffset) {}

  private final PartitionLog log;
  private Optional<TierPointer> pointer = Optional.empty();
  private boolean needsConfirmations;
  private long confirmedEndOffset;
  private Optional<Answer> lastAnswer = Optional.empty();
  private long heldOffset = NO_HOLD;
  private long reportedHeldOffset = NO_HOLD;
  private long wantedStartOffset;
  private long leaderStartOffset;

  LogTier(PartitionLog log) {
    this.log = log;
  }

  /** As committed; empty if the topic is not tiered. */
  public Optional<TierPointer> pointer() {
    return pointer;
  }

  public void update(Optional<TierPointer> committed) {
    if (!committed.map(LogTier::folder).equals(pointer.map(LogTier::folder))) {
      confirmedEndOffset = 0;
      wantedStartOffset = 0;
    }
    if (!committed.equals(pointer)) {
      heldOffset = NO_HOLD;
    }
    pointer = committed;
  }

  private static String folder(TierPointer bucket) {
    return bucket.manifest().substring(0, bucket.manifest().lastIndexOf('/') + 1);
  }

  /** False on a broker without a bucket, which can only trust the pointer. */
  public void setNeedsConfirmations(boolean needs) {
    needsConfirmations = needs;
  }

  /** The records before this offset stay only until the bucket confirms them. */
  public OptionalLong unconfirmedEndOffset() {
    return pointer.isPresent()
            && wantedStartOffset > Math.max(log.logStartOffset(), confirmedOrDeletedEnd())
        ? OptionalLong.of(wantedStartOffset)
        : OptionalLong.empty();
  }

  /**
   * The bucket has this log's records before the offset.
   *
   * @param checked the pointer at the time of the question
   * @param openOffset where the first transaction begins that is open at that pointer's end
   */
  public void confirm(TierPointer checked, long endOffset, long openOffset) {
    lastAnswer = Optional.of(new Answer(checked, endOffset, openOffset));
    confirmedEndOffset = endOffset;
  }

  /** That confirmation is used, or too old. */
  public void withdraw(long endOffset) {
    if (confirmedEndOffset == endOffset) {
      confirmedEndOffset = 0;
      wantedStartOffset = wantedStartOffset > endOffset ? wantedStartOffset : 0;
    }
  }

  private long confirmedOrDeletedEnd() {
    return needsConfirmations
        ? Math.max(confirmedEndOffset, pointer.orElseThrow().startOffset())
        : Long.MAX_VALUE;
  }

  /** How far the log's start may move towards {@code offset} now. */
  long requestStart(long offset) {
    if (pointer.isEmpty()) {
      return offset;
    }
    long uploaded = Math.min(offset, deletableEndOffset());
    long wanted = knowsOpenTransactions(uploaded) ? limitByTransactions(uploaded) : uploaded;
    if (wanted < uploaded) {
      heldOffset = wanted;
    }
    wantedStartOffset = Math.max(wantedStartOffset, wanted);
    return limitByTransactions(Math.min(wanted, confirmedOrDeletedEnd()));
  }

  /** Whether another question about the records before the offset would find the same hold. */
  private boolean knowsOpenTransactions(long offset) {
    return !needsConfirmations
        || lastAnswer
            .filter(answer -> answer.pointer().equals(pointer.orElseThrow()))
            .filter(answer -> offset <= answer.endOffset())
            .isPresent();
  }

  /** Deleted and expired records leave the disk in spite of a hold. */
  private long limitByTransactions(long offset) {
    long deletedEnd = pointer.orElseThrow().startOffset();
    if (offset <= deletedEnd) {
      return offset;
    }
    long start =
        mayHaveForgottenTransaction()
            ? Math.min(offset, log.logStartOffset())
            : log.retention().lastStartThatRestores(openOffset(), offset);
    return Math.max(deletedEnd, start);
  }

  /**
   * A log without a complete first snapshot may lack a transaction that is open at the bucket's
   * end. Its later snapshots then lack the transaction too, but read as complete. If the log began
   * at a later snapshot, no leader would look for the transaction's marker.
   */
  private boolean mayHaveForgottenTransaction() {
    return needsConfirmations
        && openOffset() < log.segments().get(0).baseOffset()
        && !beginsWithCompleteSnapshot();
  }

  /**
   * No transaction that is open at the bucket's end begins before this offset. A broker without a
   * bucket can't find that out, so it assumes the worst: the producer may have expired.
   */
  private long openOffset() {
    return needsConfirmations ? lastAnswer.map(Answer::openOffset).orElse(Long.MAX_VALUE) : 0;
  }

  /**
   * False if the first segment has no complete producer snapshot. A crash in a full truncation, a
   * removal by release 0.2.0, or the check for {@link OutdatedTransactions} may then have left out
   * a transaction that is open at the bucket's end.
   */
  public boolean beginsWithCompleteSnapshot() {
    return log.retention().beginsWithCompleteSnapshot();
  }

  /** The offset from which a transaction holds uploaded records. Returns each offset only once. */
  public OptionalLong takeUnreportedHold() {
    if (heldOffset == reportedHeldOffset || heldOffset < log.logStartOffset()) {
      return OptionalLong.empty();
    }
    reportedHeldOffset = heldOffset;
    return OptionalLong.of(heldOffset);
  }

  /**
   * Returns how far a follower's start may move now; retention does the rest later. The leader may
   * never have had the records before its start.
   */
  public long onLeaderStart(long offset) {
    long allowed = requestStart(offset);
    leaderStartOffset = allowed < offset ? offset : 0;
    return allowed;
  }

  /** Another leader may have other records below that offset. */
  public void forgetLeaderStart() {
    leaderStartOffset = 0;
  }

  /** The start that the pointer and the leader demand, as far as it is allowed. */
  long dueStartOffset() {
    return Math.max(
        pointer.map(TierPointer::startOffset).orElse(0L), requestStart(leaderStartOffset));
  }

  /**
   * The pointer's start, unless records between the bucket and this log are gone: those that were
   * deleted before the topic was tiered.
   */
  public long visibleStartOffset() {
    long localStart = log.logStartOffset();
    return pointer.isPresent() && localStart <= pointer.get().nextOffset()
        ? pointer.get().startOffset()
        : localStart;
  }

  /** Whether this log may be served: it reaches the bucket's end, with the same history. */
  public boolean continuesBucket() {
    return pointer.isEmpty()
        || (log.logEndOffset() >= pointer.get().nextOffset() && !hasOtherHistory(pointer.get()));
  }

  private boolean hasOtherHistory(TierPointer bucket) {
    return hasOtherEpoch(bucket) && !endsInGapBetweenEpochs(bucket);
  }

  /**
   * A replica that has copied a compacted log knows an epoch only from its first remaining batch.
   * If the bucket ends in the gap before that batch, the epochs differ within one history.
   */
  private boolean endsInGapBetweenEpochs(TierPointer bucket) {
    long last = bucket.endOffset() - 1;
    return log.epochAt(last) < bucket.lastEpoch()
        && log.epochStarts().stream()
            .filter(start -> start.offset() > last)
            .findFirst()
            .filter(
                start ->
                    start.leaderEpoch() >= bucket.lastEpoch()
                        && start.offset() < log.logEndOffset())
            .filter(start -> isGap(last, start.offset()))
            .isPresent();
  }

  /** Reads the disk, which only a new leader with another epoch than the bucket's needs. */
  private boolean isGap(long fromOffset, long toOffset) {
    try {
      Segment segment = log.reader().segmentFor(fromOffset).frozen();
      DiskFile file = segment.file();
      try {
        if (!segment.isIndexed()) {
          segment.install(
              segment.loadIndex(log.partition(), file, log.config().indexIntervalBytes()));
        }
        return segment.positionOf(fromOffset) == segment.positionOf(toOffset);
      } finally {
        file.release();
      }
    } catch (IOException unreadable) {
      return true; // In doubt, the log keeps its records. The next read reports the disk's failure.
    }
  }

  private boolean hasOtherEpoch(TierPointer bucket) {
    long last = bucket.endOffset() - 1;
    long end = log.logEndOffset();
    if (last < bucket.startOffset() || last >= end || end == log.logStartOffset()) {
      return false;
    }
    if (bucket.lastEpoch() < 0) {
      return false; // The epoch is unknown, which shows no other history.
    }
    return last >= log.logStartOffset()
        ? log.epochAt(last) != bucket.lastEpoch()
        : log.epochAt(end - 1) < bucket.lastEpoch(); // Epochs never fall within one history.
  }

  /**
   * A tiered log begins at this offset at the latest. A log with another history keeps the records
   * that reveal it.
   */
  long deletableEndOffset() {
    TierPointer bucket = pointer.orElseThrow();
    return hasOtherEpoch(bucket) ? bucket.startOffset() : bucket.nextOffset();
  }
}
