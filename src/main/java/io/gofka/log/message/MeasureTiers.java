package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import java.util.List;

/**
 * Asks for one broker's part of the status of tiered storage.
 *
 * @param maxCheckAgeMs if the last check of the bucket is older, the answer waits some seconds for
 *     another
 */
public record MeasureTiers(long maxCheckAgeMs) {
  /** For users. */
  public static final MeasureTiers CHECKED = new MeasureTiers(5_000);

  /** Never waits for the bucket. */
  public static final MeasureTiers UNCHECKED = new MeasureTiers(Long.MAX_VALUE);

  /**
   * @param bucketProblem a sentence; empty if the last check reached the bucket
   * @param failedCalls of the bucket, and of the controllers for commits, since the start
   * @param partitions the tiered ones that this broker leads, in order
   * @param upkeepProblem why deletions, marks or loans stand still; empty if they don't
   * @param hasConflict whether a copy of the cluster has used the bucket
   */
  public record Status(
      String bucketProblem,
      long failedCalls,
      List<Partition> partitions,
      String upkeepProblem,
      boolean hasConflict) {}

  /**
   * @param startOffset as clients see it
   * @param uploadedEndOffset after the last uploaded batch; the bucket has no records unless it is
   *     above the start
   * @param bucketBytes 0 until the leader has read the manifest
   * @param waitingBytes of records that are not uploaded; 0 while uploads are disabled
   * @param oldestWaitingMs an age
   * @param overdueMs the part of that age in which an upload was due
   * @param problem of uploads, or else of a recent read from the bucket; empty for none
   * @param isManifestRead until then, borrowed folders may be missing
   * @param borrowedFolders topic folders of other clusters that it still reads
   */
  public record Partition(
      TopicIdPartition id,
      long startOffset,
      long localStartOffset,
      long uploadedEndOffset,
      long bucketBytes,
      long localBytes,
      long waitingBytes,
      long oldestWaitingMs,
      long overdueMs,
      String problem,
      boolean isManifestRead,
      List<String> borrowedFolders) {}
}
