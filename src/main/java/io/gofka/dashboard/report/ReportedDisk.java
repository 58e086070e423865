package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Section;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * A log directory and its disk, in bytes.
 *
 * @param used by this node's logs
 * @param size 0 when the disk can't be asked
 */
public record ReportedDisk(long used, boolean offline, long size, long free) {
  /** By the path of the directory. */
  public static final Section<Map<String, ReportedDisk>> SECTION = new Section<>("disks") {};

  /** The one of which the least part is free. */
  public static Optional<ReportedDisk> fullest(NodeState node) {
    return node.section(SECTION).values().stream()
        .filter(disk -> disk.size > 0)
        .min(Comparator.comparingDouble(ReportedDisk::freePart));
  }

  public double freePart() {
    return (double) free / size;
  }
}
