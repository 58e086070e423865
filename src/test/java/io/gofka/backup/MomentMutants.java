package io.gofka.backup;

import io.gofka.simulation.Mutant;
import java.util.List;

/** Bugs that one could make in the cut of a backup: see {@link MomentSimulationTest}. */
public final class MomentMutants {
  private static final String CUT = "backup/run/Cut.java";
  private static final String PARTITION = "backup/run/PartitionCopy.java";

  private MomentMutants() {}

  public static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a cut reads positions together with their records",
            CUT,
            "return Step.POSITIONS;",
            "return Step.RECORDS;"),
        new Mutant(
            "a cut without a hold doesn't wait for markers",
            CUT,
            "fixEnds(!isHeld)",
            "fixEnds(false)"),
        new Mutant(
            "a cut ends at the last stable offsets",
            CUT,
            "var ends = source.highWatermarks(names);",
            "var ends = source.lastStableOffsets(names);"),
        new Mutant(
            "a cut reads the share groups after the ends",
            CUT,
            "new GroupOffsets(committing, sharing,",
            "new GroupOffsets(committing, source.shareGroups(),"),
        new Mutant(
            "a hold counts without its confirmation",
            "backup/run/Holds.java",
            "return hasLasted;",
            "return true;"),
        new Mutant(
            "a point has the offsets from before the bulk",
            "backup/run/Round.java",
            "groups = cut.groups().orElse(groups);",
            ""),
        new Mutant(
            "a copy goes beyond its fixed end",
            PARTITION,
            "append(piece.before(targetOffset));",
            "append(piece); targetOffset = piece.endOffset();"),
        new Mutant(
            "a copy follows a purge after the cut",
            PARTITION,
            "else if (fixed == Fixed.NOTHING) {",
            "else {"),
        new Mutant(
            "a purge of uncopied records doesn't spoil a cut",
            PARTITION,
            "move.logStartOffset() > allowedStartOffset",
            "false"),
        new Mutant(
            "a compaction of uncopied records doesn't spoil a cut",
            PARTITION,
            "hasFixedEnd() && !hasEachOffset(piece)",
            "hasFixedEnd() && piece.batches().get(0).baseOffset() >= targetOffset"));
  }
}
