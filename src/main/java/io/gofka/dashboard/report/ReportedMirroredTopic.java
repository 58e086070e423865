package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A broker's part of a mirrored topic. The section has them by name, and is missing without a
 * mirror.
 *
 * @param partitions those that it leads and copies; the lags are theirs
 * @param notes causes and remedies, in sentences; they may name the source
 */
public record ReportedMirroredTopic(
    int partitions,
    boolean paused,
    Optional<Long> records,
    Optional<Long> seconds,
    List<String> notes) {
  public static final Section<Map<String, ReportedMirroredTopic>> SECTION =
      new Section<>("mirrored") {};
}
