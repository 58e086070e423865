package io.gofka.log.partition;

import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;

/**
 * Decides whether a log may take another replica's batches in place of damaged batches, although
 * each replica compacts on its own. For one repair, on the thread of the log's owner.
 *
 * <p>A mixture of two compacted logs has the right value for each key if four rules hold:
 *
 * <ol>
 *   <li>This log has the records because of which the other log has removed records.
 *   <li>If the copy may lack expired tombstones, this log is compacted past them. Otherwise it
 *       could keep a value without its tombstone.
 *   <li>If tombstones may have expired in this log from the damage on, the other log is compacted
 *       past them. Otherwise the copy could bring a deleted value back.
 *   <li>Each transaction keeps its marker. A marker expires when later records have replaced the
 *       records of its transaction, and a log that is compacted less far may still have these.
 * </ol>
 *
 * <p>Logs that were never compacted pass the last three rules, and the first proves that they have
 * the same history. Where the last three rules fail, the repair can remove the records that one log
 * has and the other has compacted away: from the copy, or from this log before the damage.
 */
public final class CopyRules {
  private final PartitionLog log;
  private long cleanOffset;
  private Removals taken = Removals.NONE;

  public CopyRules(PartitionLog log) {
    this.log = log;
    this.cleanOffset = log.compaction().firstDirtyOffset();
  }

  /** Where the copy may lack tombstones or markers; 0 if it has them all. */
  public static long expiredEndOffset(long startOffset, Copy copy) {
    long end = Math.min(copy.source().expiredEndOffset(), copy.endOffset());
    return end > startOffset ? end : 0;
  }

  /**
   * Checks the first three rules.
   *
   * @param startOffset the first damaged offset
   */
  public boolean allow(long startOffset, Copy copy) {
    long expiredEnd = expiredEndOffset(startOffset, copy);
    Source other = copy.source();
    Removals own = log.compaction().removals();
    return hasSameHistory(copy)
        && cleanOffset >= expiredEnd
        && (own.expiredEndOffset() <= startOffset || other.cleanOffset() >= own.expiredEndOffset());
  }

  /** Checks the first rule. */
  public boolean hasSameHistory(Copy copy) {
    long proven = copy.provenEndOffset();
    return proven <= log.logEndOffset()
        && copy.leaderEpoch() != LeaderEpochs.NONE
        && copy.leaderEpoch() == log.epochAt(proven - 1);
  }

  /** Whether the copy may have records whose tombstones or markers have expired in this log. */
  public boolean mayBringBack(long startOffset, Copy copy) {
    return log.compaction().removals().expiredEndOffset() > startOffset
        && copy.source().cleanOffset() < neededCleanOffset(copy);
  }

  /** A copy that is compacted up to this offset brings no such records back. */
  public long neededCleanOffset(Copy copy) {
    Removals own = log.compaction().removals().and(taken);
    long replacingEnd = Math.max(own.replacingEndOffset(), copy.source().replacingEndOffset());
    return Math.max(own.expiredEndOffset(), replacingEnd);
  }

  /** Whether the offsets don't prove the last rule, so that the batches have to. */
  public boolean mayLackMarkers(long startOffset, Copy copy) {
    Source other = copy.source();
    Removals own = log.compaction().removals().and(taken);
    long replacingEnd = Math.max(own.replacingEndOffset(), other.replacingEndOffset());
    return (expiredEndOffset(startOffset, copy) > 0 && cleanOffset < replacingEnd)
        || (own.expiredEndOffset() > startOffset && other.cleanOffset() < replacingEnd);
  }

  /**
   * Whether the batches have to prove the last rule because records may have been given up. A
   * restored marker may stand at another offset than the lost marker. A replica that can read the
   * lost offsets again has a record in its place.
   *
   * <p>A replica that has copied such a gap from a compacted log knows the gap only as expired.
   */
  public boolean mayHaveMovedMarkers(long startOffset, Copy copy) {
    long ownEnd = log.compaction().removals().and(taken).continuableFrom();
    return Math.max(ownEnd, copy.source().givenUpEndOffset()) > startOffset
        || expiredEndOffset(startOffset, copy) > 0;
  }

  /** The repair has taken a copy that may differ from the damaged batches. */
  public void onTaken(long startOffset, Copy copy) {
    // The copy may have values that this log had removed. The next round removes them again.
    cleanOffset = Math.min(cleanOffset, Math.max(startOffset, copy.source().cleanOffset()));
    onRemoved(startOffset, copy);
  }

  /** The repair has removed own records, from this offset on, that the copy lacks. */
  public void onRemoved(long startOffset, Copy copy) {
    long replacingEnd = copy.source().replacingEndOffset();
    long givenUpEnd = copy.source().givenUpEndOffset();
    taken =
        taken.and(
            new Removals(
                expiredEndOffset(startOffset, copy),
                replacingEnd > startOffset ? replacingEnd : 0,
                givenUpEnd > startOffset ? givenUpEnd : 0));
  }

  /** Below it, the repaired log has each key at most once. */
  long cleanOffset() {
    return cleanOffset;
  }

  public boolean hasRemovals() {
    return !taken.equals(Removals.NONE);
  }

  /** What the taken copies may lack. */
  public Removals removals() {
    return taken;
  }
}
