package io.gofka.streams.topology;

import io.gofka.streams.topology.JoinPlan.Delayed;
import io.gofka.streams.topology.JoinPlan.Lane;
import io.gofka.streams.topology.JoinPlan.Read;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the joins that would see rows of another time. */
final class JoinLimits {
  private JoinLimits() {}

  /** Cause and remedy, if a task couldn't follow the {@link JoinPlan}. */
  static Optional<String> find(Layout layout) {
    JoinPlan plan = layout.topology().joins();
    if (!plan.unordered().isEmpty()) {
      return Optional.of(
          "the inputs of %s depend on each other. Compute one of them in another application"
              .formatted(plan.unordered().get(0)));
    }
    for (Delayed way : plan.delayed()) {
      Node keeper = plan.keeperOf(way.node()).orElseThrow();
      if (needsQueue(layout, way, layout.tasksWith(keeper))) {
        return Optional.of(
            "records have to wait in the state of %s, which has fewer partitions than their input. Add .repartition(name) between %s and %s"
                .formatted(keeper, way.input().node(), way.node()));
      }
    }
    return Optional.empty();
  }

  /** Without a queue, a task still takes the topics of the user in the order of timestamps. */
  private static boolean needsQueue(Layout layout, Delayed way, int partition) {
    JoinPlan plan = layout.topology().joins();
    Set<Read> awaited = reads(layout, plan.awaitedBy(way), partition);
    awaited.removeIf(read -> !read.reader().source.isInternal());
    return reads(layout, plan.origins(way), partition).stream()
        .anyMatch(origin -> !reads(layout, plan.awaitedBy(origin), partition).containsAll(awaited));
  }

  /** The inputs of a task whose records reach these lanes. */
  private static Set<Read> reads(Layout layout, Set<Lane> lanes, int partition) {
    Set<Read> found = new HashSet<>();
    for (Lane lane : lanes) {
      switch (lane) {
        case Delayed way ->
            found.addAll(reads(layout, layout.topology().joins().origins(way), partition));
        case Read read -> {
          if (partition < layout.tasksWith(read.reader())) {
            found.add(read);
          }
        }
      }
    }
    return found;
  }
}
