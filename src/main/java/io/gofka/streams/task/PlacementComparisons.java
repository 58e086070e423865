package io.gofka.streams.task;

import static io.gofka.streams.task.KeySample.MIN_DIFFERING_KEYS;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.task.DryRun.Reach;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * What the sampled records that come to a join say about a key that the {@link KeySample} lacks,
 * when two topics have many {@link KeySample#keysApart}.
 */
final class PlacementComparisons {
  /** The records of a topic on their way to some inputs of the join. */
  record Side(Source<?, ?> source, List<Node.Input> inputs) {}

  /** Of the sampled records of a side that may come to the join. */
  private static final class Tally {
    final Set<Long> expectedKeys = new HashSet<>();
    boolean hasForeignKey;

    /** How many sampled records have been looked at. */
    int records;
  }

  private final KeySample sample;
  private final BiFunction<StoredRecord, List<Node.Input>, Reach> dryRun;
  private final Map<Side, Tally> tallies = new HashMap<>();

  /** By pairs of sides: the last {@link KeySample#comparedAtRecords} that left the doubt. */
  private final Map<List<Side>, Long> undecided = new HashMap<>();

  PlacementComparisons(KeySample sample, BiFunction<StoredRecord, List<Node.Input>, Reach> dryRun) {
    this.sample = sample;
    this.dryRun = dryRun;
  }

  /**
   * Whether the records that come to the join are in the partitions that the application would
   * choose. If the topic has foreign keys, all their records must be dropped, the sample must have
   * the whole topic, and other records have to show the rule.
   */
  boolean isPlacedAsExpected(Side side) {
    if (!sample.hasForeignKeys(side.source())) {
      return true;
    }
    if (sample.isFull(side.source())) {
      return false;
    }
    Tally tally = tallies.computeIfAbsent(side, first -> new Tally());
    while (!tally.hasForeignKey && tally.records < sample.size(side.source())) {
      KeySample.Seen seen = sample.get(side.source(), tally.records);
      if (seen.isForeign()) {
        tally.hasForeignKey = dryRun.apply(seen.record(), side.inputs()) != Reach.NO;
      } else if (tally.expectedKeys.size() < MIN_DIFFERING_KEYS
          && dryRun.apply(seen.record(), side.inputs()) != Reach.NO) {
        tally.expectedKeys.add(seen.hash());
      }
      tally.records++;
    }
    return !tally.hasForeignKey && tally.expectedKeys.size() == MIN_DIFFERING_KEYS;
  }

  /** Whether many keys are certain to come to the join from two different partitions. */
  boolean areCertainlyApart(Side one, Side other) {
    Long comparedAtRecords = sample.comparedAtRecords();
    if (comparedAtRecords.equals(undecided.get(List.of(one, other)))) {
      return false;
    }
    long keys =
        sample.keysApart(one.source(), other.source()).stream()
            .filter(hash -> arrives(one, hash) && arrives(other, hash))
            .limit(MIN_DIFFERING_KEYS)
            .count();
    if (keys < MIN_DIFFERING_KEYS) {
      undecided.put(List.of(one, other), comparedAtRecords);
    }
    return keys == MIN_DIFFERING_KEYS;
  }

  private boolean arrives(Side side, long hash) {
    return sample.recordsOf(side.source(), hash, 0).stream()
        .anyMatch(record -> dryRun.apply(record, side.inputs()) == Reach.YES);
  }
}
