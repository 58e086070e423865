package io.gofka.log.shard.append;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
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
public final class LeaderSteps {
  private static final short ACKS_ALL = -1;

  /** Pause between two looks at the replicas. */
  private static final long COMMIT_CHECK_MS = 20;

  /** Begins the steps for one partition. */
  public interface Factory {
    /**
     * @param timeoutMs for all waits for other replicas together
     */
    LeaderSteps begin(
        TopicIdPartition id, int leaderEpoch, int timeoutMs, Consumer<ErrorCode> failed);
  }

  /** May throw an {@link ApiException}. */
  interface Step {
    void run(ShardPartition partition) throws IOException;
  }

  /** A step that has to wait. May throw an {@link ApiException}. */
  interface WaitingStep {
    Stage run(ShardPartition partition) throws IOException;
  }

  /**
   * A chain of steps, which starts when {@link #finish} adds the last step. A step runs in the same
   * turn as the check of the leadership before it.
   */
  interface Stage {
    void finish(Step last);

    default Stage then(WaitingStep next) {
      return last -> finish(partition -> next.run(partition).finish(last));
    }
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardTier tier;
  private final ShardAppends appends;
  private final TopicIdPartition id;
  private final int leaderEpoch;
  private final long deadlineMs;
  private final Consumer<ErrorCode> failed;

  public LeaderSteps(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardTier tier,
      ShardAppends appends,
      TopicIdPartition id,
      int leaderEpoch,
      int timeoutMs,
      Consumer<ErrorCode> failed) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.tier = tier;
    this.appends = appends;
    this.id = id;
    this.leaderEpoch = leaderEpoch;
    this.deadlineMs = loop.nowMs() + timeoutMs;
    this.failed = failed;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  private void run(Step step) {
    try {
      ShardPartition partition = table.readable(id);
      partition.leaderLog(leaderEpoch);
      try {
        step.run(partition);
      } catch (IOException failure) {
        failures.onReadFailure(partition, failure);
        failForStorage();
      }
    } catch (ApiException refused) {
      failed.accept(refused.errorCode());
    }
  }

  void failForStorage() {
    failed.accept(ErrorCode.KAFKA_STORAGE_ERROR);
  }

  /** Waits for nothing. */
  Stage now() {
    return this::run;
  }

  /** Waits until no write is in progress. */
  Stage awaitWrite() {
    return next -> run(partition -> partition.appends().whenNotWriting(() -> run(next)));
  }

  /** Waits until the records below {@code endOffset} are committed. */
  Stage awaitCommit(long endOffset) {
    return await(partition -> partition.log().highWatermark() >= endOffset);
  }

  /** Waits until other nodes have made the condition true. */
  Stage await(Predicate<ShardPartition> condition) {
    return next -> poll(condition, next);
  }

  private void poll(Predicate<ShardPartition> condition, Step next) {
    run(
        partition -> {
          if (condition.test(partition)) {
            next.run(partition);
          } else if (loop.nowMs() >= deadlineMs) {
            failed.accept(ErrorCode.REQUEST_TIMED_OUT);
          } else {
            loop.after(COMMIT_CHECK_MS, () -> poll(condition, next));
          }
        });
  }

  /**
   * Raises the start of a tiered partition's pointer, and waits for the commit. A timeout ends only
   * the wait.
   */
  Stage raiseStart(ShardPartition partition, long offset) {
    return next -> {
      tier.raiseStart(partition, offset);
      poll(it -> it.log().tier().pointer().filter(at -> at.startOffset() < offset).isEmpty(), next);
    };
  }

  /** Runs the disk tasks that the log has issued, and waits for them. */
  Stage runDiskTasks(ShardPartition partition) {
    return next -> {
      work.runDiskTasks(partition);
      work.doInOrder(partition, () -> {}, () -> run(next), this::failForStorage);
    };
  }

  /** Appends, and waits for the commit. {@code ended} also runs after a failure. */
  Stage append(List<PartitionAppend> records, Origin origin, Runnable ended) {
    return next -> {
      int leftMs = (int) Math.max(0, deadlineMs - loop.nowMs());
      appends.append(
          new AppendRecords(records, origin, ACKS_ALL, leftMs),
          results -> {
            ended.run();
            results.stream()
                .map(AppendResult::error)
                .filter(error -> error != ErrorCode.NONE)
                .findFirst()
                .ifPresentOrElse(failed, () -> work.soon(() -> run(next)));
          });
    };
  }
}
