package io.gofka.log.shard.replication;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.shard.append.BatchesWithOffsets;
import io.gofka.log.shard.append.ShardWrites;
import io.gofka.log.shard.table.FollowedPartition;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Appends pushed records to a follower's log after checking them. That may take several writes,
 * because the leader's segments may be larger.
 */
public final class FollowerAppends {
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardWrites writes;

  public FollowerAppends(Loop loop, ShardWork work, ShardFailures failures, ShardWrites writes) {
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.writes = writes;
  }

  /**
   * To be called while no write of the partition is in progress. The role may end between two
   * writes; the remaining records must not be written then, because another leader epoch may have
   * begun in the log.
   *
   * @param followed the role in which the records were received
   * @param pushes written together, see {@link FollowedPartition#takePushesWith}
   * @param fromOffset where the log has to end so that they continue it
   * @param done called with whether all records are in the log
   * @throws ApiException CORRUPT_MESSAGE, OFFSET_OUT_OF_RANGE when the records are invalid; nothing
   *     is written then
   */
  void append(
      ShardPartition partition,
      FollowedPartition followed,
      List<Pushed> pushes,
      long fromOffset,
      Consumer<Boolean> done) {
    PartitionLog log = partition.log();
    List<RecordBatch> batches =
        check(pushes.get(0), fromOffset, log.logEndOffset(), log.latestEpoch());
    for (int i = 1; i < pushes.size(); i++) {
      Pushed next = pushes.get(i);
      RecordBatch last = batches.get(batches.size() - 1);
      batches.addAll(
          check(next, next.fromOffset(), last.nextOffset(), last.partitionLeaderEpoch()));
    }
    // The last push has the highest high watermark, which covers the gaps of all pushes.
    Pushed pushed = pushes.get(pushes.size() - 1);
    boolean mustAnnounce =
        pushed.areGapsGivenUp()
            ? log.mustAnnounceGivenUpGaps(batches)
            : log.mustAnnounceGaps(batches, pushed.highWatermark());
    if (!mustAnnounce) {
      write(partition, followed, log, batches, done);
      return;
    }
    partition.appends().beginWriting(); // No other append may be written in between.
    work.runDiskTasks(
        partition,
        () -> {
          partition.appends().endWriting();
          write(partition, followed, log, batches, done);
        },
        () -> {
          partition.appends().endWriting();
          done.accept(false);
        });
  }

  private static List<RecordBatch> check(
      Pushed pushed, long fromOffset, long logEndOffset, int latestEpoch) {
    List<RecordBatch> batches =
        BatchesWithOffsets.check(pushed.records(), logEndOffset, latestEpoch, pushed.leaderEpoch());
    long endOffset = batches.get(batches.size() - 1).nextOffset();
    if (fromOffset != logEndOffset || pushed.endOffset() != endOffset) {
      throw new ApiException(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          "records from "
              + fromOffset
              + " to "
              + pushed.endOffset()
              + " end at "
              + endOffset
              + ", the log at "
              + logEndOffset);
    }
    return batches;
  }

  private void write(
      ShardPartition partition,
      FollowedPartition followed,
      PartitionLog log,
      List<RecordBatch> batches,
      Consumer<Boolean> done) {
    if (partition.state() != LogState.SERVING
        || partition.log() != log
        || !partition.isFollowedAs(followed)) {
      done.accept(false);
      return;
    }
    if (partition.appends().isWriting()) {
      partition.appends().whenNotWriting(() -> write(partition, followed, log, batches, done));
      return;
    }
    partition.appends().beginWriting();
    LogAppend append;
    try {
      append = log.beginWithOffsets(batches, loop.timestampMs());
      work.runDiskTasks(partition);
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
      partition.appends().endWriting();
      done.accept(false);
      return;
    } catch (RuntimeException bug) {
      failures.onBug(partition, bug);
      partition.appends().endWriting();
      done.accept(false);
      return;
    }
    int count = append.batches().size();
    Runnable written =
        count == batches.size()
            ? () -> done.accept(true)
            : () -> write(partition, followed, log, batches.subList(count, batches.size()), done);
    writes.write(
        partition,
        new FollowerWrite(log, append, loop.timestampMs(), written, () -> done.accept(false)));
  }
}
