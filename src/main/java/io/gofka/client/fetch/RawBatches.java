package io.gofka.client.fetch;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.record.OldMessages;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/**
 * The complete batches of one partition in one answer, as they are stored. They lie on the heap and
 * need no release.
 *
 * @param committed those that are neither control batches nor of a transaction that the answer
 *     names as aborted; only an answer to {@code read_committed} names any
 */
public record RawBatches(List<RecordBatch> all, List<RecordBatch> committed) {
  /**
   * @param offset that was asked for
   * @throws GofkaException.BadData when a batch is damaged
   */
  static RawBatches of(TopicPartition partition, long offset, PartitionData answer) {
    ByteBuf bytes =
        answer.records() == null ? Unpooled.EMPTY_BUFFER : (ByteBuf) answer.records().part();
    AbortedTransactions aborted =
        new AbortedTransactions(
            answer.abortedTransactions() == null ? List.of() : answer.abortedTransactions());
    List<RecordBatch> all = new ArrayList<>();
    List<RecordBatch> committed = new ArrayList<>();
    long position = offset;
    int at = bytes.readerIndex();
    while (at + RecordBatch.MAGIC_AT < bytes.writerIndex()) {
      RecordBatch batch = new RecordBatch(bytes, at);
      if (batch.magic() != RecordBatch.MAGIC) {
        throw FetchedBatches.damage(partition, position, OldMessages.whyUnreadable(batch));
      }
      if (!FetchedBatches.isComplete(bytes, at)) {
        break;
      }
      if (!batch.crcMatches()) {
        throw FetchedBatches.damage(partition, position, FetchedBatches.WRONG_CHECKSUM);
      }
      all.add(batch);
      if (!aborted.contains(batch) && !batch.isControl()) {
        committed.add(batch);
      }
      position = batch.nextOffset();
      at += batch.sizeInBytes();
    }
    return new RawBatches(all, committed);
  }

  /** The offset after the last batch; there must be one. */
  public long nextOffset() {
    return all.get(all.size() - 1).nextOffset();
  }
}
