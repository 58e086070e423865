package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Which partitions a page of a topic shows, and in which order.
 *
 * @param sort {@code number}, {@code state}, {@code size} or {@code rate}; the last three begin
 *     with the worst or largest
 * @param page from 1 on
 */
record PartitionOrder(String sort, int page) {
  static final int PAGE_ROWS = 100;
  private static final List<String> SORTS = List.of("number", "state", "size", "rate");

  /**
   * @throws IllegalArgumentException when there is no such order or page
   */
  static PartitionOrder of(Query query) {
    String sort = query.text("sort").orElse("number");
    if (!SORTS.contains(sort)) {
      throw new IllegalArgumentException(
          "partitions can't be sorted by " + sort + ", but by " + SORTS);
    }
    return new PartitionOrder(sort, (int) query.number("page", 1, 1, 1_000_000));
  }

  static int pages(TopicImage topic) {
    return (topic.partitions().size() + PAGE_ROWS - 1) / PAGE_ROWS;
  }

  List<Integer> onPage(TopicImage topic, LeaderReports reports) {
    IntStream all = IntStream.range(0, topic.partitions().size());
    long skipped = (Math.min(page, pages(topic)) - 1L) * PAGE_ROWS;
    return (sort.equals("number") ? all.boxed() : all.boxed().sorted(largestFirst(topic, reports)))
        .skip(skipped)
        .limit(PAGE_ROWS)
        .toList();
  }

  private Comparator<Integer> largestFirst(TopicImage topic, LeaderReports reports) {
    ToDoubleFunction<Integer> value =
        switch (sort) {
          case "state" -> partition -> missing(topic.partitions().get(partition));
          case "size" ->
              partition -> figure(reports.of(topic, partition), ReportedPartition::sizeBytes);
          default ->
              partition ->
                  figure(reports.of(topic, partition), ReportedPartition::recordsPerSecond);
        };
    return Comparator.comparingDouble(value).reversed().thenComparing(Comparator.naturalOrder());
  }

  private static double figure(
      Optional<ReportedPartition> figures, ToDoubleFunction<ReportedPartition> which) {
    return figures.map(which::applyAsDouble).orElse(-1.0);
  }

  /** Copies that are not in sync; without a leader, more than all. */
  private static int missing(PartitionImage partition) {
    return partition.hasLeader() ? partition.outOfSyncCount() : Integer.MAX_VALUE;
  }
}
