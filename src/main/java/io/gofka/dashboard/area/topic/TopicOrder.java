package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.feed.Query;
import io.gofka.metadata.image.TopicImage;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Which topics a page of the list shows, and in which order.
 *
 * @param filter part of the name, in lower case
 * @param own whether the cluster's own topics are in the list
 * @param page from 1 on
 * @param folds whether applications of Streams stand for their internal topics
 * @param unfolded the application whose topics are shown all the same
 */
record TopicOrder(
    String filter,
    boolean own,
    Comparator<TopicRow> order,
    int page,
    boolean folds,
    String unfolded) {
  static final int PAGE_ROWS = 50;

  private static final Comparator<TopicRow> BY_NAME =
      Comparator.comparing((TopicRow row) -> row.name().equals(TopicImage.SCHEMAS))
          .thenComparing(TopicRow::name);

  /** The first click on a column gives the direction that is more useful there. */
  private static final Map<String, Comparator<TopicRow>> ORDERS =
      Map.of(
          "name", BY_NAME,
          "state",
              Comparator.comparingInt((TopicRow row) -> -row.health().weight())
                  .thenComparingInt(row -> -row.mirrored().map(MirroredTopic::weight).orElse(0))
                  .thenComparing(TopicRow::isEmpty),
          "rate", Comparator.comparingDouble(row -> -row.recordsPerSecond()),
          "size", Comparator.comparingLong(row -> -row.sizeBytes()),
          "records", Comparator.comparingLong(row -> -row.records()),
          "replicas", Comparator.comparingInt(row -> row.replicas().getMin()),
          "skew", Comparator.comparingDouble(row -> -row.skew()),
          "partitions", Comparator.comparingInt(row -> -row.topic().partitions().size()));

  /**
   * @throws IllegalArgumentException when there is no such order or page
   */
  static TopicOrder of(Query query) {
    String sort = query.text("sort").orElse("name");
    boolean reversed = sort.startsWith("-");
    Comparator<TopicRow> order = ORDERS.get(reversed ? sort.substring(1) : sort);
    if (order == null) {
      throw new IllegalArgumentException(
          "topics can't be sorted by "
              + sort
              + ", but by "
              + ORDERS.keySet().stream().sorted().toList());
    }
    return new TopicOrder(
        query.text("q").orElse("").toLowerCase(Locale.ROOT),
        query.text("own").isPresent(),
        (reversed ? order.reversed() : order).thenComparing(BY_NAME),
        (int) query.number("page", 1, 1, 1_000_000),
        query.text("fold").isPresent(),
        query.text("app").orElse(""));
  }

  /** All topics that match. */
  List<TopicRow> matching(List<TopicRow> all) {
    return all.stream()
        .filter(row -> own || !row.topic().internal())
        .filter(row -> filter.isEmpty() || row.name().toLowerCase(Locale.ROOT).contains(filter))
        .sorted(order)
        .toList();
  }

  /** Of those that match, the ones on this page; on the last one when there are not so many. */
  List<ListEntry> onPage(List<ListEntry> matching) {
    int from = (Math.min(page, pages(matching.size())) - 1) * PAGE_ROWS;
    return matching.subList(from, Math.min(from + PAGE_ROWS, matching.size()));
  }

  static int pages(int rows) {
    return Math.max(1, (rows + PAGE_ROWS - 1) / PAGE_ROWS);
  }
}
