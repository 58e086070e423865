package io.gofka.log.shard;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One partition's part of a request, as a chain of steps that wait for the disk, other replicas or
 * the controller. Before each step, this broker must still lead the partition in the request's
 * leader epoch. The first error ends the chain.
 */
final class LeaderSteps {
  private static final short ACKS_ALL = -1;

  /** Pause between two looks at the replicas. */
  private static final long COMMIT_CHECK_MS = 20;

  /** May throw an {@link ApiException}. */
  interface Step {
    void run(ShardPartition partition) throws IOException;
  }

  private final LogShard shard;
  private final Loop loop;
  private final TopicIdPartition id;
  private final int leaderEpoch;
  private final long deadlineMs;
  private final Consumer<ErrorCode> failed;

  /**
   * @param timeoutMs for all waits for other replicas together
   */
  LeaderSteps(
      LogShard shard,
      Loop loop,
      TopicIdPartition id,
      int leaderEpoch,
      int timeoutMs,
      Consumer<ErrorCode> failed) {
    this.shard = shard;
    this.loop = loop;
    this.id = id;
    this.leaderEpoch = leaderEpoch;
    this.deadlineMs = loop.nowMs() + timeoutMs;
    this.failed = failed;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  void run(Step step) {
    try {
      ShardPartition partition = shard.partition(id).orElseThrow(() -> shard.unknown(id));
      shard.checkReadable(partition);
      partition.leaderLog(leaderEpoch);
      try {
        step.run(partition);
      } catch (IOException failure) {
        shard.failures().onReadFailure(partition, failure);
        failForStorage();
      }
    } catch (ApiException refused) {
      failed.accept(refused.errorCode());
    }
  }

  void failForStorage() {
    failed.accept(ErrorCode.KAFKA_STORAGE_ERROR);
  }

  /** Runs the step when no write is in progress. */
  void afterWrite(Step next) {
    run(partition -> partition.appends().whenNotWriting(() -> run(next)));
  }

  /** Runs the step when the records below {@code endOffset} are committed. */
  void afterCommit(long endOffset, Step next) {
    once(partition -> partition.log().highWatermark() >= endOffset, next);
  }

  /**
   * Runs the step when the records below the offset may be deleted from the disk: in a tiered
   * partition, when the pointer's start has reached it. That goes on after a timeout.
   */
  void afterStartRaised(ShardPartition partition, long offset, Step next) {
    shard.uploads().ifPresent(uploads -> uploads.raiseStart(partition, offset));
    once(it -> it.log().tier().pointer().filter(at -> at.startOffset() < offset).isEmpty(), next);
  }

  /** Runs the step when other nodes have made the condition true. */
  void once(Predicate<ShardPartition> condition, Step next) {
    run(
        partition -> {
          if (condition.test(partition)) {
            next.run(partition);
          } else if (loop.nowMs() >= deadlineMs) {
            failed.accept(ErrorCode.REQUEST_TIMED_OUT);
          } else {
            loop.after(COMMIT_CHECK_MS, () -> once(condition, next));
          }
        });
  }

  /** Runs the step when the disk tasks that the log has issued are done. */
  void afterDiskTasks(ShardPartition partition, Step next) {
    shard.work().runDiskTasks(partition);
    shard.work().doInOrder(partition, () -> {}, () -> run(next), this::failForStorage);
  }

  /** Runs the step when the appends are committed; {@code seen} gets their results in any case. */
  void afterAppends(
      List<PartitionAppend> appends, Origin origin, Consumer<List<AppendResult>> seen, Step next) {
    int leftMs = (int) Math.max(0, deadlineMs - loop.nowMs());
    shard
        .appends()
        .append(
            new AppendRecords(appends, origin, ACKS_ALL, leftMs),
            results -> {
              seen.accept(results);
              results.stream()
                  .map(AppendResult::error)
                  .filter(error -> error != ErrorCode.NONE)
                  .findFirst()
                  .ifPresentOrElse(failed, () -> shard.work().soon(() -> run(next)));
            });
  }
}
