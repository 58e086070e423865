package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadResult.AbortedTransaction;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;

/**
 * The partitions of one read whose records are only in the bucket.
 *
 * @param maxBytes for all together; the first one with records returns at least one batch
 */
public record ReadRemote(List<Part> parts, int maxBytes) {
  /**
   * @param offset at or after the pointer's start, and before its end
   */
  public record Part(TopicIdPartition partition, TierPointer pointer, long offset, int maxBytes) {}

  /**
   * @param records whole batches, which the receiver releases; empty until they are downloaded
   * @param aborted the transactions with a record or their marker among them
   * @param failure a sentence with cause and remedy
   */
  public record Result(
      ByteBuf records, List<AbortedTransaction> aborted, Optional<String> failure) {
    public static final Result NOT_YET =
        new Result(Unpooled.EMPTY_BUFFER, List.of(), Optional.empty());

    public static Result failed(String sentence) {
      return new Result(Unpooled.EMPTY_BUFFER, List.of(), Optional.of(sentence));
    }

    /** The whole batches that fit, without a reference of their own. */
    public Result within(int maxBytes, boolean atLeastOneBatch) {
      int length = 0;
      long endOffset = 0;
      while (length < records.readableBytes()) {
        RecordBatch batch = new RecordBatch(records, length);
        if (length + batch.sizeInBytes() > maxBytes && !(atLeastOneBatch && length == 0)) {
          break;
        }
        length += batch.sizeInBytes();
        endOffset = batch.nextOffset();
      }
      long end = endOffset;
      var begun = aborted.stream().filter(one -> one.firstOffset() < end).toList();
      return new Result(records.slice(0, length), begun, failure);
    }
  }

  public ReadRemote {
    parts = List.copyOf(parts);
  }
}
