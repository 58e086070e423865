package io.gofka.metadata.election;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.PartitionImage;
import java.util.List;

/**
 * One replica's log, while nothing changes it.
 *
 * @param createdMs wall clock: when the folder was created
 * @param endOffset equals {@code startOffset} if the log has no leader epoch
 * @param highWatermark as last stored, so it may be too low
 * @param epochs the start of each leader epoch that has records
 */
public record InspectedLog(
    TopicIdPartition partition,
    long createdMs,
    long startOffset,
    long endOffset,
    long highWatermark,
    List<OffsetAndEpoch> epochs) {

  public InspectedLog {
    epochs = List.copyOf(epochs);
  }

  /** The leader epoch of the last record, -1 without records. */
  public int lastEpoch() {
    return epochAt(endOffset - 1);
  }

  /** The leader epoch of a record, -1 if the log doesn't have the offset. */
  public int epochAt(long offset) {
    int epoch = -1;
    for (OffsetAndEpoch start : epochs) {
      if (start.offset() <= offset && offset < endOffset) {
        epoch = start.leaderEpoch();
      }
    }
    return epoch;
  }

  /**
   * The offset up to which both logs are equal (KIP-279). Records that either log has deleted were
   * committed, and count as equal, except to the records of a recovery that it has missed.
   */
  public long commonEndOffset(InspectedLog other) {
    long common = Math.max(startOffset, other.startOffset);
    for (OffsetAndEpoch start : epochs) {
      int epoch = start.leaderEpoch();
      common = Math.max(common, Math.min(endOf(epoch), other.endOf(epoch)));
    }
    return Math.min(common, Math.min(comparableEndOffset(other), other.comparableEndOffset(this)));
  }

  /** The end of the records that are not from a later recovery than all of the other log's. */
  private long comparableEndOffset(InspectedLog other) {
    int last = other.lastEpoch();
    return epochs.stream()
        .filter(
            start -> last >= 0 && start.leaderEpoch() - last >= PartitionImage.RECOVERY_EPOCH_GAP)
        .mapToLong(OffsetAndEpoch::offset)
        .findFirst()
        .orElse(endOffset);
  }

  public boolean isPrefixOf(InspectedLog other) {
    return commonEndOffset(other) == endOffset;
  }

  /**
   * Whether this log has all committed records of another log, of which only the end is known.
   *
   * @param end with the leader epoch of the last record; the offset is -1 if it is unknown
   */
  boolean covers(OffsetAndEpoch end) {
    boolean hasMissedRecovery =
        lastEpoch() >= 0 && end.leaderEpoch() - lastEpoch() >= PartitionImage.RECOVERY_EPOCH_GAP;
    if (end.offset() < 0 || end.offset() > endOffset || hasMissedRecovery) {
      return false;
    }
    if (end.offset() <= startOffset || end.leaderEpoch() < 0) {
      return true; // One of the logs has deleted all these records.
    }
    int epoch = epochAt(end.offset() - 1);
    boolean hasReplacedLastRecord = epoch > end.leaderEpoch() && highWatermark >= end.offset();
    return epoch == end.leaderEpoch() || hasReplacedLastRecord;
  }

  /** Where each leader epoch ends that has records from this offset on; oldest first. */
  public List<OffsetAndEpoch> epochEndsAbove(long offset) {
    return epochs.stream()
        .map(start -> new OffsetAndEpoch(endOf(start.leaderEpoch()), start.leaderEpoch()))
        .filter(end -> end.offset() > offset)
        .toList();
  }

  /** The log without the records of its last leader epoch; it must have records. */
  InspectedLog withoutLastEpoch() {
    int last = epochs.size() - 1;
    long end = epochs.get(last).offset();
    return new InspectedLog(
        partition,
        createdMs,
        startOffset,
        end,
        Math.min(highWatermark, end),
        epochs.subList(0, last));
  }

  /** -1 if the log has no record of the epoch. */
  private long endOf(int epoch) {
    for (int i = 0; i < epochs.size(); i++) {
      if (epochs.get(i).leaderEpoch() == epoch) {
        return i + 1 < epochs.size() ? epochs.get(i + 1).offset() : endOffset;
      }
    }
    return -1;
  }
}
