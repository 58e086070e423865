package io.gofka.log.shard.damage;

import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.CopyRules.LogFacts;
import io.gofka.log.shard.damage.CopySources.Holder;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a repair does with a copy, without I/O or clock. The package's description has the
 * table of cases. The log changes while a repair waits, so each decision needs new facts.
 *
 * @param rules know the copies that this repair has taken so far
 * @param guide present while the log has followed a guide up to the damage
 */
record RepairDecisions(
    CopyRules rules, LogFacts log, Damage damage, Compaction compaction, Optional<Guide> guide) {

  /**
   * Facts about the damaged range.
   *
   * @param startOffset the range's first offset, which may be deleted
   * @param logStartOffset the log's first offset that isn't deleted
   * @param isInChangedSegment whether compaction or a repair may have left gaps in the segment
   * @param hasEarlierDamage whether an earlier segment is damaged too
   * @param isGivingUp whether an operator has asked to give up records of this log
   */
  record Damage(
      long startOffset,
      long logStartOffset,
      boolean isInChangedSegment,
      boolean hasEarlierDamage,
      boolean isGivingUp) {
    long firstNeededOffset() {
      return Math.max(startOffset, logStartOffset);
    }
  }

  /**
   * The topic's settings for compaction.
   *
   * @param timestampMs wall clock
   */
  record Compaction(boolean isEnabled, long minLagMs, long timestampMs) {
    /**
     * Whether the settings let compaction remove records of the copy. A log's removals don't prove
     * that: a log that was copied across a compacted log's gap counts as compacted up to the high
     * watermark.
     */
    boolean mayRemoveFrom(Copy copy) {
      return isEnabled
          && (minLagMs == 0
              || copy.verifiedBatches().orElse(List.of()).stream()
                  .allMatch(batch -> batch.maxTimestamp() <= timestampMs - minLagMs));
    }
  }

  /** Which records a repair asks a source for. */
  enum Request {
    ALL_RECORDS,
    /** The log may have compacted aborted records away, and forgotten their transactions. */
    WITHOUT_ABORTED,
    /** Aborted records only if the log knows their transactions: see {@link CopyBesideGaps}. */
    WITH_KNOWN_ABORTED
  }

  Request request() {
    if (isCompacted() || guide.isPresent()) {
      return Request.WITHOUT_ABORTED;
    }
    return mayHaveGaps() ? Request.WITH_KNOWN_ABORTED : Request.ALL_RECORDS;
  }

  /** The first step for a source's answer. */
  RepairStep onCopy(Holder source, Copy copy) {
    long startOffset = damage.startOffset();
    if (copy.endOffset() <= Math.max(copy.startOffset(), startOffset)
        || copy.startOffset() > damage.firstNeededOffset()) {
      return RepairStep.SKIP;
    }
    if (!mayDiffer(source, copy)) {
      return RepairStep.TAKE_IF_IDENTICAL;
    }
    if (rules.mayLackMarkers(log, startOffset, copy)) {
      return RepairStep.CHECK_MARKERS;
    }
    // A give-up has already decided which markers to restore, so they need no check.
    if (!damage.isGivingUp() && rules.mayHaveMovedMarkers(log, startOffset, copy)) {
      return RepairStep.CHECK_COMMIT_MARKERS;
    }
    return RepairStep.TAKE;
  }

  /** The next step if the step from {@link #onCopy} hasn't taken the copy. */
  RepairStep onNotTaken(Holder source, Copy copy) {
    if (!mayBeMadeToFit(source, copy)) {
      return RepairStep.REFUSE;
    }
    if (rules.mayBringBack(log, damage.startOffset(), copy)) {
      return RepairStep.COMPACT_COPY;
    }
    boolean isFromGuide = guide.filter(it -> it.hasGiven(source, copy)).isPresent();
    return isFromGuide ? RepairStep.TAKE_FROM_GUIDE : RepairStep.FOLLOW_GUIDE;
  }

  /** Whether a repair could succeed with this copy even if the copy isn't identical. */
  boolean isWorthAnAttempt(Holder source, Copy copy) {
    return mayDiffer(source, copy) || mayBeMadeToFit(source, copy);
  }

  /**
   * Whether offsets that an operator has given up become a gap now, after all sources were asked.
   * Gaps are left in the order of the log, because the restored markers are planned in that order.
   */
  boolean mayLeaveGap(boolean hasRefusedCopy) {
    return !hasRefusedCopy && !damage.hasEarlierDamage();
  }

  /**
   * Whether the log removes those of its intact records that the guide's copy lacks. Following ends
   * where the guide's copies have all their tombstones.
   */
  boolean followsGuide(Copy copy) {
    return copy.covers(damage.firstNeededOffset())
        && guide.filter(it -> it.hasGiven(it.source(), copy)).isPresent()
        && CopyRules.hasSameHistory(log, copy)
        && mayLackTombstones(copy);
  }

  private boolean mayDiffer(Holder source, Copy copy) {
    // The bucket doesn't tell how its records were compacted, or what was given up.
    return !(source.isBucket() && mayHaveGaps())
        && !expiresTooEarly(copy)
        && rules.allow(log, damage.startOffset(), copy);
  }

  /** Making a copy fit needs more of its source's log, which only a live replica can give. */
  private boolean mayBeMadeToFit(Holder source, Copy copy) {
    if (source.isBucket() || source.isSetAside()) {
      return false;
    }
    if (expiresTooEarly(copy) || !CopyRules.hasSameHistory(log, copy)) {
      return false;
    }
    return rules.mayBringBack(log, damage.startOffset(), copy)
        ? compaction.mayRemoveFrom(copy)
        : mayLackTombstones(copy);
  }

  /**
   * Once this log lacks tombstones, a lagging follower has to drop its log. That log may have the
   * only copy of the earlier damage.
   */
  private boolean expiresTooEarly(Copy copy) {
    return damage.hasEarlierDamage() && mayLackTombstones(copy);
  }

  private boolean mayLackTombstones(Copy copy) {
    return CopyRules.expiredEndOffset(damage.startOffset(), copy) > 0;
  }

  private boolean mayHaveGaps() {
    return isCompacted()
        || (damage.isInChangedSegment()
            && log.removals().givenUpEndOffset() > damage.startOffset());
  }

  private boolean isCompacted() {
    return damage.isInChangedSegment()
        && log.removals().replacingEndOffset() > damage.startOffset();
  }
}
