package io.gofka.log.shard.damage;

/**
 * What {@link RepairDecisions} tells a {@link CopySearch} to do with a source's copy. If a step
 * should take the copy and can't, {@link RepairDecisions#onNotTaken} gives the next step.
 */
enum RepairStep {
  /** Asks the next source. The answer lacks the first damaged offset, so it isn't a copy. */
  SKIP,
  /** Takes the copy, even if it differs from the damaged batches. */
  TAKE,
  /** Takes the copy only if the segment's index proves that it is identical. */
  TAKE_IF_IDENTICAL,
  /** Takes the copy if it is identical, or else if {@link MarkerCheck#run} passes. */
  CHECK_MARKERS,
  /** Takes the copy if it is identical, or else if {@link MarkerCheck#runForCommitted} passes. */
  CHECK_COMMIT_MARKERS,
  /** Runs a {@link CopyCompaction}. Its result is a new copy for {@link RepairDecisions#onCopy}. */
  COMPACT_COPY,
  /** Refuses the copy for now, and notes its source as a guide for a {@link GuidedRepair}. */
  FOLLOW_GUIDE,
  /**
   * Takes the guide's copy if {@link MarkerCheck#run} passes, and refuses it otherwise. The copy
   * may lack abort markers, because the log has lost their records by following the guide.
   */
  TAKE_FROM_GUIDE,
  /** Notes that the copy doesn't fit, and asks the next source. */
  REFUSE
}
