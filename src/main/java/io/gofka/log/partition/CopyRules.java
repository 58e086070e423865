package io.gofka.log.partition;

import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import java.util.function.LongToIntFunction;

/**
 * Decides whether a log may take another replica's batches in place of damaged batches, although
 * each replica compacts on its own. An instance remembers the copies that one repair has taken. It
 * does no I/O, and is confined to the thread of the log's owner.
 *
 * <p>A mixture of two compacted logs has the right value for each key if four rules hold:
 *
 * <ol>
 *   <li>Both logs have the same history, up to the last record that has replaced a record of the
 *       other log.
 *   <li>If the copy may lack expired tombstones, this log is compacted past them. Otherwise it
 *       could keep a value without its tombstone.
 *   <li>If tombstones may have expired in this log from the damage on, the other log is compacted
 *       past them. Otherwise the copy could bring a deleted value back.
 *   <li>Each transaction keeps its marker. A marker expires when later records have replaced the
 *       records of its transaction, and a log that is compacted less far may still have the
 *       replaced records.
 * </ol>
 *
 * <p>Logs that were never compacted always pass the last three rules. Where these rules fail, the
 * repair can remove the records that one log has and the other log has compacted away: from the
 * copy, or from this log before the damage.
 */
public final class CopyRules {
  /**
   * What the rules need to know of the damaged log, at the time of a decision.
   *
   * @param epochAt gives the leader epoch of an offset
   */
  public record LogFacts(long endOffset, LongToIntFunction epochAt, Removals removals) {
    public static LogFacts of(PartitionLog log) {
      return new LogFacts(log.logEndOffset(), log::epochAt, log.compaction().removals());
    }
  }

  private long cleanOffset;
  private Removals taken = Removals.NONE;

  /**
   * @param cleanOffset below it, the damaged log has each key at most once
   */
  public CopyRules(long cleanOffset) {
    this.cleanOffset = cleanOffset;
  }

  /** The copy may lack tombstones or markers below the result; 0 if it has them all. */
  public static long expiredEndOffset(long startOffset, Copy copy) {
    long end = Math.min(copy.source().expiredEndOffset(), copy.endOffset());
    return end > startOffset ? end : 0;
  }

  /**
   * Checks the first three rules.
   *
   * @param startOffset the first damaged offset
   */
  public boolean allow(LogFacts log, long startOffset, Copy copy) {
    long expiredEnd = expiredEndOffset(startOffset, copy);
    Source other = copy.source();
    Removals own = log.removals();
    return hasSameHistory(log, copy)
        && cleanOffset >= expiredEnd
        && (own.expiredEndOffset() <= startOffset || other.cleanOffset() >= own.expiredEndOffset());
  }

  /** Checks the first rule. */
  public static boolean hasSameHistory(LogFacts log, Copy copy) {
    long proven = copy.provenEndOffset();
    return proven <= log.endOffset()
        && copy.leaderEpoch() != LeaderEpochs.NONE
        && copy.leaderEpoch() == log.epochAt().applyAsInt(proven - 1);
  }

  /** Whether the copy may have records whose tombstones or markers have expired in this log. */
  public boolean mayBringBack(LogFacts log, long startOffset, Copy copy) {
    return log.removals().expiredEndOffset() > startOffset
        && copy.source().cleanOffset() < neededCleanOffset(log, copy);
  }

  /** A copy that is compacted up to this offset brings no deleted record back. */
  public long neededCleanOffset(LogFacts log, Copy copy) {
    Removals own = log.removals().and(taken);
    long replacingEnd = Math.max(own.replacingEndOffset(), copy.source().replacingEndOffset());
    return Math.max(own.expiredEndOffset(), replacingEnd);
  }

  /** Whether compaction may have broken the last rule. Only reading the batches can tell. */
  public boolean mayLackMarkers(LogFacts log, long startOffset, Copy copy) {
    Source other = copy.source();
    Removals own = log.removals().and(taken);
    long replacingEnd = Math.max(own.replacingEndOffset(), other.replacingEndOffset());
    return (expiredEndOffset(startOffset, copy) > 0 && cleanOffset < replacingEnd)
        || (own.expiredEndOffset() > startOffset && other.cleanOffset() < replacingEnd);
  }

  /**
   * Whether giving up records may have broken the last rule. Only reading the batches can tell. A
   * restored marker may stand at another offset than the lost marker. A replica that can read the
   * lost offsets again has a record at the restored marker's offset.
   *
   * <p>A replica that has copied such a gap from a compacted log knows the gap only as expired.
   */
  public boolean mayHaveMovedMarkers(LogFacts log, long startOffset, Copy copy) {
    long ownEnd = log.removals().and(taken).continuableFrom();
    return Math.max(ownEnd, copy.source().givenUpEndOffset()) > startOffset
        || expiredEndOffset(startOffset, copy) > 0;
  }

  /** The repair has taken a copy that may differ from the damaged batches. */
  public void onTaken(long startOffset, Copy copy) {
    // The copy may have values that this log had removed. The next round removes them again.
    cleanOffset = Math.min(cleanOffset, Math.max(startOffset, copy.source().cleanOffset()));
    onRemoved(startOffset, copy);
  }

  /** From this offset on, the repair has removed records of this log that the copy lacks. */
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
