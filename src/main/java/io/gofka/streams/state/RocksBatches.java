package io.gofka.streams.state;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.rocksdb.WriteBatch;

/**
 * Reuses RocksDB's write batches, so there are only as many as have been filled at the same time.
 *
 * <p>A new batch for each write would allocate megabytes on whichever worker thread runs. With
 * glibc, each thread's arena keeps that memory, which can double what RocksDB needs.
 */
final class RocksBatches implements AutoCloseable {
  /** A larger batch is rare, and its memory isn't kept. */
  private static final long MAX_KEPT_BYTES = 16L << 20;

  private final Deque<WriteBatch> idle = new ConcurrentLinkedDeque<>();

  /** An empty batch, which the caller must {@link #giveBack}. */
  WriteBatch take() {
    WriteBatch batch = idle.pollFirst();
    return batch == null ? new WriteBatch() : batch;
  }

  void giveBack(WriteBatch batch) {
    if (batch.getDataSize() > MAX_KEPT_BYTES) {
      batch.close();
    } else {
      batch.clear();
      idle.addFirst(batch);
    }
  }

  /** All batches must have been given back. */
  @Override
  public void close() {
    idle.forEach(WriteBatch::close);
    idle.clear();
  }
}
