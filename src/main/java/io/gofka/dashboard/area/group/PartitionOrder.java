package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.feed.Query;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Which partitions of a group its page shows, and in which order.
 *
 * @param contains a part of {@code topic-partition} or of the owner's name, in lower case
 * @param byLag the most records first, instead of by topic and number
 */
record PartitionOrder(String contains, boolean byLag, int page) {
  private static final int MAX_PAGES = 1_000_000;

  static PartitionOrder of(Query query) {
    String by = query.text("by").orElse("");
    if (!by.isEmpty() && !by.equals("lag")) {
      throw new IllegalArgumentException(
          "Partitions can’t be sorted by “" + by + "”. There is only lag.");
    }
    return new PartitionOrder(
        query.text("find").orElse("").toLowerCase(Locale.ROOT),
        !by.isEmpty(),
        (int) query.number("page", 1, 1, MAX_PAGES));
  }

  /**
   * @param all by topic and number
   */
  List<TopicPartition> matching(Collection<TopicPartition> all, GroupLag group, Members members) {
    var matching =
        all.stream()
            .filter(one -> contains.isEmpty() || has(one.toString()) || has(members.nameOf(one)));
    Comparator<TopicPartition> records =
        Comparator.comparingLong(
            one ->
                Optional.ofNullable(group.partitions().get(one))
                    .map(PartitionLag::records)
                    .orElse(-1L));
    return (byLag ? matching.sorted(records.reversed()) : matching).toList();
  }

  private boolean has(String text) {
    return text.toLowerCase(Locale.ROOT).contains(contains);
  }
}
