package io.gofka.dashboard.area.flow;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.LeaderReports.LogState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the partitions that the picture has room for: those without a leader, then those without
 * all copies, those that groups are furthest behind in, and the busiest ones. They stay for a
 * while, so that the picture stands still.
 */
final class FlowLanes {
  static final int MAX = 6;
  private static final long STAY_MS = 10_000;

  private List<Integer> chosen = List.of();
  private long chosenMs;

  private record Rank(int partition, int trouble, long behindSteps, double rate) {}

  /** In the order of their numbers. */
  List<Integer> choose(
      TopicImage topic, LeaderReports leaders, List<GroupLag> readers, long nowMs) {
    int count = topic.partitions().size();
    if (count <= MAX) {
      return IntStream.range(0, count).boxed().toList();
    }
    boolean stays =
        !chosen.isEmpty()
            && nowMs < chosenMs + STAY_MS
            && chosen.stream().allMatch(partition -> partition < count);
    if (!stays) {
      chosen = worst(topic, leaders, readers);
      chosenMs = nowMs;
    }
    return chosen;
  }

  private static List<Integer> worst(
      TopicImage topic, LeaderReports leaders, List<GroupLag> readers) {
    List<Rank> ranks = new ArrayList<>();
    for (int partition = 0; partition < topic.partitions().size(); partition++) {
      TopicPartition name = new TopicPartition(topic.name(), partition);
      long behindMs = 0;
      for (GroupLag reader : readers) {
        PartitionLag lag = reader.partitions().get(name);
        behindMs = Math.max(behindMs, lag == null ? 0 : lag.behindMs());
      }
      ranks.add(
          new Rank(
              partition,
              trouble(topic.partitions().get(partition)),
              steps(behindMs),
              leaders.log(name).map(LogState::recordsPerSecond).orElse(0.0)));
    }
    return ranks.stream()
        .sorted(
            Comparator.comparingInt(Rank::trouble)
                .thenComparingLong(Rank::behindSteps)
                .thenComparingDouble(Rank::rate)
                .reversed()
                .thenComparingInt(Rank::partition))
        .limit(MAX)
        .map(Rank::partition)
        .sorted()
        .toList();
  }

  private static int trouble(PartitionImage partition) {
    if (partition.leader() == PartitionImage.NO_LEADER) {
      return 2;
    }
    return partition.isUnderReplicated() ? 1 : 0;
  }

  /** Some seconds more or less don't matter: each step is twice as long. */
  private static long steps(long behindMs) {
    return (long) Long.SIZE - Long.numberOfLeadingZeros(behindMs / STAY_MS);
  }
}
