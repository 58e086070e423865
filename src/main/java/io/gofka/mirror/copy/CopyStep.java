package io.gofka.mirror.copy;

import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What a {@link MirroredPartition} asks its owner to do. Each step names the event that answers it;
 * any step may be answered with {@link MirroredPartition#onFailed} instead.
 */
public sealed interface CopyStep {
  /** A request to the source. */
  sealed interface AtSource extends CopyStep {}

  /** A request to the active controller. */
  sealed interface AtController extends CopyStep {}

  /**
   * @param epoch -1 if the source doesn't tell it
   * @param topicId at the source; zero if it has no topic ids
   */
  record SourceLeader(int nodeId, int epoch, UUID topicId) {}

  /** Asks the source's metadata. Answered by {@code onLeader} or {@code onTopicMissing}. */
  record FindLeader() implements AtSource {}

  /**
   * Answered by {@code onFetched} or {@code onOutOfRange}.
   *
   * @param confirmsGap whether an empty answer counts only if neither a lack of room nor a slow
   *     read explains it
   */
  record Fetch(SourceLeader leader, long offset, boolean confirmsGap) implements AtSource {
    public Fetch(SourceLeader leader, long offset) {
      this(leader, offset, false);
    }
  }

  /** Asks for the source's earliest and latest offset. Answered by {@code onRange}. */
  record FindRange(SourceLeader leader) implements AtSource {}

  /** Asks where the local log begins and ends. Answered by {@code onLocalLog}. */
  record FindEnd() implements CopyStep {}

  /**
   * Asks for an {@link Alignment} of fetched batches that don't continue the local log by their
   * headers. Answered by {@code onAligned}.
   *
   * @param comparedOffset the last offset of the local batch that has to be read for it
   */
  record Align(long logEndOffset, OptionalLong comparedOffset, List<RecordBatch> fetched)
      implements CopyStep {}

  /**
   * Answered by {@code onDone} when the batches are committed.
   *
   * @param logEndOffset where the local log has to end
   * @param records whole batches with correct CRCs; a slice of the source's answer
   */
  record Append(long logEndOffset, ByteBuf records) implements CopyStep {}

  /**
   * Deletes local records. For a start beyond the log's end, a filler is appended after the
   * deletion, and the start moves past it. Answered by {@code onDone}.
   */
  record MoveStart(long logEndOffset, long logStartOffset) implements CopyStep {}

  /**
   * Tells the controller that the topic may have missed deletions, or a loss at the source.
   * Answered by {@code onDone}.
   *
   * @param next follows only then, because no later leader would see what these batches lack
   */
  record ReportUnsure(Append next) implements AtController {}

  /** Asks the controller to stop the topic. Answered by {@code onDone}. */
  record Stop(StopReason reason, String detail) implements AtController {}

  /** Aborts open transactions, waits for the commit, and syncs. Answered by {@code onDone}. */
  record End() implements CopyStep {}

  /** Tells the controller that the partition has ended. Answered by {@code onDone}. */
  record ReportEnd() implements AtController {}
}
