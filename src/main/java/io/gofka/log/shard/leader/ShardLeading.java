package io.gofka.log.shard.leader;

import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.log.message.DeleteRecordsBefore.Deleted;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderReplica;
import io.gofka.log.shard.read.ShardCommits;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.LedPartition.PendingDeletion;
import io.gofka.log.shard.table.Parked;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The leader side of a shard: carries out the decisions of {@link LeaderReplica} for the partitions
 * that this broker leads, and answers requests that wait until records are committed, or deleted on
 * all replicas. {@link ShardPush} sends the records.
 *
 * <p>The records of a partition with a single replica are committed as soon as they are durable.
 */
public final class ShardLeading {
  private static final Logger LOG = Loggers.of(ShardLeading.class);

  /** Precision of the timeouts of waiting requests. */
  static final long DEADLINE_STEP_MS = 50;

  /** Number of partitions named in one log line when many ISRs change at once. */
  private static final int MAX_ISRS_LOGGED = 5;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardTier tier;
  private final ShardCommits commits;
  private final ShardPush push;
  private final int brokerId;
  private final long lagTimeMaxMs;
  private final IsrRequests isrRequests;
  private final Set<ShardPartition> waitedFor = new LinkedHashSet<>();
  private final List<String> isrChangesToLog = new ArrayList<>();
  private int isrsChanged;
  private boolean deadlineDue;
  private long appendedBytes;

  public ShardLeading(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      TransferThrottles throttles,
      ShardTier tier,
      ShardCommits commits,
      long lagTimeMaxMs,
      boolean followersServeReads) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.tier = tier;
    this.commits = commits;
    this.brokerId = table.brokerId();
    this.lagTimeMaxMs = lagTimeMaxMs;
    this.push =
        new ShardPush(
            table, loop, work, failures, throttles, followersServeReads, this::onSessionLost);
    this.isrRequests = new IsrRequests(loop, this::onIsrAnswer, this::onIsrUnanswered);
  }

  /** Bytes of record batches appended by producers and coordinators since the start. */
  public long appendedBytes() {
    return appendedBytes;
  }

  /** Bytes of record batches sent to followers since the start. */
  public long pushedBytes() {
    return push.pushedBytes();
  }

  /** Sends a message without records, after all earlier messages to that broker. */
  public void send(int followerId, LeaderMessage message) {
    push.send(followerId, message);
  }

  // ---- roles

  /** Continues to lead the partition in the same leader epoch, under a new image. */
  public void update(ShardPartition partition, LedPartition led, ClusterImage image) {
    // While the partition had a single replica, appends were not reported.
    perform(partition, led, led.replica().onAppended(loop.nowMs()));
    int minInsyncReplicas = partition.config().minInsyncReplicas();
    perform(
        partition,
        led,
        led.replica().onImage(partition.image(), image, minInsyncReplicas, loop.nowMs()));
  }

  /**
   * Starts to lead the partition as given by the image.
   *
   * @param missingMarkers how many {@code LostMarkers} the caller writes next
   */
  public void begin(ShardPartition partition, ClusterImage image, int missingMarkers) {
    PartitionImage state = partition.image();
    resign(partition);
    partition.beginEpoch();
    work.runDiskTasks(partition);
    LeaderReplica replica =
        new LeaderReplica(
            brokerId,
            partition.id().topicId(),
            partition.id().partition(),
            state,
            image,
            partition.config().minInsyncReplicas(),
            lagTimeMaxMs,
            partition.replicaLog(),
            loop.nowMs());
    LedPartition next = new LedPartition(replica, missingMarkers);
    partition.lead(next);
    // Without other replicas there were no ISR proposals.
    boolean again = !partition.hasSingleReplica() && partition.hasLedIn(state.leaderEpoch());
    perform(
        partition, next, again ? replica.beginAgain(loop.nowMs()) : replica.begin(loop.nowMs()));
    tier.updateUploads(partition);
  }

  /**
   * Stops leading the partition, or prepares for another leader epoch: waiting requests are
   * refused, so that clients look for the new leader.
   */
  public void resign(ShardPartition partition) {
    Optional<LedPartition> led = partition.led();
    if (led.isEmpty()) {
      return;
    }
    partition.stopLeading();
    waitedFor.remove(partition);
    push.endAll(partition);
    String why = partition.id() + " is not led by this broker in epoch " + led.get().leaderEpoch();
    led.get().parked().takeAll().forEach(each -> each.refuse(lost(partition), why));
    List<PendingDeletion> deletions = List.copyOf(led.get().deletions());
    led.get().deletions().clear();
    deletions.forEach(each -> each.outcome().tell(lost(partition), -1));
  }

  /**
   * The error for requests to a partition that this broker has lost: a reassigned partition still
   * exists, so the topic must not be reported as unknown.
   */
  public ErrorCode lost(ShardPartition partition) {
    return partition.isGone()
        ? table.unknown(partition.id()).errorCode()
        : ErrorCode.NOT_LEADER_OR_FOLLOWER;
  }

  // ---- events

  /**
   * Records were appended.
   *
   * @param led the role in which their offsets were assigned
   */
  public void onAppended(ShardPartition partition, Optional<LedPartition> led, LogAppend append) {
    appendedBytes += append.sizeBytes();
    if (led.isEmpty() || !partition.led().equals(led)) {
      return; // That role has ended since.
    }
    if (partition.hasSingleReplica()) {
      if (append.endOffset() <= partition.log().durableEndOffset()) {
        commits.onReadable(partition, append.endOffset(), append.sizeBytes());
      }
      return;
    }
    push.onAppended(partition, append);
    perform(partition, led.get(), led.get().replica().onAppended(loop.nowMs()));
  }

  /** The log now has {@code count} more of the markers that were missing at {@link #begin}. */
  public void onMarkersWritten(ShardPartition partition, LedPartition led, int count) {
    led.onMarkersWritten(count)
        .ifPresent(change -> isrRequests.add(new IsrRequests.Asker(partition, led), change));
  }

  /** Followers get the new log start offset soon. */
  public void onLogStartMoved(ShardPartition partition) {
    push.onLogStart(partition);
  }

  /** See {@link LeaderReplica#onExpiring}. */
  public void onExpiring(ShardPartition partition, long endOffset) {
    partition.led().ifPresent(led -> perform(partition, led, led.replica().onExpiring(endOffset)));
  }

  /** More of the log is durable, or the log was replaced by one with the same records. */
  public void onLogChanged(ShardPartition partition) {
    partition
        .led()
        .ifPresent(led -> perform(partition, led, led.replica().onAppended(loop.nowMs())));
  }

  /**
   * @param brokerEpoch of the process that sent it
   */
  public void onFollower(
      ShardPartition partition,
      LedPartition led,
      int followerId,
      long brokerEpoch,
      FollowerMessage message) {
    perform(
        partition, led, led.replica().onFollower(followerId, brokerEpoch, message, loop.nowMs()));
    if (message instanceof FollowerMessage.Acked acked) {
      push.onAcked(partition, followerId, acked.session(), acked.endOffset());
    }
    if (!led.deletions().isEmpty()) {
      answerDeletions(led);
    }
  }

  /** Messages to the follower were dropped, or the records to push no longer exist. */
  private void onSessionLost(ShardPartition partition, int followerId) {
    partition.led().ifPresent(led -> endSession(partition, led, followerId));
  }

  private void endSession(ShardPartition partition, LedPartition led, int followerId) {
    perform(partition, led, led.replica().onStreamDown(followerId));
  }

  /** The stream to the follower's broker was opened or closed. */
  public void onStream(int followerId, boolean up) {
    for (ShardPartition partition : table.partitions()) {
      if (!up && !partition.hasSingleReplica() && partition.led().isPresent()) {
        endSession(partition, partition.led().get(), followerId);
      }
    }
  }

  /** To be called every half of replica.lag.time.max.ms. */
  public void onTick() {
    for (ShardPartition partition : table.partitions()) {
      if (!partition.hasSingleReplica()) {
        partition.led().ifPresent(led -> tick(partition, led));
      }
    }
  }

  private void tick(ShardPartition partition, LedPartition led) {
    perform(partition, led, led.replica().onTick(loop.nowMs()));
  }

  private void onIsrAnswer(IsrRequests.Asker asker, IsrChange change, ErrorCode error) {
    if (asker.isCurrent()) {
      LedPartition led = asker.led();
      perform(asker.partition(), led, led.replica().onIsrAnswer(change, error, loop.nowMs()));
      retryLater(asker.partition(), led);
    }
  }

  private void onIsrUnanswered(IsrRequests.Asker asker, IsrChange change) {
    if (asker.isCurrent()) {
      asker.led().replica().onIsrUnanswered(change, loop.nowMs());
      retryLater(asker.partition(), asker.led());
    }
  }

  private void retryLater(ShardPartition partition, LedPartition led) {
    OptionalLong retryAtMs = led.replica().retryAtMs();
    if (retryAtMs.isPresent() && led.takeRetryTimer()) {
      loop.after(
          Math.max(1, retryAtMs.getAsLong() - loop.nowMs()),
          () -> {
            led.retryTimerFired();
            if (isCurrent(partition, led)) {
              tick(partition, led);
            }
          });
    }
  }

  private static boolean isCurrent(ShardPartition partition, LedPartition led) {
    return partition.led().filter(each -> each == led).isPresent();
  }

  // ---- effects

  private void perform(
      ShardPartition partition, LedPartition led, List<LeaderReplica.Effect> effects) {
    for (int i = 0; i < effects.size(); i++) {
      LeaderReplica.Effect effect = effects.get(i);
      switch (effect) {
        case LeaderReplica.HighWatermarkAdvanced(long highWatermark) ->
            onCommitted(partition, led, highWatermark);
        case LeaderReplica.Send(int followerId, LeaderMessage message) ->
            push.send(followerId, message);
        case LeaderReplica.SessionBegun begun ->
            push.begin(
                partition,
                begun.followerId(),
                led.leaderEpoch(),
                begun.session(),
                begun.fromOffset());
        case LeaderReplica.SessionEnded(int followerId) -> push.end(partition, followerId);
        case LeaderReplica.IsrProposed(IsrChange change) -> {
          if (!led.withhold(change)) {
            isrRequests.add(new IsrRequests.Asker(partition, led), change);
          }
        }
        case LeaderReplica.IsrChanged changed -> onIsrChanged(partition, led, changed);
      }
    }
  }

  private void onCommitted(ShardPartition partition, LedPartition led, long highWatermark) {
    commits.onCommitted(partition, highWatermark);
    if (!led.parked().isEmpty()) {
      long logStartOffset = partition.visibleStartOffset();
      led.parked().takeBelow(highWatermark).forEach(each -> each.succeed(logStartOffset));
    }
    push.onWatermark(partition);
  }

  private void onIsrChanged(
      ShardPartition partition, LedPartition led, LeaderReplica.IsrChanged changed) {
    LOG.debug(
        "{}: the in-sync replicas are now {}, previously {}, leader epoch {}",
        partition.id(),
        changed.after(),
        changed.before(),
        led.leaderEpoch());
    if (isrChangesToLog.size() < MAX_ISRS_LOGGED) {
      isrChangesToLog.add(partition.id() + " " + changed.after() + " after " + changed.before());
    }
    if (isrsChanged++ == 0) {
      // When a broker starts or stops, thousands of ISRs change in one turn: they are logged
      // together.
      loop.soon(this::logIsrChanges);
    }
    if (led.replica().isUnderMinIsr()) {
      String why =
          partition.id() + " has only " + changed.after() + " in sync since this was written";
      led.parked()
          .takeFromClients()
          .forEach(each -> each.refuse(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, why));
    }
  }

  private void logIsrChanges() {
    String more = isrsChanged > isrChangesToLog.size() ? " and others" : "";
    LOG.info(
        "The in-sync replicas of {} partition(s) have changed: {}{}",
        isrsChanged,
        String.join(", ", isrChangesToLog),
        more);
    isrChangesToLog.clear();
    isrsChanged = 0;
  }

  // ---- waiting requests

  /** Answers the append when it is on all in-sync replicas. */
  public void park(ShardPartition partition, Optional<LedPartition> led, Parked parked) {
    if (led.isEmpty() || !isCurrent(partition, led.get())) {
      parked.refuse(
          ErrorCode.NOT_LEADER_OR_FOLLOWER,
          partition.id() + " has a new leader epoch since the records were written");
      return;
    }
    led.get().parked().add(parked, loop.nowMs() + parked.append().timeoutMs());
    watch(partition);
  }

  /** Replies when all live replicas have deleted the records before the offset. */
  public void awaitDeletion(
      ShardPartition partition, long offset, int timeoutMs, Consumer<Deleted> reply) {
    Optional<LedPartition> led = partition.led();
    if (led.isEmpty()) {
      reply.accept(new Deleted(partition.id(), lost(partition), -1));
      return;
    }
    PendingDeletion deletion =
        new PendingDeletion(
            offset,
            loop.nowMs() + timeoutMs,
            (error, low) -> reply.accept(new Deleted(partition.id(), error, low)));
    led.get().deletions().add(deletion);
    push.onLogStart(partition);
    answerDeletions(led.get());
    if (!led.get().deletions().isEmpty()) {
      watch(partition);
    }
  }

  private void watch(ShardPartition partition) {
    waitedFor.add(partition);
    if (!deadlineDue) {
      deadlineDue = true;
      loop.after(DEADLINE_STEP_MS, this::onDeadlines);
    }
  }

  private void onDeadlines() {
    deadlineDue = false;
    long nowMs = loop.nowMs();
    for (ShardPartition partition : List.copyOf(waitedFor)) {
      partition.led().ifPresent(led -> giveUpOverdue(partition, led, nowMs));
      if (!partition.led().map(LedPartition::isWaitedFor).orElse(false)) {
        waitedFor.remove(partition);
      }
    }
    if (!waitedFor.isEmpty() && !deadlineDue) {
      deadlineDue = true;
      loop.after(DEADLINE_STEP_MS, this::onDeadlines);
    }
  }

  private static void giveUpOverdue(ShardPartition partition, LedPartition led, long nowMs) {
    for (Parked each : led.parked().takeOverdue(nowMs)) {
      each.refuse(
          ErrorCode.REQUEST_TIMED_OUT,
          partition.id()
              + " was written, but not all in-sync replicas have copied the records in time");
    }
    if (led.deletions().isEmpty()) {
      return;
    }
    List<PendingDeletion> overdue =
        led.deletions().stream().filter(each -> each.deadlineMs() <= nowMs).toList();
    led.deletions().removeAll(overdue);
    overdue.forEach(each -> each.outcome().tell(ErrorCode.REQUEST_TIMED_OUT, -1));
  }

  private static void answerDeletions(LedPartition led) {
    long lowWatermark = led.replica().lowWatermark();
    List<PendingDeletion> done = new ArrayList<>();
    for (PendingDeletion deletion : led.deletions()) {
      if (deletion.offset() <= lowWatermark) {
        done.add(deletion);
      }
    }
    led.deletions().removeAll(done);
    done.forEach(each -> each.outcome().tell(ErrorCode.NONE, lowWatermark));
  }
}
