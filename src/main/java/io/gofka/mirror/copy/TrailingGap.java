package io.gofka.mirror.copy;

import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;

/**
 * Finds out that the source has no batch between an offset and its high watermark, because its
 * cleaner has removed the last batches (KAFKA-17076). The source shows this only by empty answers,
 * which can also mean that other partitions took all the room, or that a read was slow. So the
 * answers have to stay empty for {@link MirroredPartition#CONFIRM_MS}, and then for a fetch that
 * rules out both.
 */
final class TrailingGap {
  /** A batch has to fit into the 31 bits of a segment's relative offsets. */
  private static final long MAX_BATCH_OFFSETS = 1 << 30;

  private record Seen(long offset, long highWatermark, long sinceMs) {}

  /** Null unless the last answer was empty below the high watermark. */
  private Seen seen;

  private boolean isConfirmed;

  void onEmptyAnswer(Fetch fetch, long highWatermark, long nowMs) {
    if (seen == null || fetch.offset() < seen.offset || highWatermark != seen.highWatermark) {
      seen = new Seen(fetch.offset(), highWatermark, nowMs);
      isConfirmed = false;
    } else {
      isConfirmed |= fetch.confirmsGap();
    }
  }

  void forget() {
    seen = null;
    isConfirmed = false;
  }

  boolean needsConfirmation(long nowMs) {
    return seen != null && !isConfirmed && nowMs - seen.sinceMs >= MirroredPartition.CONFIRM_MS;
  }

  boolean isConfirmed() {
    return isConfirmed;
  }

  /** The empty batch that makes the local log end where the gap ends. */
  static ByteBuf closingBatch(long startOffset, long endOffset) {
    return Filler.withoutProducer(Math.max(startOffset, endOffset - MAX_BATCH_OFFSETS), endOffset);
  }

  static boolean isClosingBatch(BatchHeader batch) {
    ByteBuf closing = closingBatch(batch.baseOffset(), batch.lastOffset() + 1);
    return batch.equals(BatchHeader.of(new RecordBatch(closing, 0)));
  }
}
