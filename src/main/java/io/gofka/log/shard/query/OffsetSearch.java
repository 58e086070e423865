package io.gofka.log.shard.query;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindOffsets.Replica;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.FindRemote.Goal;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.TimestampSearch;
import io.gofka.log.shard.read.ReadPreparation;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Finds one offset of a partition: a bound of its log, or a record by its timestamp. A search looks
 * in the bucket first, and then in the local segments. After a wait, it goes on only if this broker
 * may still answer.
 */
final class OffsetSearch {
  private interface Step {
    void run() throws IOException;
  }

  private final PartitionTable table;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardTier tier;
  private final ShardPartition partition;
  private final FindOffsets.Query query;
  private final Consumer<Found> reply;

  /** The end of the records that the client could see when it asked. */
  private final long endOffset;

  private OffsetSearch(
      PartitionTable table,
      ShardWork work,
      ShardFailures failures,
      ShardTier tier,
      FindOffsets.Query query,
      IsolationLevel isolationLevel,
      Consumer<Found> reply) {
    this.table = table;
    this.work = work;
    this.failures = failures;
    this.tier = tier;
    this.partition = table.readable(query.partition());
    this.query = query;
    this.reply = reply;
    this.endOffset = visibleEnd(askedLog(), isolationLevel);
  }

  static void start(
      PartitionTable table,
      ShardWork work,
      ShardFailures failures,
      ShardTier tier,
      FindOffsets.Query query,
      IsolationLevel isolationLevel,
      Consumer<Found> reply) {
    try {
      var search = new OffsetSearch(table, work, failures, tier, query, isolationLevel, reply);
      search.run(search::find);
    } catch (ApiException refused) {
      reply.accept(notFound(query, refused.errorCode()));
    }
  }

  private void find() throws IOException {
    PartitionLog log = partition.log();
    long timestamp = query.timestamp();
    long start = partition.visibleStartOffset();
    if (query.replica() == Replica.LEADER && mustKnowTheEnd(timestamp) && !isEndKnown()) {
      fail(ErrorCode.OFFSET_NOT_AVAILABLE);
    } else if (timestamp == FindOffsets.LATEST) {
      answer(endOffset, -1, log.latestEpoch());
    } else if (timestamp == FindOffsets.EARLIEST) {
      answer(start, -1, log.epochAt(start));
    } else if (timestamp == FindOffsets.EARLIEST_LOCAL) {
      answer(log.logStartOffset(), -1, log.epochAt(log.logStartOffset()));
    } else if (timestamp == FindOffsets.LATEST_TIERED) {
      TierPointer pointer = log.tier().pointer().orElse(TierPointer.EMPTY);
      answer(pointer.endOffset() - 1, -1, pointer.lastEpoch());
    } else if (timestamp == FindOffsets.EARLIEST_PENDING_UPLOAD) {
      long next = log.tier().pointer().map(it -> Math.max(start, it.nextOffset())).orElse(-1L);
      if (next < endOffset) {
        answer(next, -1, log.epochAt(next));
      } else {
        answerNoRecord();
      }
    } else if (timestamp == FindOffsets.MAX_TIMESTAMP) {
      findHighest();
    } else if (timestamp < 0) {
      fail(ErrorCode.UNSUPPORTED_VERSION);
    } else {
      findFirst(timestamp, start);
    }
  }

  private long visibleEnd(PartitionLog log, IsolationLevel isolationLevel) {
    if (query.replica() == Replica.ANY) {
      return log.logEndOffset();
    }
    return isolationLevel == IsolationLevel.READ_COMMITTED
        ? log.lastStableOffset()
        : log.highWatermark();
  }

  private static boolean mustKnowTheEnd(long timestamp) {
    return timestamp == FindOffsets.LATEST || readsRecords(timestamp);
  }

  private static boolean readsRecords(long timestamp) {
    return timestamp == FindOffsets.MAX_TIMESTAMP || timestamp >= 0;
  }

  /** A new leader may know a lower high watermark than its predecessor has reported (KIP-207). */
  private boolean isEndKnown() {
    return partition.hasSingleReplica()
        || partition.led().filter(led -> led.replica().isHighWatermarkKnown()).isPresent();
  }

  // ---- the record with the highest timestamp

  /** The record is in the bucket unless a local record is later. */
  private void findHighest() throws IOException {
    if (!needsBucket(0)) {
      findHighestLocally();
      return;
    }
    PartitionLog log = partition.log();
    long localStart = log.logStartOffset();
    long localMaxMs = Math.max(0, log.reader().maxTimestampMs(localStart));
    searchBucket(
        inBucket(0, localMaxMs, Goal.HIGHEST),
        this::findHighest,
        () -> {
          if (log.logStartOffset() == localStart) {
            findHighestLocally();
          } else {
            findHighest();
          }
        });
  }

  /** The first segment's latest record may be deleted, so its remaining records are scanned. */
  private void findHighestLocally() throws IOException {
    long start = partition.log().logStartOffset();
    Segment first = partition.log().reader().segmentFor(start);
    if (first.baseOffset() == start || first.sizeBytes() == 0) {
      findHighestFrom(start, Optional.empty());
      return;
    }
    DiskFile file = first.file().retain();
    long firstEnd = first.endOffset();
    var search =
        new TimestampSearch(
            partition.log().reader().check(first), file, RecordBatch.NO_TIMESTAMP, start);
    onWorker(releasing(file, search::latest), found -> run(() -> findHighestFrom(firstEnd, found)));
  }

  /**
   * @param before the latest record before {@code from}
   */
  private void findHighestFrom(long from, Optional<TimestampSearch.Found> before)
      throws IOException {
    long maxMs = partition.log().reader().maxTimestampMs(from);
    if (maxMs > before.map(TimestampSearch.Found::timestampMs).orElse(RecordBatch.NO_TIMESTAMP)) {
      findFirst(maxMs, from);
    } else {
      answer(partition.log(), before);
    }
  }

  // ---- the first record at or after a time

  private void findFirst(long timestampMs, long from) throws IOException {
    Step again = () -> findFirst(timestampMs, from);
    if (needsBucket(from)) {
      FindRemote asked = inBucket(from, timestampMs, Goal.FIRST);
      searchBucket(asked, again, () -> findFirst(timestampMs, asked.endOffset()));
      return;
    }
    Optional<Segment> segment = partition.log().reader().segmentForTimestamp(timestampMs, from);
    if (segment.isEmpty()) {
      answerNoRecord();
    } else if (segment.get().isIndexed()) {
      findFirstIn(segment.get(), timestampMs);
    } else {
      // Without the index, the whole segment would be searched.
      var index = ReadPreparation.ofIndex(partition, segment.get());
      onWorker(
          index::run,
          loaded -> {
            loaded
                .index()
                .ifPresent(known -> partition.log().reader().install(segment.get(), known));
            run(again);
          });
    }
  }

  /** Continues in the next segment if the matching records lie before the log start offset. */
  private void findFirstIn(Segment segment, long timestampMs) throws IOException {
    PartitionLog log = partition.log();
    long start = Math.max(log.logStartOffset(), partition.visibleStartOffset());
    long segmentEnd = segment.endOffset();
    DiskFile file = segment.file().retain();
    var search = new TimestampSearch(log.reader().check(segment), file, timestampMs, start);
    onWorker(
        releasing(file, search::run),
        found -> {
          if (found.isPresent() || segmentEnd >= endOffset) {
            answer(log, found);
          } else {
            run(() -> findFirst(timestampMs, segmentEnd));
          }
        });
  }

  // ---- waiting for the bucket and the disk

  /** A search of one replica's own log leaves the bucket out. */
  private boolean needsBucket(long from) {
    return query.replica() == Replica.LEADER
        && Math.max(from, partition.visibleStartOffset()) < partition.log().logStartOffset();
  }

  private FindRemote inBucket(long from, long timestampMs, Goal goal) {
    return new FindRemote(
        partition.id(),
        partition.log().tier().pointer().orElseThrow(),
        Math.max(from, partition.visibleStartOffset()),
        partition.log().logStartOffset(),
        timestampMs,
        goal,
        query.maxWaitMs());
  }

  /**
   * @param again when the search has to be repeated with a newer pointer
   * @param otherwise when the bucket has no such record
   */
  private void searchBucket(FindRemote asked, Step again, Step otherwise) {
    tier.find(
        asked,
        found -> found.ifPresentOrElse(reply, () -> run(otherwise)),
        () -> run(again),
        () -> fail(ErrorCode.KAFKA_STORAGE_ERROR));
  }

  private <T> void onWorker(Callable<T> search, Consumer<T> done) {
    work.unordered(partition, search, done, () -> fail(ErrorCode.KAFKA_STORAGE_ERROR));
  }

  private static <T> Callable<T> releasing(DiskFile file, Callable<T> work) {
    return () -> {
      try {
        return work.call();
      } finally {
        file.release();
      }
    };
  }

  /** Runs the step if this broker may still answer. */
  private void run(Step step) {
    try {
      askedLog();
      step.run();
    } catch (ApiException refused) {
      fail(refused.errorCode());
    } catch (IOException failure) {
      failures.onReadFailure(partition, failure);
      fail(ErrorCode.KAFKA_STORAGE_ERROR);
    }
  }

  private PartitionLog askedLog() {
    ShardPartition current = table.readable(query.partition());
    if (query.replica() == Replica.LEADER) {
      return current.leaderLog(query.currentLeaderEpoch());
    }
    if (current.isBeingTruncated() && readsRecords(query.timestamp())) {
      throw new ApiException(
          ErrorCode.NOT_LEADER_OR_FOLLOWER, current.id() + " is being truncated");
    }
    return current.localLog(query.currentLeaderEpoch());
  }

  // ---- answers

  private void answer(PartitionLog log, Optional<TimestampSearch.Found> found) {
    found
        .filter(record -> record.offset() < endOffset)
        .ifPresentOrElse(
            record -> answer(record.offset(), record.timestampMs(), log.epochAt(record.offset())),
            this::answerNoRecord);
  }

  private void answer(long offset, long timestampMs, int epoch) {
    reply.accept(new Found(query.partition(), ErrorCode.NONE, offset, timestampMs, epoch));
  }

  private void answerNoRecord() {
    reply.accept(notFound(query, ErrorCode.NONE));
  }

  private void fail(ErrorCode error) {
    reply.accept(notFound(query, error));
  }

  private static Found notFound(FindOffsets.Query query, ErrorCode error) {
    return new Found(query.partition(), error, -1, -1, LeaderEpochs.NONE);
  }
}
