package io.gofka.streams.task;

import static io.gofka.streams.task.KeySample.MIN_DIFFERING_KEYS;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * What the sampled records that come to a join say about a key that the {@link KeySample} lacks,
 * when two topics {@link KeySample#haveKeysApart}.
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
  private final BiPredicate<StoredRecord, List<Node.Input>> mayReach;
  private final Map<Side, Tally> tallies = new HashMap<>();

  PlacementComparisons(KeySample sample, BiPredicate<StoredRecord, List<Node.Input>> mayReach) {
    this.sample = sample;
    this.mayReach = mayReach;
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
        tally.hasForeignKey = mayReach.test(seen.record(), side.inputs());
      } else if (tally.expectedKeys.size() < MIN_DIFFERING_KEYS
          && mayReach.test(seen.record(), side.inputs())) {
        tally.expectedKeys.add(seen.hash());
      }
      tally.records++;
    }
    return !tally.hasForeignKey && tally.expectedKeys.size() == MIN_DIFFERING_KEYS;
  }
}
