package io.gofka.metadata.recovery;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import java.util.List;
import java.util.Optional;

/**
 * What the disks have of one partition, for a comparison with its uploads.
 *
 * @param chosen the log of the next leader; empty if no replica has a log
 * @param highestStartOffset of all replicas
 * @param mayLackRecords whether committed records may be lost with other replicas
 * @param mayHaveOtherBranch whether a log has diverged, or the controllers have lost metadata
 */
public record SurvivingLogs(
    Optional<InspectedLog> chosen,
    long highestStartOffset,
    List<FirstBatch> firstBatches,
    boolean mayLackRecords,
    boolean mayHaveOtherBranch) {

  public long startOffset() {
    return chosen.map(InspectedLog::startOffset).orElse(0L);
  }

  public long endOffset() {
    return chosen.map(InspectedLog::endOffset).orElse(0L);
  }

  /** Whether lost replicas may have committed other records than those at the log's end. */
  public boolean mayEndUncommitted() {
    return mayLackRecords
        && chosen.filter(log -> log.highWatermark() < log.endOffset()).isPresent();
  }

  /** Cut at the high watermark if the logs {@link #mayEndUncommitted}. */
  public SurvivingLogs withoutUncommittedEnd() {
    if (!mayEndUncommitted()) {
      return this;
    }
    InspectedLog log = chosen.orElseThrow();
    long end = log.highWatermark();
    var epochs = log.epochs().stream().filter(start -> start.offset() < end).toList();
    var cut =
        new InspectedLog(log.partition(), log.createdMs(), log.startOffset(), end, end, epochs);
    return new SurvivingLogs(
        Optional.of(cut), highestStartOffset, firstBatches, mayLackRecords, mayHaveOtherBranch);
  }

  /** The chosen log's first offset in the leader epoch of a record. */
  public long startOfEpochAt(long offset) {
    return chosen.stream()
        .flatMap(log -> log.epochs().stream())
        .mapToLong(OffsetAndEpoch::offset)
        .filter(start -> start <= offset)
        .reduce(startOffset(), Math::max);
  }

  /** Whether the leader epochs show two histories. A leader would then give up its log. */
  public boolean contradicts(TierPointer pointer) {
    if (startOffset() == endOffset() || pointer.endOffset() == 0 || pointer.lastEpoch() < 0) {
      return false;
    }
    InspectedLog log = chosen.orElseThrow();
    long last = pointer.endOffset() - 1;
    if (last >= endOffset()) {
      return log.lastEpoch() > pointer.lastEpoch();
    }
    return last < startOffset()
        ? hasEpochBelow(pointer.lastEpoch())
        : log.epochAt(last) != pointer.lastEpoch();
  }

  /** Whether the chosen log has a record of an earlier leader epoch. */
  public boolean hasEpochBelow(int leaderEpoch) {
    int first = chosen.map(log -> log.epochAt(log.startOffset())).orElse(-1);
    return first >= 0 && first < leaderEpoch;
  }
}
