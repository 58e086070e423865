package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks a replica for batches that are damaged on the asking replica.
 *
 * @param endOffset the offset after the last damaged batch
 * @param emptiesAborted whether batches of aborted transactions must come without their records.
 *     The asking log may have compacted such records away, and forgotten their transaction.
 * @param isFromSetAside whether the broker reads its set-aside logs instead of its replica
 */
public record CopyBatches(
    TopicIdPartition partition,
    long startOffset,
    long endOffset,
    boolean emptiesAborted,
    boolean isFromSetAside) {

  /** A copy ends after about so many bytes. */
  public static final int USUAL_BYTES = 1 << 20;

  /** A larger batch is not copied, because it wouldn't fit into a message between nodes. */
  public static final int MAX_BYTES = 16 << 20;

  private static final long UNKNOWN_END = Long.MAX_VALUE - 1;

  public CopyBatches {
    if (startOffset < 0 || endOffset <= startOffset) {
      throw new IllegalArgumentException("no offsets from " + startOffset + " to " + endOffset);
    }
  }

  /** Asks the replica itself. */
  public CopyBatches(
      TopicIdPartition partition, long startOffset, long endOffset, boolean emptiesAborted) {
    this(partition, startOffset, endOffset, emptiesAborted, false);
  }

  /** The same request for a broker's set-aside logs. */
  public CopyBatches fromSetAside() {
    return new CopyBatches(partition, startOffset, endOffset, emptiesAborted, true);
  }

  /** For a log that can't be opened, and so doesn't know where its damage ends. */
  public static CopyBatches from(TopicIdPartition partition, long startOffset) {
    return new CopyBatches(partition, startOffset, UNKNOWN_END, false);
  }

  public boolean hasUnknownEnd() {
    return endOffset == UNKNOWN_END;
  }

  /**
   * All batches that the replica has between two offsets, verified.
   *
   * @param startOffset later than asked if the replica's first records are deleted, damaged or
   *     missing; earlier batches may be included
   * @param endOffset earlier than asked if the copy is full, or the next batch is damaged or
   *     missing; then it may be the start offset
   * @param batches on the heap; they need no release
   * @param leaderEpoch of the offset before {@link #provenEndOffset}; -1 if the replica lacks it
   */
  public record Copy(
      long startOffset, long endOffset, ByteBuf batches, int leaderEpoch, Source source) {

    /**
     * The replica has no intact batch before this offset, and tells nothing about later batches.
     */
    public static Copy none(long offset, Source source) {
      return new Copy(offset, offset, Unpooled.EMPTY_BUFFER, -1, source);
    }

    /** Whether the copy continues a log at this offset. */
    public boolean covers(long offset) {
      return startOffset <= offset && offset < endOffset;
    }

    /** The batches; empty unless all are complete, ascending, and match their CRCs. */
    public Optional<List<RecordBatch>> verifiedBatches() {
      List<RecordBatch> verified = new ArrayList<>();
      long nextOffset = 0;
      int position = batches.readerIndex();
      while (batches.writerIndex() - position >= RecordBatch.HEADER_BYTES) {
        RecordBatch batch = new RecordBatch(batches, position);
        if (batch.magic() != RecordBatch.MAGIC
            || batch.sizeInBytes() < RecordBatch.HEADER_BYTES
            || batch.sizeInBytes() > batches.writerIndex() - position
            || !batch.crcMatches()
            || batch.baseOffset() < nextOffset
            || batch.nextOffset() > endOffset) {
          return Optional.empty();
        }
        verified.add(batch);
        nextOffset = batch.nextOffset();
        position += batch.sizeInBytes();
      }
      return position == batches.writerIndex() ? Optional.of(verified) : Optional.empty();
    }

    /** The copy is right for a log that has the same history up to this offset. */
    public long provenEndOffset() {
      return source.provenEndOffset(endOffset);
    }
  }

  /**
   * The state of the answering log. The offsets are those of its {@code CleanerCheckpoint}.
   *
   * @param isDamaged whether the log has known damage anywhere
   * @param segmentsHash changes when compaction or a repair changes the log's batches. Copies with
   *     the same hash show one state of the log.
   */
  public record Source(
      long cleanOffset,
      long expiredEndOffset,
      long replacingEndOffset,
      long givenUpEndOffset,
      boolean isDamaged,
      long segmentsHash) {
    public static final Source UNCOMPACTED = new Source(0, 0, 0, 0, false, 0);

    public Source withDamage(boolean now) {
      return new Source(
          cleanOffset, expiredEndOffset, replacingEndOffset, givenUpEndOffset, now, segmentsHash);
    }

    /** See {@link Copy#provenEndOffset}. */
    public long provenEndOffset(long copyEndOffset) {
      return Math.max(copyEndOffset, replacingEndOffset);
    }
  }
}
