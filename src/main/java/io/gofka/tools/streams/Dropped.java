package io.gofka.tools.streams;

import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.task.Drops;
import io.gofka.streams.topology.OperatorNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The late and skipped records of one operator, since the application's first start or last reset.
 *
 * @param operator as {@link OperatorNames} has it
 * @param vertex its id in the version that is shown; empty if that has no such operator
 * @param ageMs of the last record
 */
public record Dropped(String operator, Optional<Integer> vertex, Drops drops, long ageMs) {
  /** In the order of the graph, and then the operators of other versions. */
  static List<Dropped> of(StoredDrops stored, Optional<AppVersion> version, long timestampMs) {
    Map<String, Drops> left = stored.totals();
    left.values().removeIf(drops -> drops.late() + drops.skipped() + drops.deadLetters() == 0);
    List<Dropped> rows = new ArrayList<>();
    version
        .map(shown -> OperatorNames.of(shown.graph()))
        .orElse(Map.of())
        .forEach(
            (vertex, name) -> {
              if (left.containsKey(name)) {
                rows.add(of(name, Optional.of(vertex), left.remove(name), timestampMs));
              }
            });
    left.forEach((name, drops) -> rows.add(of(name, Optional.empty(), drops, timestampMs)));
    return rows;
  }

  private static Dropped of(String name, Optional<Integer> vertex, Drops drops, long timestampMs) {
    return new Dropped(name, vertex, drops, Math.max(0, timestampMs - drops.lastMs()));
  }

  /**
   * The value for {@code grace} with which no record would have been late, rounded up to seconds,
   * from two minutes on to minutes, and from two hours on to hours.
   */
  public Optional<Long> enoughGraceMs() {
    long exactMs = drops.enoughGraceMs();
    long unitMs = exactMs <= 120_000 ? 1_000 : exactMs <= 7_200_000 ? 60_000 : 3_600_000;
    return drops.late() == 0 || exactMs == 0
        ? Optional.empty()
        : Optional.of((exactMs + unitMs - 1) / unitMs * unitMs);
  }
}
