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
 * @param hasUnmarkedRival whether the partition also has uploads of a history that a claim has
 *     removed. That history may be this cluster's.
 */
record PartitionProof(
    Bucket bucket,
    History history,
    TiersImage tiers,
    TierPointer committed,
    SurvivingLogs logs,
    boolean topicHasLogs,
    boolean hasUnmarkedRival) {

  /** Whether the logs have other committed records at offsets of the upload. */
  boolean refutes(FoundPartition found) {
    return !logs.mayEndUncommitted() && differsFromTheLogs(found);
  }

  private boolean differsFromTheLogs(FoundPartition found) {
    return logs.contradicts(found.tierPointer()) || hasEqualBatch(found).equals(Optional.of(false));
  }

  /** Whether the logs have the upload's last records, or the cluster has removed these records. */
  boolean confirmsRecords(FoundPartition found) {
    long end = found.tierPointer().endOffset();
    return end <= logs.startOffset()
        ? !mayBeRivals(found)
        : end <= logs.endOffset() && hasEqualBatch(found).orElse(false);
  }

  private boolean mayBeRivals(FoundPartition found) {
    return hasUnmarkedRival
        && UploadedBatches.of(bucket, found).mark().filter(tiers::isOwn).isEmpty();
  }

  /** Compares the last leader epoch that both have. Empty if either lacks its first batch. */
  private Optional<Boolean> hasEqualBatch(FoundPartition found) {
    long last = Math.min(found.tierPointer().endOffset(), logs.endOffset()) - 1;
    if (last < logs.startOffset()) {
      return Optional.empty();
    }
    long offset = logs.startOfEpochAt(last);
    List<Long> local =
        logs.firstBatches().stream()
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
    return !logs.mayLackRecords()
        && upload.startOffset() > Math.max(logs.highestStartOffset(), committed.startOffset());
  }

  /** Empty if the metadata knows the upload, or nothing suggests another cluster's upload. */
  Optional<Reason> doubt(FoundPartition found) {
    TierPointer upload = found.tierPointer();
    if (upload.generation() <= committed.generation()) {
      return Optional.empty();
    }
    if (logs.mayEndUncommitted() && differsFromTheLogs(found)) {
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
    // A copy's first start looks like a restart, and its original goes on with their shared mark.
    Optional<Mark> shared = UploadedBatches.of(bucket, found).mark().filter(history::mayShare);
    if (shared.isPresent()) {
      return Optional.of(
          shared.get().round() < tiers.ownership().lastRound()
              ? Reason.NOT_COMMITTED
              : Reason.SHARED_MARK);
    }
    return endsBeyondTheLogs(upload) ? Optional.of(Reason.NO_LOGS) : Optional.empty();
  }
}
