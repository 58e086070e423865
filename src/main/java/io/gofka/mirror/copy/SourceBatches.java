package io.gofka.mirror.copy;

import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * The usable beginning of the records in a source's answer.
 *
 * @param whole in ascending order, with correct CRCs
 * @param rest what follows them
 */
record SourceBatches(List<RecordBatch> whole, Rest rest) {
  enum Rest {
    /** Nothing, or a batch that the size limit has cut short. */
    NONE,
    CORRUPT
  }

  /**
   * Leaves out batches that end before {@code fetchOffset}. No CRC covers a batch's offset, and one
   * that is too high would skip records for good. So none may lie beyond the high watermark; one
   * may lie at it, because Kafka notes it before it reads.
   */
  static SourceBatches of(ByteBuf records, long fetchOffset, long highWatermark) {
    List<RecordBatch> whole = new ArrayList<>();
    long nextOffset = 0;
    int at = records.readerIndex();
    while (records.writerIndex() - at > RecordBatch.MAGIC_AT) {
      RecordBatch batch = new RecordBatch(records, at);
      if (batch.magic() != RecordBatch.MAGIC || batch.sizeInBytes() < RecordBatch.HEADER_BYTES) {
        return new SourceBatches(whole, Rest.CORRUPT);
      }
      if (batch.sizeInBytes() > records.writerIndex() - at) {
        break;
      }
      if (batch.baseOffset() < nextOffset) { // Either of the two offsets may be the wrong one.
        return new SourceBatches(whole.subList(0, Math.max(0, whole.size() - 1)), Rest.CORRUPT);
      }
      if (!batch.crcMatches()
          || batch.baseOffset() > highWatermark
          || batch.nextOffset() <= batch.baseOffset()) {
        return new SourceBatches(whole, Rest.CORRUPT);
      }
      nextOffset = batch.nextOffset();
      if (nextOffset > fetchOffset) {
        whole.add(batch);
      }
      at += batch.sizeInBytes();
    }
    return new SourceBatches(whole, Rest.NONE);
  }

  /** The bytes of batches that follow each other in one buffer. */
  static ByteBuf slice(List<RecordBatch> batches) {
    RecordBatch first = batches.get(0);
    RecordBatch last = batches.get(batches.size() - 1);
    return first.bytes().slice(first.start(), last.start() + last.sizeInBytes() - first.start());
  }

  /** Whether the headers suffice to show it. The CRC of a compacted batch says nothing. */
  static boolean isSame(BatchHeader local, RecordBatch source) {
    boolean isCleaned =
        source.hasDeleteHorizon() || source.recordsCount() <= source.lastOffsetDelta();
    return hasSameOrigin(local, source) && (isCleaned || local.crc() == source.crc());
  }

  /** Compares what compaction keeps of a batch: its offsets and its producer. */
  static boolean hasSameOrigin(BatchHeader local, RecordBatch source) {
    return local.baseOffset() == source.baseOffset()
        && local.lastOffset() == source.lastOffset()
        && local.producerId() == source.producerId()
        && local.producerEpoch() == source.producerEpoch()
        && local.baseSequence() == source.baseSequence();
  }
}
