package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make where records rot: see {@link DamageSimulation}. */
final class DamageMutants {
  /** The tests with whole shards come first, because they show what a bug does to records. */
  static final NamedTests REPAIR_TESTS =
      new NamedTests(
          List.of(
              "log.shard.damage.CopiedGapTest",
              "log.shard.damage.RepairAfterGiveUpTest",
              "log.shard.damage.CompactedRepairTest",
              "log.shard.damage.RepairTest",
              "log.shard.damage.RepairDecisionsTest"));

  private static final String RULES = "log/partition/CopyRules.java";
  private static final String DECISIONS = "log/shard/damage/RepairDecisions.java";
  private static final String SEARCH = "log/shard/damage/CopySearch.java";
  private static final String CALLS = "log/shard/damage/RepairCalls.java";

  private DamageMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a batch with right headers counts as intact",
            "log/segment/SegmentCheck.java",
            "boolean isIntact = scanner.crcMatches();",
            "boolean isIntact = true;"),
        new Mutant(
            "a verification leaves out the fields that no CRC covers",
            "log/segment/SegmentScan.java",
            " || hash != hashAt(known, part.to())",
            ""),
        new Mutant(
            "a patch is written where the intact batches go on",
            "log/shard/opening/UnopenedPatch.java",
            "file.overwrite(lacking, position - lacking.readableBytes());",
            "file.overwrite(lacking, position);"));
  }

  /** For {@link DamageSimulation#runCompacted}. */
  static List<Mutant> inCompactedLogs() {
    return List.of(
        new Mutant(
            "a copy fits although the tombstones of its values have expired in this log",
            RULES,
            "other.cleanOffset() >= own.expiredEndOffset()",
            "true"),
        new Mutant(
            "a copy with deleted values isn't compacted",
            RULES,
            "copy.source().cleanOffset() < neededCleanOffset(log, copy)",
            "false"),
        new Mutant(
            "a log stays clean after it has taken a dirty copy",
            RULES,
            "Math.max(startOffset, copy.source().cleanOffset())",
            "cleanOffset"),
        new Mutant(
            "a repair searches on for offsets whose unfitting copy the operator has accepted",
            SEARCH,
            "lost.takesCopyOf(range)",
            "false"),
        new Mutant(
            "a damaged source counts as undamaged",
            "log/shard/work/SourceWalk.java",
            "!answer.get().source().isDamaged()",
            "true"),
        new Mutant(
            "a copy that has to be identical may differ",
            SEARCH,
            "rewrite.fill(copy, false)",
            "rewrite.fill(copy, true)"),
        new Mutant(
            "a guide's copy is taken before the log has followed the guide",
            DECISIONS,
            "return isFromGuide ?",
            "return true ?"));
  }

  /** For {@link #REPAIR_TESTS}: few seeds of the simulation, if any, show these bugs. */
  static List<Mutant> inRareRepairs() {
    return List.of(
        new Mutant(
            "a copy fits although this log lacks the records that replaced its records",
            RULES,
            "proven <= log.endOffset()",
            "true"),
        new Mutant(
            "a copy without a leader epoch fits",
            RULES,
            "copy.leaderEpoch() != LeaderEpochs.NONE",
            "true"),
        new Mutant(
            "a copy of another leader epoch fits",
            RULES,
            "copy.leaderEpoch() == log.epochAt().applyAsInt(proven - 1)",
            "true"),
        new Mutant(
            "a copy without its tombstones fits a log that still has their values",
            RULES,
            "cleanOffset >= expiredEnd",
            "true"),
        new Mutant(
            "a copy whose markers may have expired needs no check",
            RULES,
            "&& cleanOffset < replacingEnd)",
            "&& false)"),
        new Mutant(
            "a copy needs no check where this log's markers may have expired",
            RULES,
            "other.cleanOffset() < replacingEnd",
            "false"),
        new Mutant(
            "a copy needs no check where this log has given records up",
            RULES,
            "Math.max(ownEnd,",
            "Math.max(0L,"),
        new Mutant(
            "a copy needs no check where its source has given records up",
            RULES,
            "copy.source().givenUpEndOffset()) > startOffset",
            "0L) > startOffset"),
        new Mutant(
            "a gap that the source has copied as expired needs no check",
            RULES,
            "|| expiredEndOffset(startOffset, copy) > 0",
            "|| false"),
        new Mutant(
            "a log forgets that its copies lack tombstones",
            RULES,
            "expiredEndOffset(startOffset, copy),",
            "0L,"),
        new Mutant(
            "a gap is left although a source has an unfitting copy",
            DECISIONS,
            "!hasRefusedCopy && ",
            ""),
        new Mutant(
            "a gap is left before earlier damage is repaired",
            DECISIONS,
            " && !damage.hasEarlierDamage()",
            ""),
        new Mutant(
            "a set-aside log counts as a replica's answer", SEARCH, "!source.isSetAside()", "true"),
        new Mutant(
            "an answer without damaged offsets counts as a copy",
            DECISIONS,
            "copy.endOffset() <= Math.max(copy.startOffset(), startOffset)",
            "false"),
        new Mutant(
            "a copy may begin after the first damaged offset",
            DECISIONS,
            "copy.startOffset() > damage.firstNeededOffset()",
            "false"),
        new Mutant(
            "the bucket's copy fits a log with gaps",
            DECISIONS,
            "source.isBucket() && mayHaveGaps()",
            "false"),
        new Mutant(
            "a copy without its tombstones fits behind earlier damage",
            DECISIONS,
            "&& !expiresTooEarly(copy)",
            ""),
        new Mutant("the bucket's copy is made to fit", DECISIONS, "source.isBucket() || ", ""),
        new Mutant(
            "a set-aside log's copy is made to fit", DECISIONS, " || source.isSetAside()", ""),
        new Mutant(
            "a copy without its tombstones is made to fit behind earlier damage",
            DECISIONS,
            "expiresTooEarly(copy) || ",
            ""),
        new Mutant(
            "a copy of another history is made to fit",
            DECISIONS,
            " || !CopyRules.hasSameHistory(log, copy)",
            ""),
        new Mutant(
            "a source whose copy lacks no tombstone becomes a guide",
            DECISIONS,
            ": mayLackTombstones(copy)",
            ": true"),
        new Mutant(
            "a probe lets every copy pass",
            SEARCH,
            "mayDiffer || rewrite.patch().fits(range, copy)",
            "true"),
        new Mutant(
            "a copy is compacted in a topic without compaction",
            DECISIONS,
            "return isEnabled",
            "return true"),
        new Mutant(
            "a copy is compacted within min.compaction.lag.ms", DECISIONS, "minLagMs == 0", "true"),
        new Mutant(
            "a copy is taken after a failed check of its markers",
            CALLS,
            "markers.run(copy, awaiting(passed, failed))",
            "markers.run(copy, awaiting(passed, passed))"),
        new Mutant(
            "a copy is taken after a failed check of its commit markers",
            CALLS,
            "runForCommitted(copy, awaiting(passed, failed))",
            "runForCommitted(copy, awaiting(passed, passed))"),
        new Mutant(
            "a log follows a guide that has compacted meanwhile",
            DECISIONS,
            "&& guide.filter(it -> it.hasGiven(it.source(), copy)).isPresent()",
            ""),
        new Mutant(
            "a log follows a guide with another history",
            DECISIONS,
            "&& CopyRules.hasSameHistory(log, copy)",
            ""),
        new Mutant(
            "a guide's copy is taken without a check of its markers",
            SEARCH,
            "calls.checkMarkers(\n              copy,\n              () -> fill(source, copy, () -> rewrite.fillAfterSurviving(copy), refuse),\n              refuse);",
            "fill(source, copy, () -> rewrite.fillAfterSurviving(copy), refuse);"));
  }
}
