package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.task.DryRun.Reach;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Finds out whether the records of the {@link KeySample#keysApart} of two topics come to a join.
 * Records that are dropped before it say nothing about the keys that the sample lacks.
 */
final class PlacementComparisons {
  /** The records of a topic on their way to some inputs of the join. */
  record Side(Source<?, ?> source, List<Node.Input> inputs) {}

  private record Key(Side side, long hash) {}

  private record Result(long comparedAtRecords, Reach reach) {}

  /**
   * @param count how many records of the key have been looked at
   */
  private record Known(int count, Reach reach) {
    static final Known NONE = new Known(0, Reach.NO);
  }

  private final KeySample sample;
  private final BiFunction<StoredRecord, List<Node.Input>, Reach> dryRun;
  private final Map<Key, Known> keys = new HashMap<>();
  private final Map<List<Side>, Result> results = new HashMap<>();

  PlacementComparisons(KeySample sample, BiFunction<StoredRecord, List<Node.Input>, Reach> dryRun) {
    this.sample = sample;
    this.dryRun = dryRun;
  }

  /** Whether enough of these keys come to the join from both sides. */
  Reach reach(Side one, Side other) {
    Result before = results.get(List.of(one, other));
    long comparedAtRecords = sample.comparedAtRecords();
    if (before != null && before.comparedAtRecords() == comparedAtRecords) {
      return before.reach();
    }
    int certain = 0;
    int possible = 0;
    for (long hash : sample.keysApart(one.source(), other.source())) {
      Reach both = reach(new Key(one, hash));
      both = both == Reach.NO ? both : both.and(reach(new Key(other, hash)));
      possible += both == Reach.NO ? 0 : 1;
      certain += both == Reach.YES ? 1 : 0;
      if (certain == KeySample.MIN_DIFFERING_KEYS) {
        return Reach.YES;
      }
    }
    Reach result = possible >= KeySample.MIN_DIFFERING_KEYS ? Reach.PERHAPS : Reach.NO;
    results.put(List.of(one, other), new Result(comparedAtRecords, result));
    return result;
  }

  /** Goes on where it was, since a dry run can interrupt it to wait for a call. */
  private Reach reach(Key key) {
    Known known = keys.getOrDefault(key, Known.NONE);
    for (StoredRecord record : sample.recordsOf(key.side().source(), key.hash(), known.count())) {
      if (known.reach() != Reach.YES) {
        known =
            new Known(
                known.count() + 1, known.reach().or(dryRun.apply(record, key.side().inputs())));
        keys.put(key, known);
      }
    }
    return known.reach();
  }
}
