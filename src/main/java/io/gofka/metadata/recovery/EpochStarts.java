package io.gofka.metadata.recovery;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The first batch of each leader epoch in one log, as far as it is known. Controllers that start
 * from old disks give out leader epochs again, so equal epochs don't prove equal records.
 */
record EpochStarts(Map<Integer, FirstBatch> byEpoch) {
  /**
   * @param batches of this log
   */
  static EpochStarts of(InspectedLog log, List<FirstBatch> batches) {
    Map<Integer, FirstBatch> byEpoch = new HashMap<>();
    for (OffsetAndEpoch start : log.epochs()) {
      // The epoch at the log's start may have begun with records that are deleted.
      if (start.offset() > log.startOffset() || start.offset() == 0) {
        batches.stream()
            .filter(batch -> batch.offset() == start.offset())
            .forEach(batch -> byEpoch.put(start.leaderEpoch(), batch));
      }
    }
    return new EpochStarts(byEpoch);
  }

  /** Whether two leaders have written the logs in the same leader epoch. */
  boolean differFrom(EpochStarts other) {
    return byEpoch.entrySet().stream()
        .anyMatch(
            own ->
                !other.byEpoch.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
  }
}
