package io.gofka.dashboard.area.group;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A group that doesn't read all that it subscribes to.
 *
 * @param count of partitions or tasks without an owner; 0 if only topics are missing, or patterns
 *     match none
 * @param text such as {@code no member owns 1 partition (orders[2])}
 */
public record UnownedGroup(String group, int count, String text) {
  /** Those that running nodes report, the worst first. */
  public static List<UnownedGroup> all(Cluster cluster) {
    List<UnownedGroup> found = new ArrayList<>();
    for (NodeState node : cluster.nodes().values()) {
      if (node.lost().isEmpty()) {
        node.section(ReportedGroup.SECTION)
            .forEach((group, report) -> of(group, report).ifPresent(found::add));
      }
    }
    found.sort(
        Comparator.comparingInt(UnownedGroup::count).reversed().thenComparing(UnownedGroup::group));
    return found;
  }

  /**
   * @param report the coordinator's
   */
  static Optional<UnownedGroup> of(String group, ReportedGroup report) {
    return report
        .unowned()
        .map(unowned -> new UnownedGroup(group, unowned.count(), unowned.text()));
  }

  /** For the column with the states; names no topic. */
  String words() {
    return count > 0 ? "unread partitions" : "missing topic";
  }

  public String sentence() {
    return group + " does not read all that it subscribes to: " + text + ".";
  }
}
