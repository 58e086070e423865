package io.gofka.coordinator.share.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadResult;
import io.vertx.core.Future;
import java.util.List;

/**
 * Reads the log for one share partition. When there is nothing to read, one read waits in the log
 * for all members, and the append that ends it lets them try again.
 */
final class LogReadsShell {
  private static final int WATCH_MS = 30_000;

  /** A log with too many waiting reads answers at once; that must not become a busy loop. */
  private static final int MIN_EMPTY_WATCH_MS = 100;

  private static final int MIN_READ_BYTES = 64 << 10;
  private static final int FIRST_READ_BYTES = 1 << 20;
  private static final int MAX_READ_BYTES = 8 << 20;

  /** Above this much in unsent answers of one verticle, each read returns a single batch. */
  private static final long MAX_HELD_BYTES = 64 << 20;

  private static final long NO_WATCH = 0;

  private final BrokerShell broker;
  private final TopicIdPartition partition;
  private final int leaderEpoch;
  private final Runnable onReadable;
  private long watchId = NO_WATCH;
  private long watchedOffset;
  private long bytesPerRecord;

  LogReadsShell(
      BrokerShell broker, TopicIdPartition partition, int leaderEpoch, Runnable onReadable) {
    this.broker = broker;
    this.partition = partition;
    this.leaderEpoch = leaderEpoch;
    this.onReadable = onReadable;
  }

  /** Reads at least one batch if there is one. The caller owns the records, which are a buffer. */
  Future<ReadResult> read(long offset, int maxBytes, IsolationLevel isolation) {
    return ask(BrokerShell.nextReadId(), offset, maxBytes, 0, isolation, ReadRecords.Form.BUFFER);
  }

  /** About as many bytes as the records that a request may still get, judged by the last read. */
  int bytesFor(Allowance allowance) {
    return (int) Math.min(bytesFor(allowance.recordsLeft()), allowance.bytesLeft());
  }

  /** About as many bytes as this number of records, judged by the last read. */
  int bytesFor(long records) {
    if (broker.heldBytes() > MAX_HELD_BYTES) {
      return 1;
    }
    return bytesPerRecord == 0
        ? FIRST_READ_BYTES
        : (int) Math.min(MAX_READ_BYTES, records * bytesPerRecord) + MIN_READ_BYTES;
  }

  /** Skipping more records than this takes longer than another read. */
  long recordsInSmallestRead() {
    return 1 + MIN_READ_BYTES / Math.max(1, bytesPerRecord);
  }

  /** The most that a request may collect from several reads. */
  long maxBytes(Allowance allowance) {
    return Math.min(MAX_READ_BYTES, allowance.bytesLeft());
  }

  void onRead(List<LogBatch> batches) {
    LogBatch first = batches.get(0);
    LogBatch last = batches.get(batches.size() - 1);
    long offsets = Math.max(1, last.endOffset() - first.firstOffset());
    bytesPerRecord = 1 + (last.endPosition() - first.position()) / offsets;
  }

  /** Whether a read at this offset is known to return nothing. */
  boolean isExhaustedAt(long offset) {
    return watchId != NO_WATCH && watchedOffset <= offset;
  }

  /** Waits for records from an offset on, in place of an earlier wait. */
  void watch(long offset, IsolationLevel isolation) {
    if (watchId != NO_WATCH && watchedOffset == offset) {
      return;
    }
    stopWatching();
    long id = BrokerShell.nextReadId();
    long beganMs = broker.nowMs();
    watchId = id;
    watchedOffset = offset;
    ask(id, offset, 1, WATCH_MS, isolation, ReadRecords.Form.SENDABLE)
        .onComplete(
            read -> {
              boolean isEmpty = read.failed() || read.result().records().size() == 0;
              if (read.succeeded()) {
                read.result().records().release();
              }
              if (isEmpty && id == watchId && broker.nowMs() - beganMs < MIN_EMPTY_WATCH_MS) {
                broker.after(MIN_EMPTY_WATCH_MS, () -> onWatchEnded(id));
              } else {
                onWatchEnded(id);
              }
            });
  }

  /** If the records at an offset are awaited, reads from an earlier offset on wait for them too. */
  void extendWatch(long offset, long earlierOffset) {
    if (watchedOffset == offset) {
      watchedOffset = Math.min(offset, earlierOffset);
    }
  }

  private void onWatchEnded(long id) {
    if (id == watchId) {
      watchId = NO_WATCH;
      onReadable.run();
    }
  }

  void stopWatching() {
    if (watchId != NO_WATCH) {
      broker
          .askLog(LogAddresses.LOG_COMPLETE_READ, partition, new ReadRecords.CompleteRead(watchId))
          .otherwiseEmpty(); // The shard is gone, and with it the read.
      watchId = NO_WATCH;
    }
  }

  private Future<ReadResult> ask(
      long id,
      long offset,
      int maxBytes,
      int waitMs,
      IsolationLevel isolation,
      ReadRecords.Form form) {
    var read = new ReadRecords.PartitionRead(partition, offset, maxBytes, leaderEpoch, -1);
    var request = new ReadRecords(id, List.of(read), 1, maxBytes, waitMs, isolation, form);
    return broker.askLog(LogAddresses.LOG_READ, partition, request).map(results -> results.get(0));
  }
}
