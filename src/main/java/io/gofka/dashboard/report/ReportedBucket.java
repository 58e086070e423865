package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import io.gofka.tools.tiered.ReportedTier;
import java.util.Map;

/**
 * Whether a broker can use the bucket. Both sections are missing without a tiered topic.
 *
 * @param problem a sentence that names the bucket and its server; empty if it can
 */
public record ReportedBucket(String problem) {
  public static final Section<ReportedBucket> SECTION = new Section<>("bucket") {};

  /** The tiered partitions that the broker leads, by topic and partition. */
  public static final Section<Map<String, Map<Integer, ReportedTier>>> TIERS =
      new Section<>("tiers") {};
}
