package io.gofka.log.shard.damage;

import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.CopyRules.LogFacts;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.SegmentRewrite;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.damage.RepairDecisions.Compaction;
import io.gofka.log.shard.damage.RepairDecisions.Damage;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import java.util.Optional;

/** The segment that a {@link SegmentRepair} writes anew, and the state of that repair. */
record DamagedSegment(
    Parts parts,
    PartitionLog log,
    Segment segment,
    SegmentRewrite rewrite,
    CopyRules rules,
    Optional<GivenUp> givenUp) {

  /** Gathers the present facts for a range of the segment that begins at this offset. */
  RepairDecisions decisionsAt(long startOffset, Optional<Guide> guide) {
    var damage =
        new Damage(
            startOffset,
            log.logStartOffset(),
            log.compaction().mayHaveChanged(segment),
            log.damage().existsBefore(segment.baseOffset()),
            givenUp.isPresent());
    var compaction =
        new Compaction(
            log.config().compact(), log.config().cleaning().minLagMs(), parts.loop().timestampMs());
    return new RepairDecisions(rules, LogFacts.of(log), damage, compaction, guide);
  }
}
