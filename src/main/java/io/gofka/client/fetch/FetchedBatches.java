package io.gofka.client.fetch;

import io.gofka.client.GofkaException;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchResponse.AbortedTransaction;
import io.gofka.protocol.record.OldMessages;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;

/**
 * The records of one partition in one answer. A batch is checked when its turn comes, and decoded
 * record by record as they are taken. Control records are left out, and so are records of the
 * aborted transactions that the broker names.
 *
 * <p>Always stands before a batch with records for the reader, or at the end: {@link #position} is
 * behind everything that is left out.
 */
final class FetchedBatches implements AutoCloseable {
  static final String WRONG_CHECKSUM = "the checksum of the batch is wrong";

  private final TopicPartition partition;
  private final ByteBuf bytes;
  private final AbortedTransactions aborted;
  private final int end;
  private final long nextOffset;
  private final int lastEpoch;
  private long position;
  private int at;
  private RecordBatch batch; // Null at the end, and before a damaged batch.
  private BatchRecords records; // Null until the first record of the batch is taken.
  private GofkaException damage;

  /**
   * @param position the first offset to return
   * @param bytes batches, the last of which may be incomplete
   */
  FetchedBatches(
      TopicPartition partition, long position, ByteBuf bytes, List<AbortedTransaction> aborted) {
    this.partition = partition;
    this.position = position;
    this.bytes = bytes;
    this.aborted = new AbortedTransactions(aborted);
    this.at = bytes.readerIndex();
    int index = at;
    long next = position;
    int epoch = RecordBatch.NO_LEADER_EPOCH;
    while (isComplete(bytes, index)) {
      RecordBatch complete = new RecordBatch(bytes, index);
      next = Math.max(next, complete.nextOffset());
      epoch = complete.partitionLeaderEpoch();
      index += complete.sizeInBytes();
    }
    this.end = index;
    this.nextOffset = next;
    this.lastEpoch = epoch;
    findRecords();
  }

  static boolean isComplete(ByteBuf bytes, int index) {
    int left = bytes.writerIndex() - index;
    if (left < RecordBatch.HEADER_BYTES) {
      return false;
    }
    int length = bytes.getInt(index + RecordBatch.LENGTH_AT);
    return length >= RecordBatch.HEADER_BYTES - RecordBatch.LOG_OVERHEAD_BYTES
        && length <= left - RecordBatch.LOG_OVERHEAD_BYTES;
  }

  /** Where the next fetch goes on. */
  long nextOffset() {
    return nextOffset;
  }

  /** Leader epoch of the last batch; -1 when there is none. */
  int lastEpoch() {
    return lastEpoch;
  }

  /** Tells the leader epochs of all batches, also of those that are left out. */
  void tellEpochs(FetchedLog log) {
    for (int index = bytes.readerIndex(); index < end; ) {
      RecordBatch each = new RecordBatch(bytes, index);
      log.onBatch(each.baseOffset(), each.partitionLeaderEpoch());
      index += each.sizeInBytes();
    }
  }

  /** The offset that {@link #take} continues at. */
  long position() {
    return position;
  }

  /** Size of the batches that aren't finished. */
  int bytesLeft() {
    return end - at;
  }

  /** Whether {@link #take} has neither a record nor a failure left. */
  boolean isAtEnd() {
    return batch == null && damage == null;
  }

  /**
   * The next record; null at the end.
   *
   * @throws GofkaException.BadData when the next batch is damaged
   */
  StoredRecord take() {
    while (batch != null) {
      try {
        if (records == null) {
          records = new BatchRecords(partition, batch);
        }
        StoredRecord record = records.next(position);
        if (record != null) {
          position = record.offset() + 1;
        }
        if (record == null || records.isAtEnd()) {
          pass();
          findRecords();
        }
        if (record != null) {
          return record;
        }
      } catch (IOException invalid) {
        damaged(invalid.getMessage());
      } catch (OutOfMemoryError tooLarge) {
        close(); // The batch is decoded again next time, so that this record isn't left out.
        throw tooLarge;
      }
    }
    if (damage != null) {
      throw damage;
    }
    return null;
  }

  private void findRecords() {
    while (at < end) {
      batch = new RecordBatch(bytes, at);
      if (batch.magic() != RecordBatch.MAGIC) {
        damaged(OldMessages.whyUnreadable(batch));
        return;
      }
      if (!batch.crcMatches()) {
        damaged(WRONG_CHECKSUM);
        return;
      }
      if (!aborted.contains(batch) && hasRecords(batch)) {
        return;
      }
      pass();
    }
    // Such bytes would never look complete, however much is fetched.
    int magicAt = end + RecordBatch.MAGIC_AT;
    if (magicAt < bytes.writerIndex() && bytes.getByte(magicAt) < 0) {
      damaged(OldMessages.whyUnreadable(new RecordBatch(bytes, end)));
    }
  }

  /** Compaction keeps some batches without their records. */
  private boolean hasRecords(RecordBatch candidate) {
    return !candidate.isControl()
        && candidate.recordsCount() > 0
        && candidate.nextOffset() > position;
  }

  private void pass() {
    position = Math.max(position, batch.nextOffset());
    at += batch.sizeInBytes();
    close();
    batch = null;
  }

  private void damaged(String reason) {
    close();
    batch = null;
    damage = damage(partition, position, reason);
  }

  static GofkaException damage(TopicPartition partition, long offset, String reason) {
    return new GofkaException.BadData(
        partition + " can't be read at offset " + offset + ": " + reason, null);
  }

  @Override
  public void close() {
    if (records != null) {
      records.close();
      records = null;
    }
  }
}
