package io.gofka.log.shard.append;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.log.disk.DiskPace;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendRecords.Transaction;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerState.Duplicate;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.Answers;
import io.gofka.log.shard.table.AppendQueue;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.QueuedAppend;
import io.gofka.log.shard.table.ShardLimits;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.TimestampType;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Serves the append requests of a shard.
 *
 * <p>Normally an append is checked at once, written to the page cache at the end of the event
 * loop's turn, together with everything else that arrived for the partition in this turn. One large
 * write costs less than several small ones, and this delays no answer: the loop reads the other
 * requests first in any case.
 *
 * <p>A worker thread is used when checking the records takes long ({@link AppendChecks}), and for
 * writes while the disk is slow ({@link DiskPace}) or syncing. Appends that arrive for the
 * partition meanwhile share the next write. The order of arrival is kept in all cases. {@link
 * ShardSyncs} answers an append when it is durable.
 */
public final class ShardAppends {
  private static final Logger LOG = Loggers.of(ShardAppends.class);

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardLimits limits;
  private final ShardLeading leading;
  private final ShardWrites writes;
  private final ShardSyncs syncs;
  private final ShardDoubts doubts;
  private final AppendChecks checks;
  private final AppendWatch watch;
  private final ShardVerifications verifications;
  // Partitions with appends in this turn of the event loop.
  private final Set<ShardPartition> arrived = new LinkedHashSet<>();

  public ShardAppends(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      ShardLimits limits,
      ShardLeading leading,
      ShardWrites writes,
      ShardSyncs syncs,
      ShardDoubts doubts) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.limits = limits;
    this.leading = leading;
    this.writes = writes;
    this.syncs = syncs;
    this.doubts = doubts;
    this.checks = new AppendChecks(table, loop, work);
    this.watch = new AppendWatch(loop);
    this.verifications = new ShardVerifications(loop, this::appendVerified);
  }

  public AppendWatch watch() {
    return watch;
  }

  public ShardVerifications verifications() {
    return verifications;
  }

  public void append(AppendRecords request, Consumer<List<AppendResult>> reply) {
    if (arrived.isEmpty()) {
      checks.beginTurn();
    }
    List<PartitionAppend> appends = request.partitions();
    Answers<AppendResult> answers = new Answers<>(appends.size(), answer -> give(reply, answer));
    Optional<Mode> verification = request.transaction().flatMap(Transaction::verification);
    for (int i = 0; i < appends.size(); i++) {
      PartitionAppend append = appends.get(i);
      Optional<ShardPartition> partition = table.partition(append.partition());
      if (partition.isPresent()) {
        QueuedAppend queued = new QueuedAppend(request, append, partition.get(), answers, i);
        if (verification.isPresent() && !checks.refusesProducer(queued)) {
          verifications.add(queued);
        } else {
          append(queued);
        }
      } else {
        ApiException unknown = table.unknown(append.partition());
        RecordBatch.headerOf(append.records())
            .filter(batch -> request.origin() == Origin.CLIENT && batch.hasProducerId())
            .ifPresent(batch -> limits.refusedSequences().refused(append.partition(), batch));
        answers.set(
            i,
            AppendResult.refused(
                append.partition(), unknown.errorCode(), unknown.getMessage(), -1));
      }
    }
    if (verification.isPresent()) {
      verifications.ask(request.transaction().orElseThrow().transactionalId(), verification.get());
    }
  }

  /** This may be the first append of another turn of the event loop than that of its request. */
  private void appendVerified(QueuedAppend queued) {
    if (arrived.isEmpty()) {
      checks.beginTurn();
    }
    append(queued);
  }

  /** A failure while answering one request must not stop the other answers. */
  private static void give(Consumer<List<AppendResult>> reply, List<AppendResult> answer) {
    try {
      reply.accept(answer);
    } catch (RuntimeException | Error bug) {
      LOG.error("Failed to answer an append to {}", answer.get(0).partition(), bug);
    }
  }

  private void append(QueuedAppend queued) {
    ShardPartition partition = queued.partition();
    if (partition.appends().isFull()) {
      proceed(partition); // They may only be waiting for the end of this turn.
    }
    if (partition.appends().isFull()) {
      queued.refuse(ErrorCode.KAFKA_STORAGE_ERROR, "too many appends are waiting for the disk");
      return;
    }
    partition.appends().add(queued);
    checks.check(queued, () -> proceed(partition));
    if (arrived.isEmpty()) {
      loop.soon(this::proceedWithArrived);
    }
    arrived.add(partition);
  }

  private void proceedWithArrived() {
    List<ShardPartition> all = List.copyOf(arrived);
    arrived.clear();
    all.forEach(this::proceed);
  }

  /**
   * Writes all appends that can be written now. Called whenever a reason to wait may have ended.
   */
  public void proceed(ShardPartition partition) {
    AppendQueue queue = partition.appends();
    while (partition.state() == LogState.SERVING && !queue.isWriting() && queue.hasNext()) {
      queue.beginWriting();
      AppendGroup group = collect(partition, queue);
      if (group.waitsForGaps()) {
        proceedAfterDiskTasks(partition);
      } else if (group.isEmpty()) {
        queue.endWriting();
      } else {
        writes.write(partition, group);
      }
    }
    if (partition.state() != LogState.SERVING && partition.state() != LogState.OPENING) {
      // Without waiting for the write in progress, which may never end.
      queue.removeChecked().forEach(this::refuse);
    }
  }

  /** Until then, no other append may be written. */
  private void proceedAfterDiskTasks(ShardPartition partition) {
    Runnable resume =
        () -> {
          partition.appends().endWriting();
          proceed(partition);
        };
    // After a failure in a later turn, when the partition refuses writes.
    work.runDiskTasks(partition, resume, () -> loop.soon(resume));
  }

  private void refuse(QueuedAppend queued) {
    if (queued.isAnswered()) {
      return;
    }
    try {
      checks.checkLeader(queued);
      queued.refuseForStorage();
    } catch (ApiException refused) {
      queued.refuse(refused.errorCode(), refused.getMessage());
    }
  }

  // ---- groups of appends

  private AppendGroup collect(ShardPartition partition, AppendQueue queue) {
    boolean stamped = partition.config().rules().timestampType() == TimestampType.LOG_APPEND_TIME;
    AppendGroup group =
        new AppendGroup(partition, leading, syncs, watch, loop.timestampMs(), stamped);
    while (queue.hasNext() && place(queue.next(), group)) {
      queue.removeNext();
    }
    return group;
  }

  /** Adds the append to the group or answers it; false when it has to wait for the next group. */
  private boolean place(QueuedAppend next, AppendGroup group) {
    ShardPartition partition = next.partition();
    try {
      checks.checkLeader(next);
      checks.checkOrigin(next);
      AppendChecks.checkInSync(next);
      if (!group.mayFollow(next)) {
        return false;
      }
      PartitionLog log = partition.log();
      if (next.expectedOffset().isPresent()
          && (!group.isEmpty() || next.expectedOffset().getAsLong() != log.logEndOffset())) {
        throw new ApiException(
            ErrorCode.OFFSET_OUT_OF_RANGE,
            next.id() + " doesn't end at offset " + next.expectedOffset().getAsLong());
      }
      if (next.isMirrored()) {
        return placeMirrored(next, group, log);
      }
      next.maybeForgetRestoredProducer(log, table.image().tiers());
      boolean followsOwnBatch = group.hasProducerOf(next);
      if (next.maybeRefuseContent(log, followsOwnBatch)) {
        return true;
      }
      if (!followsOwnBatch) {
        Optional<Duplicate> duplicate = next.checkProducers(log);
        if (duplicate.isPresent()) {
          group.succeedAs(next, duplicate.get());
          return true;
        }
      }
      if (group.isStamped()) {
        next.batches().forEach(batch -> batch.stampLogAppendTime(group.timestampMs()));
      }
      if (!group.isEmpty()) {
        return extend(next, group, log);
      }
      group.begin(
          next,
          log.begin(
              next.batches(), next.sizeBytes(), partition.leaderEpoch(), group.timestampMs()));
      work.runDiskTasks(partition);
    } catch (ApiException refused) {
      if (refused.errorCode() == ErrorCode.INVALID_PRODUCER_EPOCH) {
        doubts.onOutdated(partition, next.firstBatch());
      } else if (refused.errorCode() == ErrorCode.CONCURRENT_TRANSACTIONS) {
        doubts.onBlocked(partition, next.firstBatch());
      }
      next.refuse(refused.errorCode(), refused.getMessage());
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
      next.refuseForStorage();
    } catch (RuntimeException | Error bug) {
      failures.onBug(partition, bug);
      next.refuseForStorage();
    }
    return true;
  }

  /**
   * A mirrored append is alone in its group, because it names the log end offset that it continues.
   * Gaps in its offsets are stored before the write, or recovery would take them for lost records.
   */
  private boolean placeMirrored(QueuedAppend next, AppendGroup group, PartitionLog log)
      throws IOException {
    if (log.mustAnnounceGaps(next.batches(), log.logEndOffset())) {
      group.waitForGaps();
      return false;
    }
    LogAppend append = log.beginWithOffsets(next.batches(), group.timestampMs());
    next.accepted(append.batches(), append.sizeBytes());
    group.begin(next, append);
    work.runDiskTasks(next.partition());
    return true;
  }

  private static boolean extend(QueuedAppend next, AppendGroup group, PartitionLog log) {
    if (!log.extend(group.append(), next.batches(), next.sizeBytes(), group.timestampMs())) {
      return false;
    }
    group.add(next);
    return true;
  }
}
