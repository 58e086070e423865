package io.gofka.log.shard.append;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.append.LeaderSteps.Stage;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.Answers;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Raises log start offsets for clients and mirrors. In a tiered partition, the controller commits
 * the new start before any local record is deleted.
 */
public final class RecordDeletion {
  private static final long HIGH_WATERMARK = -1;

  /** Not {@code __share_group_state}: its coordinator deletes the records it no longer needs. */
  private static final Set<String> COMPACTED_INTERNAL_TOPICS =
      Set.of(TopicImage.CONSUMER_OFFSETS, TopicImage.TRANSACTION_STATE);

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardLeading leading;
  private final LeaderSteps.Factory leaderSteps;

  public RecordDeletion(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardLeading leading,
      LeaderSteps.Factory leaderSteps) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.leading = leading;
    this.leaderSteps = leaderSteps;
  }

  // ---- for clients

  public void deleteRecords(DeleteRecordsBefore request, Consumer<List<Deleted>> reply) {
    Answers.forEach(
        request.deletions(),
        reply,
        (deletion, answer) -> {
          try {
            delete(deletable(deletion.partition()), deletion, request.timeoutMs(), answer);
          } catch (ApiException refused) {
            answer.accept(new Deleted(deletion.partition(), refused.errorCode(), -1));
          }
        });
  }

  private void delete(
      ShardPartition partition, Deletion deletion, int timeoutMs, Consumer<Deleted> reply) {
    TopicIdPartition id = partition.id();
    PartitionLog log = partition.log();
    long offset = deletion.offset() == HIGH_WATERMARK ? log.highWatermark() : deletion.offset();
    log.checkDeletableBefore(offset);
    if (log.tier().pointer().isEmpty()) {
      deleteLocally(partition, offset, timeoutMs, reply);
      return;
    }
    // The new pointer hides the records. They must also leave the disks, because disabling
    // tiered storage removes the pointer.
    long deadlineMs = loop.nowMs() + timeoutMs;
    Consumer<ErrorCode> failed =
        error -> {
          boolean isFenced = error == ErrorCode.FENCED_LEADER_EPOCH; // The request names no epoch.
          reply.accept(new Deleted(id, isFenced ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error, -1));
        };
    leaderSteps
        .begin(id, partition.leaderEpoch(), timeoutMs, failed)
        .raiseStart(partition, offset)
        .finish(
            raised -> {
              long start = Math.max(offset, raised.visibleStartOffset());
              deleteLocally(
                  deletable(id),
                  offset,
                  (int) Math.max(0, deadlineMs - loop.nowMs()),
                  it ->
                      reply.accept(
                          new Deleted(id, it.error(), Math.min(start, it.lowWatermark()))));
            });
  }

  private void deleteLocally(
      ShardPartition partition, long offset, int timeoutMs, Consumer<Deleted> reply) {
    TopicIdPartition id = partition.id();
    try {
      partition.log().syncAndDeleteBefore(offset);
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
      reply.accept(new Deleted(id, ErrorCode.KAFKA_STORAGE_ERROR, -1));
      return;
    }
    long logStartOffset = partition.visibleStartOffset();
    work.runDiskTasks(partition);
    work.doInOrder(
        partition,
        // After a deletion that another request may have started: that has to be durable, too.
        () -> {},
        () -> {
          if (partition.hasSingleReplica()) {
            reply.accept(new Deleted(id, ErrorCode.NONE, logStartOffset));
          } else {
            leading.awaitDeletion(partition, offset, timeoutMs, reply);
          }
        },
        () -> reply.accept(new Deleted(id, ErrorCode.KAFKA_STORAGE_ERROR, -1)));
  }

  private ShardPartition deletable(TopicIdPartition id) {
    if (COMPACTED_INTERNAL_TOPICS.contains(id.topic())) {
      throw new ApiException(
          ErrorCode.INVALID_TOPIC_EXCEPTION, id.topic() + " is an internal topic");
    }
    ShardPartition partition = table.readable(id);
    table.checkDeletable(partition);
    PartitionLog log = partition.leaderLog(-1);
    partition.checkWriter(Origin.CLIENT);
    if (log.config().compact() && !log.config().delete()) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION, id.topic() + " is compacted, its records are not deleted");
    }
    return partition;
  }

  // ---- for mirrors

  /**
   * Doesn't wait for followers to delete, so a follower outside the ISR can't delay the mirror.
   * Followers get the new start at the latest with the next batch.
   */
  Stage deleteMirrored(LeaderSteps steps, long offset) {
    return steps
        .awaitCommit(offset)
        .then(partition -> raiseMirroredPointer(steps, partition, offset))
        .then(partition -> deleteMirroredLocally(steps, partition, offset));
  }

  private Stage raiseMirroredPointer(LeaderSteps steps, ShardPartition partition, long offset)
      throws IOException {
    if (partition.log().tier().pointer().isEmpty()) {
      return steps.now();
    }
    checkMirrorMayDelete(partition);
    partition.log().syncBefore(offset);
    return steps.runDiskTasks(partition).then(synced -> steps.raiseStart(synced, offset));
  }

  private Stage deleteMirroredLocally(LeaderSteps steps, ShardPartition partition, long offset)
      throws IOException {
    checkMirrorMayDelete(partition);
    partition.log().syncAndDeleteBefore(offset);
    leading.onLogStartMoved(partition);
    return steps.runDiskTasks(partition);
  }

  private void checkMirrorMayDelete(ShardPartition partition) {
    partition.checkWriter(Origin.MIRROR);
    table.checkDeletable(partition);
  }
}
