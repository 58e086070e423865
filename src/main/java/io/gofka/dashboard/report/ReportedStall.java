package io.gofka.dashboard.report;

import io.gofka.common.DiskHealth;
import io.gofka.dashboard.cluster.Section;

/**
 * Whether a disk of a node is stalled.
 *
 * @param code of the worst disk's {@link DiskHealth}
 */
public record ReportedStall(int code) {
  public static final Section<ReportedStall> SECTION = new Section<>("stall") {};

  public DiskHealth health() {
    return DiskHealth.of(code);
  }
}
