package io.gofka.log.shard.replication;

import io.gofka.common.ApiException;
import io.gofka.common.Loggers;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FollowerReplica;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ToLeader;
import io.gofka.log.shard.read.ShardCommits;
import io.gofka.log.shard.table.FollowedPartition;
import io.gofka.log.shard.table.FollowedPartition.Adopt;
import io.gofka.log.shard.table.FollowedPartition.Append;
import io.gofka.log.shard.table.FollowedPartition.ReplicateAgain;
import io.gofka.log.shard.table.FollowedPartition.Step;
import io.gofka.log.shard.table.FollowedPartition.TruncateFullyAndStartAt;
import io.gofka.log.shard.table.FollowedPartition.TruncateTo;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.shard.work.ThrottledTransfer;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The follower side of a shard: carries out the decisions of {@link FollowerReplica} for the
 * partitions that this broker replicates from their leaders. Steps that change a log are done one
 * at a time, but waiting pushes share a write. Messages to a leader are sent together at the end of
 * each event.
 */
public final class ShardFollowing {
  private static final Logger LOG = Loggers.of(ShardFollowing.class);

  /**
   * Received bytes that may wait to be appended; above this limit, the streams are paused. The
   * leader's window additionally limits each partition.
   */
  static final int MAX_QUEUED_BYTES = 16 << 20;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final TransferThrottles throttles;
  private final ShardTier tier;
  private final ShardCommits commits;
  private final ShardReports reports;
  private final FollowerAppends appends;
  private final LogTruncations truncations;
  private final ShardAdoptions adoptions;
  private final int brokerId;
  private final Set<Integer> streams = new HashSet<>();
  private Map<Integer, List<FollowerMessage>> outgoing = new TreeMap<>();
  private final Deque<Runnable> waitingForRoom = new ArrayDeque<>();
  private long lastSession;
  private long queuedBytes;
  private long copiedBytes;

  public ShardFollowing(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      TransferThrottles throttles,
      ShardTier tier,
      ShardCommits commits,
      ShardReports reports,
      FollowerAppends appends,
      LogTruncations truncations,
      ShardAdoptions adoptions) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.throttles = throttles;
    this.tier = tier;
    this.commits = commits;
    this.reports = reports;
    this.appends = appends;
    this.truncations = truncations;
    this.adoptions = adoptions;
    this.brokerId = table.brokerId();
  }

  /** Bytes of record batches that were received from leaders and appended, since the start. */
  long copiedBytes() {
    return copiedBytes;
  }

  // ---- roles

  /** Starts to follow the leader given by the image. */
  void follow(ShardPartition partition) {
    PartitionImage image = partition.image();
    Optional<FollowedPartition> followed = partition.followed();
    if (followed.isPresent()
        && followed.get().leaderId() == image.leader()
        && followed.get().leaderEpoch() == image.leaderEpoch()) {
      return;
    }
    resign(partition);
    partition.log().becomeFollower();
    FollowerReplica replica =
        new FollowerReplica(
            partition.id().topicId(),
            partition.id().partition(),
            image.leaderEpoch(),
            partition.replicaLog(),
            () -> ++lastSession);
    FollowedPartition next = new FollowedPartition(image.leader(), image.leaderEpoch(), replica);
    partition.follow(next);
    if (streams.contains(image.leader())) {
      perform(partition, next, replica.onStream(true, loop.nowMs()));
    }
    flush();
  }

  /** Stops following, or prepares for another leader epoch. */
  void resign(ShardPartition partition) {
    Optional<FollowedPartition> followed = partition.followed();
    if (followed.isEmpty()) {
      return;
    }
    FollowedPartition old = followed.get();
    for (FollowerReplica.Effect effect : old.replica().stop()) {
      if (effect instanceof FollowerReplica.Send send) {
        send(old, send.message());
      }
    }
    partition.stopFollowing();
    forgetSteps(old);
    flush();
  }

  private void forgetSteps(FollowedPartition followed) {
    while (!followed.steps().isEmpty()) {
      if (followed.steps().remove() instanceof Append append) {
        release(append.pushed());
      }
    }
  }

  /** Returns the size of the released records. */
  private int releaseAll(List<Pushed> pushes) {
    int bytes = 0;
    for (Pushed pushed : pushes) {
      bytes += pushed.records().readableBytes();
      release(pushed);
    }
    return bytes;
  }

  private void release(Pushed pushed) {
    queuedBytes -= pushed.records().readableBytes();
    pushed.records().release();
    while (queuedBytes <= MAX_QUEUED_BYTES && !waitingForRoom.isEmpty()) {
      loop.soon(waitingForRoom.remove());
    }
  }

  // ---- events

  /** The stream to that broker was opened or closed. */
  void onStream(int leaderId, boolean up) {
    if (up) {
      streams.add(leaderId);
    } else {
      streams.remove(leaderId);
    }
    for (ShardPartition partition : table.partitions()) {
      partition
          .followed()
          .filter(each -> each.leaderId() == leaderId)
          .ifPresent(each -> perform(partition, each, each.replica().onStream(up, loop.nowMs())));
    }
    flush();
  }

  /**
   * Messages of a leader; retains their records as long as needed.
   *
   * @param takenIn called when the next messages may come
   */
  void onMessages(int leaderId, List<LeaderMessage> messages, Runnable takenIn) {
    for (int i = 0; i < messages.size(); i++) {
      LeaderMessage message = messages.get(i);
      Optional<ShardPartition> partition = table.partition(message.topicId(), message.partition());
      Optional<FollowedPartition> followed =
          partition.flatMap(ShardPartition::followed).filter(each -> each.leaderId() == leaderId);
      if (followed.isPresent()) {
        performWithoutSteps(
            partition.get(),
            followed.get(),
            followed.get().replica().onLeader(message, loop.nowMs()));
        // What the leader has written together is written together here too.
        if (i + 1 == messages.size() || !arePushesOfOnePartition(message, messages.get(i + 1))) {
          proceed(partition.get(), followed.get());
        }
      }
    }
    flush();
    if (queuedBytes <= MAX_QUEUED_BYTES) {
      takenIn.run();
    } else {
      waitingForRoom.add(takenIn);
    }
  }

  private static boolean arePushesOfOnePartition(LeaderMessage first, LeaderMessage second) {
    return first instanceof Pushed
        && second instanceof Pushed
        && first.partition() == second.partition()
        && first.topicId().equals(second.topicId());
  }

  void onLogStartMoved(ShardPartition partition) {
    partition
        .followed()
        .ifPresent(
            followed ->
                perform(partition, followed, followed.replica().onLogStartMoved(loop.nowMs())));
    flush();
  }

  /** More of the log is durable. */
  void onDurable(ShardPartition partition) {
    Optional<FollowedPartition> followed = partition.followed();
    // A throttled step acknowledges at its end.
    if (followed.isEmpty() || (followed.get().isUnderWay() && isThrottled(partition))) {
      return;
    }
    if (outgoing.isEmpty()) {
      loop.soon(this::flush); // A block of the journal has records of many partitions.
    }
    perform(partition, followed.get(), followed.get().replica().onDurable(loop.nowMs()));
  }

  private void tick(ShardPartition partition, FollowedPartition followed) {
    if (isCurrent(partition, followed)) {
      perform(partition, followed, followed.replica().onTick(loop.nowMs()));
      flush();
    }
  }

  private static boolean isCurrent(ShardPartition partition, FollowedPartition followed) {
    return partition.isFollowedAs(followed);
  }

  // ---- effects

  private void perform(
      ShardPartition partition, FollowedPartition followed, List<FollowerReplica.Effect> effects) {
    performWithoutSteps(partition, followed, effects);
    proceed(partition, followed);
  }

  /** Only queues the steps on the log. */
  private void performWithoutSteps(
      ShardPartition partition, FollowedPartition followed, List<FollowerReplica.Effect> effects) {
    for (FollowerReplica.Effect effect : effects) {
      switch (effect) {
        case FollowerReplica.Send send -> send(followed, send.message());
        case FollowerReplica.Append append -> {
          append.pushed().records().retain();
          queuedBytes += append.pushed().records().readableBytes();
          followed.steps().add(new Append(append.pushed()));
        }
        case FollowerReplica.TruncateTo cut ->
            followed.steps().add(new TruncateTo(cut.offset(), cut.belowHighWatermark()));
        case FollowerReplica.TruncateFullyAndStartAt start -> {
          LOG.info(
              "{}: the leader's log begins at {}, after the end of this one at {}: it is copied anew"
                  + " from there",
              partition.id(),
              start.offset(),
              partition.log().logEndOffset());
          followed.steps().add(new TruncateFullyAndStartAt(start.offset()));
        }
        case FollowerReplica.Adopt adopt -> followed.steps().add(new Adopt(adopt.pointer()));
        case FollowerReplica.ReplicateAgain _ when !reports.mayEmpty(partition) -> {
          perform(partition, followed, followed.replica().onTruncated(loop.nowMs())); // It pauses.
        }
        case FollowerReplica.ReplicateAgain _ -> {
          LOG.warn(
              "{}: the log is deleted and copied again from leader {}: it ends at {}, and the two"
                  + " could differ because records were compacted away or given up."
                  + " The old log is set aside until the replica is in sync",
              partition.id(),
              followed.leaderId(),
              partition.log().logEndOffset());
          followed.steps().add(new ReplicateAgain());
        }
        case FollowerReplica.HighWatermarkAdvanced(long highWatermark) ->
            commits.onCommitted(partition, highWatermark);
        case FollowerReplica.LogStartAdvanced(long logStartOffset) -> {
          deleteBefore(partition, partition.log().tier().onLeaderStart(logStartOffset));
          tier.maybeConfirm(partition);
        }
      }
    }
    OptionalLong deadlineMs = followed.replica().deadlineMs();
    if (deadlineMs.isPresent() && followed.takeTimer(deadlineMs.getAsLong())) {
      long dueMs = deadlineMs.getAsLong();
      loop.after(
          Math.max(1, dueMs - loop.nowMs()),
          () -> {
            followed.timerFired(dueMs);
            tick(partition, followed);
          });
    }
  }

  private static void tell(PartitionLog log, FollowedPartition followed, TruncateTo cut) {
    if (cut.belowHighWatermark()) {
      LOG.error(
          "{}: records from {} on are lost, though they were committed up to {}: the leader {} of"
              + " epoch {} was elected without them. `gofka set-aside` shows this broker's copy",
          log.partition(),
          cut.offset(),
          log.highWatermark(),
          followed.leaderId(),
          followed.leaderEpoch());
    } else if (cut.offset() < log.logEndOffset()) {
      LOG.info(
          "{}: truncated uncommitted records from {} to {}, leader {} of epoch {} doesn't have"
              + " it",
          log.partition(),
          cut.offset(),
          log.logEndOffset(),
          followed.leaderId(),
          followed.leaderEpoch());
    }
  }

  private void deleteBefore(ShardPartition partition, long logStartOffset) {
    PartitionLog log = partition.log();
    long offset = Math.min(logStartOffset, log.highWatermark());
    try {
      log.syncAndDeleteBefore(offset);
      work.runDiskTasks(partition);
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
    }
  }

  private void send(FollowedPartition followed, FollowerMessage message) {
    outgoing.computeIfAbsent(followed.leaderId(), id -> new ArrayList<>()).add(message);
  }

  private void flush() {
    if (table.isStopping()) {
      outgoing.clear(); // The shard stops: the streams are closed already.
    } else if (!outgoing.isEmpty()) {
      Map<Integer, List<FollowerMessage>> due = outgoing;
      outgoing = new TreeMap<>();
      due.forEach(this::sendToLeader);
    }
  }

  /** Without a stream, the messages are dropped: the next stream begins new sessions. */
  private void sendToLeader(int leaderId, List<FollowerMessage> messages) {
    loop.ask(
        ReplicaAddresses.REPLICA_TO_LEADER.at(leaderId % table.shards().count()),
        new ToLeader(leaderId, messages),
        sent -> {},
        gone -> LOG.debug("No stream to leader {}: {}", leaderId, gone.toString()));
  }

  // ---- steps on the log

  /** Does the next step on the log, unless one is in progress. */
  private void proceed(ShardPartition partition, FollowedPartition followed) {
    if (followed.isProceeding()) {
      return; // A step has ended within the call that started it: the loop further up continues.
    }
    followed.proceeding(true);
    try {
      proceedWithSteps(partition, followed);
    } finally {
      followed.proceeding(false);
    }
  }

  private void proceedWithSteps(ShardPartition partition, FollowedPartition followed) {
    while (isCurrent(partition, followed)
        && !followed.isUnderWay()
        && !followed.steps().isEmpty()) {
      if (partition.appends().isWriting()) {
        followed.underWay(true);
        partition
            .appends()
            .whenNotWriting(
                () -> {
                  followed.underWay(false);
                  proceed(partition, followed);
                });
        return;
      }
      Step next = followed.steps().remove();
      followed.underWay(true);
      switch (next) {
        case Append append -> begin(partition, followed, append.pushed());
        case TruncateTo cut -> truncate(partition, followed, cut);
        case Adopt adopt ->
            adoptions.adopt(
                partition,
                adopt.pointer(),
                wanted(partition, followed),
                () -> ended(partition, followed, Ended.TRUNCATED));
        case TruncateFullyAndStartAt start -> {
          // The leader has deleted these offsets, but perhaps with other records.
          startAt(
              partition,
              followed,
              start.offset(),
              () ->
                  SetAsideRules.forUncompared(
                      partition.image(),
                      partition.replicaLog().lastRecordEpoch(),
                      partition.log().logEndOffset()));
        }
        case ReplicateAgain _ ->
            startAt(partition, followed, 0, () -> Optional.of(SetAsideReason.COPIED_AGAIN));
      }
    }
  }

  /** The role doesn't change while a truncation holds the log, but the image does. */
  private static BooleanSupplier wanted(ShardPartition partition, FollowedPartition followed) {
    return () ->
        isCurrent(partition, followed) && partition.leaderEpoch() == followed.leaderEpoch();
  }

  private void truncate(ShardPartition partition, FollowedPartition followed, TruncateTo cut) {
    PartitionLog before = partition.log();
    truncations.truncateTo(
        partition,
        wanted(partition, followed),
        cut.offset(),
        done -> {
          if (done) {
            tell(before, followed, cut);
          }
          ended(partition, followed, Ended.TRUNCATED);
        });
  }

  private void startAt(
      ShardPartition partition,
      FollowedPartition followed,
      long offset,
      Supplier<Optional<SetAsideReason>> reason) {
    truncations.truncateFully(
        partition,
        wanted(partition, followed),
        reason,
        (log, timestampMs) -> log.truncateFullyAndStartAt(offset, timestampMs),
        done -> ended(partition, followed, Ended.TRUNCATED));
  }

  /**
   * When the leader's log begins within a batch, the whole batch is pushed. An empty log is first
   * set to the beginning of that batch; after the append, its records before the leader's log start
   * are hidden again.
   */
  private void begin(ShardPartition partition, FollowedPartition followed, Pushed pushed) {
    PartitionLog log = partition.log();
    RecordBatch first = new RecordBatch(pushed.records(), pushed.records().readerIndex());
    // A compacted leader can't tell a false epoch when a session begins. A replica that is still in
    // sync refuses the records, and so leaves the ISR first.
    if (first.partitionLeaderEpoch() < log.lastBatchEpoch()
        && !partition.image().isr().contains(brokerId)) {
      release(pushed);
      failures.onBeyondRepair(partition, "the leader epoch of its last batch has changed");
      ended(partition, followed, Ended.NOT_APPENDED);
      return;
    }
    boolean isWithin =
        log.logStartOffset() == log.logEndOffset()
            && pushed.fromOffset() == log.logEndOffset()
            && first.baseOffset() < log.logEndOffset()
            && first.nextOffset() > log.logEndOffset();
    if (!isWithin) {
      // A throttle holds back each push by itself, which keeps the rate even.
      List<Pushed> pushes =
          isThrottled(partition) ? List.of(pushed) : followed.takePushesWith(pushed);
      append(partition, followed, pushes, pushed.fromOffset(), () -> {});
      return;
    }
    long baseOffset = first.baseOffset();
    truncations.truncateFully(
        partition,
        wanted(partition, followed),
        Optional::empty,
        (empty, timestampMs) -> empty.truncateFullyAndStartAt(baseOffset, timestampMs),
        done -> {
          if (done && isCurrent(partition, followed)) {
            append(
                partition,
                followed,
                List.of(pushed),
                baseOffset,
                () -> {
                  commits.onCommitted(partition, pushed.fromOffset());
                  deleteBefore(partition, pushed.fromOffset());
                });
          } else {
            release(pushed);
            ended(partition, followed, Ended.NOT_APPENDED);
          }
        });
  }

  /**
   * @param fromOffset where the log ends
   * @param then called when all records are in the log
   */
  private void append(
      ShardPartition partition,
      FollowedPartition followed,
      List<Pushed> pushes,
      long fromOffset,
      Runnable then) {
    try {
      appends.append(
          partition,
          followed,
          pushes,
          fromOffset,
          done -> {
            int bytes = releaseAll(pushes);
            if (done) {
              then.run();
              appended(partition, followed, pushes.size(), bytes);
            } else {
              ended(partition, followed, Ended.NOT_APPENDED);
            }
          });
    } catch (ApiException refused) {
      LOG.error(
          "{}: refused records from broker {} in leader epoch {}: {}",
          partition.id(),
          followed.leaderId(),
          followed.leaderEpoch(),
          refused.getMessage());
      releaseAll(pushes);
      ended(partition, followed, Ended.NOT_APPENDED);
    }
  }

  /**
   * A throttled follower that isn't in sync acknowledges records only when the quota allows more.
   * Until then the leader sends no more than its window.
   */
  private void appended(
      ShardPartition partition, FollowedPartition followed, int pushes, int bytes) {
    copiedBytes += bytes;
    Runnable ended = () -> onAppended(partition, followed, pushes);
    boolean waits =
        isThrottled(partition)
            && ThrottledTransfer.hold(
                loop,
                throttles,
                TransferThrottles.Side.FOLLOWING,
                bytes,
                () -> isThrottled(partition),
                ended);
    if (!waits) {
      ended.run();
    }
  }

  private void onAppended(ShardPartition partition, FollowedPartition followed, int pushes) {
    followed.underWay(false);
    if (isCurrent(partition, followed)) {
      perform(partition, followed, followed.replica().onAppended(pushes, loop.nowMs()));
      flush();
    }
  }

  private boolean isThrottled(ShardPartition partition) {
    return partition.config().followerThrottled().contains(partition.id().partition(), brokerId)
        && !partition.image().isr().contains(brokerId);
  }

  /** The result of a step that has appended nothing. */
  private enum Ended {
    NOT_APPENDED,
    /** Successful or not; the log shows which. */
    TRUNCATED
  }

  private void ended(ShardPartition partition, FollowedPartition followed, Ended how) {
    followed.underWay(false);
    if (!isCurrent(partition, followed)) {
      return;
    }
    FollowerReplica replica = followed.replica();
    long nowMs = loop.nowMs();
    switch (how) {
      case TRUNCATED -> perform(partition, followed, replica.onTruncated(nowMs));
      case NOT_APPENDED -> {
        forgetSteps(followed);
        perform(partition, followed, replica.onAppendFailed(nowMs));
      }
    }
    flush();
  }
}
