package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.log.segment.SegmentIndexer;
import io.gofka.log.segment.SegmentSummary;
import io.gofka.log.segment.SparseIndex;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A new segment that compaction or a repair writes as {@code *.cleaned}, for a {@link SegmentSwap}.
 * For one worker at a time; has to be closed.
 */
final class CleanedSegment {
  private final Target target;
  private final DiskFile file;
  private final SegmentIndexer indexer;
  private final ByteBuf buffer;
  private final int bufferBytes;
  private final IntConsumer onWritten;
  private int written;

  /** Where the segment is written. */
  record Target(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      long baseOffset,
      int indexIntervalBytes) {
    String path() {
      return LogFiles.segment(folder, baseOffset) + LogFiles.CLEANED;
    }

    private String indexPath() {
      return LogFiles.index(folder, baseOffset) + LogFiles.CLEANED;
    }

    /** Creates an empty file. */
    DiskFile create() throws IOException {
      disk.delete(path());
      return disk.open(path());
    }

    /** Removes a segment that is not going to be put in place. */
    void discard() throws IOException {
      disk.delete(path());
      disk.delete(indexPath());
    }
  }

  /**
   * Takes ownership of the file and the buffer.
   *
   * @param buffer empty; it is written whenever it has reached its first capacity
   * @param onWritten called with the size of each write
   */
  CleanedSegment(Target target, DiskFile file, ByteBuf buffer, IntConsumer onWritten) {
    this.target = target;
    this.file = file;
    this.indexer =
        new SegmentIndexer(
            target.baseOffset, SegmentSummary.empty(target.baseOffset), new SparseIndex());
    this.buffer = buffer;
    this.bufferBytes = buffer.capacity();
    this.onWritten = onWritten;
  }

  void add(RecordBatch batch) throws IOException {
    int from = buffer.writerIndex();
    buffer.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
    onAppended(from);
  }

  /** The caller may append one batch to the buffer, and then calls {@link #onAppended}. */
  ByteBuf buffer() {
    return buffer;
  }

  /**
   * @param from the buffer's writer index before the batch
   */
  void onAppended(int from) throws IOException {
    int size = buffer.writerIndex() - from;
    if ((long) indexer.sizeBytes() + size > Integer.MAX_VALUE) {
      throw new IOException(
          target.path() + " would have more than " + Integer.MAX_VALUE + " bytes");
    }
    if (size > 0) {
      indexer.add(new RecordBatch(buffer, from), target.indexIntervalBytes);
    }
    if (buffer.readableBytes() >= bufferBytes) {
      write();
    }
  }

  private void write() throws IOException {
    int length = buffer.readableBytes();
    if (length > 0) {
      file.write(buffer, buffer.readerIndex(), length, written);
      written += length;
      buffer.clear();
      onWritten.accept(length);
    }
  }

  /** Makes the segment durable, with its index. */
  void complete(long nextBaseOffset, List<AbortedTransaction> aborted) throws IOException {
    write();
    indexer.coverUpTo(nextBaseOffset);
    indexer.abortedTransactions(aborted.size());
    file.sync();
    target.disk.replace(
        target.indexPath(),
        IndexFile.encode(
            target.partition, target.baseOffset, indexer.summary(), indexer.index(), aborted));
  }

  Indexed indexed() {
    return new Indexed(indexer.summary(), indexer.index());
  }

  void close() {
    buffer.release();
    file.release();
  }
}
