package io.gofka.log.shard.damage;

import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.damage.CopySources.Holder;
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
 * Repairs a segment from a replica that has compacted further than this log. That replica's copy
 * may lack tombstones and markers that earlier records of this log still need. So the repair first
 * removes each earlier record that the other replica has removed.
 *
 * <p>Like compaction, it replaces the segments from the first on, so a value goes before its
 * tombstone. It can stop or crash after any segment.
 */
final class GuidedRepair {
  /** A replica in one state of its compaction. */
  record Guide(Holder source, long segmentsHash) {
    boolean hasGiven(Holder holder, Copy copy) {
      return holder.equals(source) && copy.source().segmentsHash() == segmentsHash;
    }
  }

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

  /** In a later turn, when the previous segment's repair has released the log. */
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
    if (outcome instanceof Repaired compacted) {
      proceedSoon(guide, compacted.offsets().endOffset());
    } else if (outcome instanceof SegmentRepair.Unguided) {
      tryNextGuide();
    } else {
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
