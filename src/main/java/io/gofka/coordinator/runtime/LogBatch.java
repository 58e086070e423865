package io.gofka.coordinator.runtime;

import io.gofka.log.message.ReadResult;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * What a reader needs to know of a record batch that was read from the log.
 *
 * @param endOffset the first offset after the batch
 * @param position of the batch in the bytes that were read
 * @param deliverable false for control batches, empty ones, and those of aborted transactions
 */
public record LogBatch(
    long firstOffset, long endOffset, int position, int sizeInBytes, boolean deliverable) {

  /**
   * Reads the headers of whole batches, which the log has verified.
   *
   * @param aborted the transactions whose records are not to be delivered
   */
  public static List<LogBatch> scan(ByteBuf bytes, List<ReadResult.AbortedTransaction> aborted) {
    PriorityQueue<ReadResult.AbortedTransaction> ahead =
        new PriorityQueue<>(Comparator.comparingLong(ReadResult.AbortedTransaction::firstOffset));
    ahead.addAll(aborted);
    Set<Long> abortingProducers = new HashSet<>();
    List<LogBatch> batches = new ArrayList<>();
    for (int position = bytes.readerIndex(); position < bytes.writerIndex(); ) {
      RecordBatch batch = new RecordBatch(bytes, position);
      while (!ahead.isEmpty() && ahead.peek().firstOffset() <= batch.lastOffset()) {
        abortingProducers.add(ahead.poll().producerId());
      }
      if (batch.isControl()) {
        abortingProducers.remove(batch.producerId());
      }
      boolean isAborted = batch.isTransactional() && abortingProducers.contains(batch.producerId());
      boolean deliverable = !batch.isControl() && !isAborted && batch.recordsCount() > 0;
      batches.add(
          new LogBatch(
              batch.baseOffset(), batch.nextOffset(), position, batch.sizeInBytes(), deliverable));
      position += batch.sizeInBytes();
    }
    return batches;
  }

  public int endPosition() {
    return position + sizeInBytes;
  }
}
