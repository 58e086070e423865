package io.gofka.log.shard.damage;

import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.damage.SegmentRepair.Failed;
import io.gofka.log.shard.damage.SegmentRepair.Interrupted;
import io.gofka.log.shard.damage.SegmentRepair.Outcome;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import io.gofka.log.shard.damage.SegmentRepair.Repaired;
import io.gofka.log.shard.damage.SegmentRepair.Uncopied;
import io.gofka.log.shard.table.ShardPartition;
import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Repairs a segment by following one guide after the other. A guide's copy may lack tombstones and
 * markers that earlier records of this log still need. So the repair first removes each earlier
 * record that the guide has removed.
 *
 * <p>Like compaction, the repair replaces the segments in their order, so a value is removed before
 * its tombstone. The repair can stop or crash after any segment.
 */
final class GuidedRepair {
  private final Parts parts;
  private final ShardPartition partition;
  private final PartitionLog log;
  private final Segment damaged;
  private final Optional<GivenUp> givenUp;
  private final Consumer<Outcome> ended;
  private final Iterator<Guide> guides;
  private Uncopied uncopied;

  /**
   * @param uncopied the outcome without a guide
   */
  GuidedRepair(
      Parts parts,
      ShardPartition partition,
      Segment damaged,
      Optional<GivenUp> givenUp,
      Uncopied uncopied,
      Consumer<Outcome> ended) {
    this.parts = parts;
    this.partition = partition;
    this.log = partition.log();
    this.damaged = damaged;
    this.givenUp = givenUp;
    this.uncopied = uncopied;
    this.guides = uncopied.guides().iterator();
    this.ended = ended;
  }

  void tryNextGuide() {
    if (guides.hasNext()) {
      proceedSoon(guides.next(), 0);
    } else {
      ended.accept(uncopied.exhausted());
    }
  }

  /** Waits for a later turn, when the previous segment's repair has released the log. */
  private void proceedSoon(Guide guide, long baseOffset) {
    parts.loop().soon(() -> partition.appends().whenNotWriting(() -> proceed(guide, baseOffset)));
  }

  private void proceed(Guide guide, long baseOffset) {
    if (!SegmentRepair.mayBegin(parts, partition)
        || partition.log() != log
        || !log.reader().contains(damaged)) {
      ended.accept(new Interrupted());
      return;
    }
    Segment segment =
        log.segments().stream()
            .filter(it -> it.baseOffset() >= baseOffset)
            .findFirst()
            .orElseThrow();
    try {
      if (segment == damaged) {
        new SegmentRepair(parts, partition, segment, givenUp, this::onEnded).startGuided(guide);
      } else {
        new SegmentRepair(parts, partition, segment, givenUp, outcome -> onEarlier(guide, outcome))
            .startCompacting(guide);
      }
    } catch (IOException failure) {
      ended.accept(new Failed(failure));
    }
  }

  private void onEarlier(Guide guide, Outcome outcome) {
    switch (outcome) {
      case Repaired compacted -> proceedSoon(guide, compacted.offsets().endOffset());
      case SegmentRepair.Unguided _ -> tryNextGuide();
      case SegmentRepair.Interrupted _, SegmentRepair.Failed _, SegmentRepair.Uncopied _ ->
          ended.accept(outcome);
    }
  }

  private void onEnded(Outcome outcome) {
    if (outcome instanceof Uncopied again) {
      if (again.range().startOffset() > uncopied.range().startOffset()) {
        uncopied = again;
      }
      tryNextGuide();
    } else {
      ended.accept(outcome);
    }
  }
}
