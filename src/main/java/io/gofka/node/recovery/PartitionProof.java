package io.gofka.node.recovery;

import io.gofka.log.tier.restore.FoundPartition;
import io.gofka.log.tier.restore.History;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.recovery.Inspection.FirstBatch;
import io.gofka.metadata.recovery.SurvivingLogs;
import io.gofka.node.recovery.Doubt.Reason;
import io.gofka.platform.bucket.Bucket;
import java.util.List;
import java.util.Optional;

/**
 * What the logs and the metadata prove about one partition's uploads in a history. Blocks.
 *
 * <p>A copy of a cluster begins new leader epochs when it starts. So if the logs and an upload have
 * the same batch at the start of a leader epoch, their other records of that epoch are equal too.
 *
 * @param committed the pointer in the metadata
 * @param topicHasLogs false if the topic was deleted or empty, or all its replicas are lost
 * @param hasRival whether the partition also has uploads of another history
 * @param isOnlyMarked whether the bucket has the marks of only this history. A claim has then
 *     removed the marks of a rival, which may be this cluster.
 */
record PartitionProof(
    Bucket bucket,
    History history,
    TiersImage tiers,
    TierPointer committed,
    SurvivingLogs logs,
    boolean topicHasLogs,
    boolean hasRival,
    boolean isOnlyMarked) {

  /** Whether the logs have other committed records at offsets of the upload. */
  boolean refutes(FoundPartition found) {
    return differsFrom(logs.withoutUncommittedEnd(), found);
  }

  private boolean differsFrom(SurvivingLogs compared, FoundPartition found) {
    return compared.contradicts(found.tierPointer())
        || hasEqualBatch(compared, found).equals(Optional.of(false));
  }

  /** Whether the logs have the upload's last records, or the cluster has removed these records. */
  boolean confirmsRecords(FoundPartition found) {
    long end = found.tierPointer().endOffset();
    return end <= logs.startOffset()
        ? !mayBeRivals(found) && !leavesGapBesideARival(found)
        : end <= logs.endOffset() && hasEqualBatch(logs, found).orElse(false);
  }

  /** The rival may have uploaded the gap's records, and may be this cluster. */
  private boolean leavesGapBesideARival(FoundPartition found) {
    return hasRival && found.tierPointer().nextOffset() < logs.startOffset();
  }

  private boolean mayBeRivals(FoundPartition found) {
    return hasRival
        && isOnlyMarked
        && UploadedBatches.of(bucket, found).mark().filter(tiers::isOwn).isEmpty();
  }

  /** Compares the last leader epoch that both have. Empty if either lacks its first batch. */
  private Optional<Boolean> hasEqualBatch(SurvivingLogs compared, FoundPartition found) {
    long last = Math.min(found.tierPointer().endOffset(), compared.endOffset()) - 1;
    if (last < compared.startOffset()) {
      return Optional.empty();
    }
    long offset = compared.startOfEpochAt(last);
    List<Long> local =
        compared.firstBatches().stream()
            .filter(batch -> batch.offset() == offset)
            .map(FirstBatch::crc)
            .toList();
    return local.isEmpty()
        ? Optional.empty()
        : UploadedBatches.of(bucket, found).crcAt(offset).map(local::contains);
  }

  /** Only committed records are uploaded, but a power failure can shorten all logs. */
  boolean endsBeyondTheLogs(TierPointer upload) {
    return !logs.mayLackRecords()
        && upload.endOffset() > Math.max(logs.endOffset(), committed.endOffset());
  }

  boolean hasDeletedRecordsOfTheLogs(TierPointer upload) {
    return !logs.mayLackRecords() && startsBeyondTheLogs(upload);
  }

  private boolean startsBeyondTheLogs(TierPointer upload) {
    return upload.startOffset() > Math.max(logs.highestStartOffset(), committed.startOffset());
  }

  /**
   * The logs show no deletion of records that were only in the bucket. They can only prove who has
   * deleted: a leader whose own leader epoch they have, with the same batch.
   */
  private boolean hasUnprovenDeletions(FoundPartition found) {
    TierPointer upload = found.tierPointer();
    boolean isFromOwnLeader =
        upload.lastEpoch() == found.pointer().leaderEpoch()
            && upload.endOffset() <= logs.endOffset()
            && hasEqualBatch(logs, found).orElse(false);
    return upload.startOffset() > committed.startOffset() && !isFromOwnLeader;
  }

  /** Empty if the metadata knows the upload, or nothing suggests another cluster's upload. */
  Optional<Reason> doubt(FoundPartition found) {
    TierPointer upload = found.tierPointer();
    if (upload.generation() <= committed.generation()) {
      return Optional.empty();
    }
    if (logs.mayEndUncommitted() && differsFrom(logs, found)) {
      return Optional.of(Reason.DIFFERS_FROM_A_STALE_LOG);
    }
    if (topicHasLogs && (endsBeyondTheLogs(upload) || hasDeletedRecordsOfTheLogs(upload))) {
      return Optional.of(Reason.AHEAD_OF_THE_LOGS);
    }
    if (upload.startOffset() <= committed.startOffset() && confirmsRecords(found)) {
      return Optional.empty();
    }
    if (mayBeRivals(found) && !confirmsRecords(found)) {
      return Optional.of(Reason.UNMARKED_RIVAL);
    }
    if (history.hasPartedFrom(tiers.lineage())) {
      return Optional.of(Reason.OTHER_MARKS);
    }
    // A copy's first start looks like a restart: both begin a new run of marks.
    Optional<Mark> mark = UploadedBatches.of(bucket, found).mark();
    if (mark.filter(it -> !tiers.lineage().lastRounds().containsKey(it.run())).isPresent()
        && (hasUnprovenDeletions(found)
            || (logs.mayLackRecords()
                && (startsBeyondTheLogs(upload) || !confirmsRecords(found))))) {
      return Optional.of(Reason.LATER_START);
    }
    // The copy's original goes on with their shared mark.
    Optional<Mark> shared = mark.filter(history::mayShare);
    if (shared.isPresent()) {
      return Optional.of(
          shared.get().round() < tiers.ownership().lastRound()
              ? Reason.NOT_COMMITTED
              : Reason.SHARED_MARK);
    }
    if (leavesGapBesideARival(found)) {
      return Optional.of(Reason.SHARED_MARK);
    }
    return endsBeyondTheLogs(upload) ? Optional.of(Reason.NO_LOGS) : Optional.empty();
  }
}
