package io.gofka.metadata.election;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import java.util.List;

/**
 * What a broker has reported of its replica.
 *
 * @param log of an unreadable replica, only the last record; the end offset is -1 if that is
 *     unknown
 * @param continuesBucket true for a partition that isn't tiered
 */
public record ReportedLog(InspectedLog log, boolean readable, boolean continuesBucket) {
  public static ReportedLog of(TopicIdPartition partition, ReplicaLogReport report) {
    List<OffsetAndEpoch> epochs =
        report.epochs().stream()
            .map(epoch -> new OffsetAndEpoch(epoch.startOffset(), epoch.leaderEpoch()))
            .toList();
    var log =
        new InspectedLog(
            partition, 0, report.startOffset(), report.endOffset(), report.highWatermark(), epochs);
    return new ReportedLog(log, report.readable(), report.continuesBucket());
  }

  /** Whether this replica may have records that could not be compared with the chosen log. */
  boolean mayHideRecords(InspectedLog chosen) {
    return !readable && (log.endOffset() < 0 || !log.isPrefixOf(chosen));
  }
}
