package io.gofka.dashboard.area.group;

import io.gofka.dashboard.area.group.GroupLag.Trend;
import io.gofka.dashboard.feed.Query;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which groups a list shows, and in which order.
 *
 * @param contains a part of the name, in lower case
 * @param trends only groups that are going there; empty for all
 * @param order empty for the order of {@link GroupLags#all}: the worst first
 */
record GroupOrder(
    String contains, Set<Trend> trends, Optional<Comparator<GroupLag>> order, int page) {
  static final int PAGE_ROWS = 50;

  private static final int MAX_PAGES = 1_000_000;

  private static final Map<String, Set<Trend>> FILTERS =
      Map.of(
          "",
          Set.of(),
          "behind",
          Set.of(Trend.FALLING_BEHIND, Trend.BEHIND, Trend.CATCHING_UP),
          "ok",
          Set.of(Trend.KEEPING_UP),
          "idle",
          Set.of(Trend.NO_MEMBERS));

  private static final Map<String, Comparator<GroupLag>> ORDERS =
      Map.of(
          "name", Comparator.comparing(GroupLag::group),
          "members", Comparator.comparingInt(GroupLag::members).reversed(),
          "records", Comparator.comparingLong(GroupLag::records).reversed());

  static GroupOrder of(Query query) {
    String show = query.text("show").orElse("");
    String sort = query.text("sort").orElse("");
    if (!FILTERS.containsKey(show)) {
      throw new IllegalArgumentException(
          "Groups can’t be filtered by “" + show + "”. There are behind, ok and idle.");
    }
    if (!sort.isEmpty() && !ORDERS.containsKey(sort)) {
      throw new IllegalArgumentException(
          "Groups can’t be sorted by “" + sort + "”. There are name, members and records.");
    }
    return new GroupOrder(
        query.text("q").orElse("").toLowerCase(Locale.ROOT),
        FILTERS.get(show),
        Optional.ofNullable(ORDERS.get(sort)),
        (int) query.number("page", 1, 1, MAX_PAGES));
  }

  /** In order. */
  List<GroupLag> matching(List<GroupLag> worstFirst) {
    if (contains.isEmpty() && trends.isEmpty() && order.isEmpty()) {
      return worstFirst;
    }
    var matching =
        worstFirst.stream()
            .filter(this::hasTrend)
            .filter(group -> group.group().toLowerCase(Locale.ROOT).contains(contains));
    return order.map(matching::sorted).orElse(matching).toList();
  }

  /** A group that leaves records unread falls behind, whatever its members do. */
  private boolean hasTrend(GroupLag group) {
    return trends.isEmpty()
        || trends.contains(group.trend())
        || (trends.contains(Trend.FALLING_BEHIND) && group.leavesRecordsUnread());
  }

  List<GroupLag> onPage(List<GroupLag> matching) {
    int from = Math.min(matching.size(), (Math.min(page, pages(matching.size())) - 1) * PAGE_ROWS);
    return matching.subList(from, Math.min(matching.size(), from + PAGE_ROWS));
  }

  static int pages(int rows) {
    return Math.max(1, (rows + PAGE_ROWS - 1) / PAGE_ROWS);
  }
}
