package io.gofka.log.shard.table;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaLog;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.protocol.record.RefusedSequences;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * A partition in its shard: its log, its state ({@link LogState}), this broker's role, and the
 * requests that wait for it. At most one write is in progress; other appends wait in order, so that
 * a worker never changes a log that the shard is changing.
 */
public final class ShardPartition {
  private static final Logger LOG = Loggers.of(ShardPartition.class);

  /** Minimum time between two log lines about failed reads of one partition. */
  static final long READ_FAILURE_LOG_INTERVAL_MS = 60_000;

  private final TopicIdPartition id;
  private final int brokerId;
  private PartitionImage image;
  private LogConfig config;
  private Optional<TierPointer> pointer = Optional.empty();
  private TopicWriters writers = TopicWriters.CLIENTS;
  private boolean needsConfirmations;
  private final ShardLimits limits;
  private Optional<PartitionLog> log = Optional.empty();
  private Optional<LogDirectory> directory = Optional.empty();
  private LogState state = LogState.OPENING;
  private long readFailureLoggedAtMs = Long.MIN_VALUE;
  private boolean syncFailed;
  private boolean held;
  private int cuts;
  // The high watermark when this replica was last in sync beside another replica.
  private long copiedEndOffset;
  private boolean flushing;
  private boolean flushAgain;
  private boolean flushTimerSet;
  private final AppendQueue appends = new AppendQueue();
  private final DiskTaskQueue diskTasks = new DiskTaskQueue();
  private Set<ActiveRead> parkedReads = Set.of();
  private Optional<LedPartition> led = Optional.empty();
  private int lastLedEpoch = LeaderEpochs.NONE;
  private Optional<FollowedPartition> followed = Optional.empty();

  public ShardPartition(
      TopicIdPartition id,
      int brokerId,
      PartitionImage image,
      LogConfig config,
      ShardLimits limits) {
    this.limits = limits;
    this.id = id;
    this.brokerId = brokerId;
    this.image = image;
    this.config = config;
  }

  public TopicIdPartition id() {
    return id;
  }

  public LogConfig config() {
    return config;
  }

  public void updateConfig(LogConfig changed) {
    config = changed;
    log.ifPresent(open -> open.updateConfig(changed));
  }

  /** On a broker with a bucket: see {@code ShardConfirmations}. */
  public void requireConfirmations() {
    needsConfirmations = true;
  }

  public TopicWriters writers() {
    return writers;
  }

  public void updateWriters(TopicWriters changed) {
    writers = changed;
  }

  /**
   * @throws ApiException POLICY_VIOLATION if this origin may not change the log now
   */
  public void checkWriter(Origin origin) {
    TopicWriters writer =
        switch (origin) {
          case MIRROR -> TopicWriters.MIRROR;
          case PROMOTION -> TopicWriters.PROMOTION;
          default -> TopicWriters.CLIENTS;
        };
    writers.check(writer, id.topic());
  }

  /**
   * A promotion aborts the transactions that the leader knows. That may exclude one whose records
   * are all deleted, so no marker will ever end it on the replicas that still know it.
   */
  public void forgetDeletedTransactions() {
    PartitionLog open = log();
    if (open.lastStableOffset() == open.logStartOffset()
        && writers == TopicWriters.CLIENTS_AFTER_PROMOTION) {
      open.producers().forgetDeletedTransactions(visibleStartOffset());
    }
  }

  /** Empty if the topic isn't tiered. Known also while the log is unopened. */
  public Optional<TierPointer> pointer() {
    return pointer;
  }

  public void updatePointer(Optional<TierPointer> committed) {
    pointer = committed;
    log.ifPresent(open -> open.tier().update(committed));
  }

  /** The role doesn't change here, but in {@code ShardReplication.update}. */
  public void updateImage(PartitionImage changed) {
    if (changed.leaderEpoch() != image.leaderEpoch()) {
      log.ifPresent(open -> open.tier().forgetLeaderStart());
    }
    copiedEndOffset = copiedEndOffset();
    image = changed;
  }

  /** Whether another replica has had all records of the open log. */
  public boolean isCopied() {
    return !hasSingleReplica() && copiedEndOffset() >= log().logEndOffset();
  }

  private long copiedEndOffset() {
    boolean sharesIsr = image.isr().size() > 1 && image.isr().contains(brokerId);
    return sharesIsr && log.isPresent() ? log.get().highWatermark() : copiedEndOffset;
  }

  public PartitionImage image() {
    return image;
  }

  /** From now on, records are appended with the image's leader epoch. */
  public void beginEpoch() {
    PartitionLog open = log();
    if (open.latestEpoch() > image.leaderEpoch()) {
      LOG.error(
          "{}: no records can be appended in leader epoch {}: the log in {} has records of epoch {}."
              + " Either the log is damaged, or this broker has not yet received a change of"
              + " the leader",
          id,
          image.leaderEpoch(),
          directoryName(),
          open.latestEpoch());
    }
    open.becomeLeader(image.leaderEpoch());
  }

  /** A log without records in the partition's directory. Nothing is written yet. */
  public PartitionLog newLog(long timestampMs) {
    return PartitionLog.create(
        directory().disk(), LogDirectory.folderOf(id), id, config, timestampMs, jitter());
  }

  /** Always the same for a partition, but different from its neighbours'. */
  public double jitter() {
    return Math.floorMod(id.hashCode() * 0x9e3779b9, 1024) / 1024.0;
  }

  public void open(PartitionLog opened) {
    releaseProducers();
    opened.track(limits.openFiles(), limits.producers());
    log = Optional.of(opened);
    copiedEndOffset = 0;
    become(LogState.SERVING);
    opened.updateConfig(config);
    opened.tier().update(pointer);
    opened.tier().setNeedsConfirmations(needsConfirmations);
  }

  /** Sets the log directory of the existing or future log. */
  public void place(LogDirectory chosen) {
    directory = Optional.of(chosen);
  }

  public boolean isPlaced() {
    return directory.isPresent();
  }

  public boolean isIn(LogDirectory other) {
    return directory.filter(own -> own.name().equals(other.name())).isPresent();
  }

  /** The log directory. */
  public LogDirectory directory() {
    return directory.orElseThrow(() -> new IllegalStateException(id + " is in no directory"));
  }

  /** The name of the log directory, for log lines. */
  public String directoryName() {
    return directory.map(LogDirectory::name).orElse("no directory");
  }

  /** The log has moved to another directory, with the same records. */
  public void replaceLog(PartitionLog other) {
    log.ifPresent(PartitionLog::closeFiles);
    releaseProducers();
    other.track(limits.openFiles(), limits.producers());
    log.ifPresent(before -> other.onCommitted(before.highWatermark()));
    log = Optional.of(other);
    copiedEndOffset = 0;
    other.updateConfig(config);
    other.tier().update(pointer);
    other.tier().setNeedsConfirmations(needsConfirmations);
    led.ifPresent(role -> other.becomeLeader(role.leaderEpoch()));
  }

  /** Whether the partition is not served because of its disk. */
  public boolean isDown() {
    return state == LogState.UNOPENED || state == LogState.OFFLINE;
  }

  public LogState state() {
    return state;
  }

  /**
   * The only way to change the state. The caller has to call {@code ShardAppends.proceed} for
   * waiting appends.
   */
  public void become(LogState next) {
    if (!state.canBecome(next)) {
      throw new IllegalStateException(id + " can't go from " + state + " to " + next);
    }
    state = next;
  }

  /** The partition no longer belongs to this shard; its log must not be used any more. */
  public void leave() {
    become(LogState.GONE);
    releaseProducers();
  }

  private void releaseProducers() {
    log.ifPresent(old -> old.producers().release());
  }

  /**
   * Whether to log a failed read now; afterwards false for a while.
   *
   * @param nowMs monotonic
   */
  public boolean mustLogReadFailure(long nowMs) {
    if (readFailureLoggedAtMs != Long.MIN_VALUE
        && nowMs - readFailureLoggedAtMs < READ_FAILURE_LOG_INTERVAL_MS) {
      return false;
    }
    readFailureLoggedAtMs = nowMs;
    return true;
  }

  /** Whether a sync has failed since the log was last repaired. */
  public boolean hasSyncFailed() {
    return syncFailed;
  }

  public void syncFailed(boolean has) {
    syncFailed = has;
  }

  public boolean isGone() {
    return state == LogState.GONE;
  }

  /** Whether it has a log that can be read. */
  public boolean isOpen() {
    return state.isReadable();
  }

  public boolean leads() {
    return image.leader() == brokerId;
  }

  public int leaderEpoch() {
    return image.leaderEpoch();
  }

  /** Whether it has no other replica, so that records are committed when they are written. */
  public boolean hasSingleReplica() {
    return image.replicas().size() == 1;
  }

  /** Size of the ISR, as committed by the controllers. */
  public int isrSize() {
    return led.map(role -> role.replica().isr().size()).orElse(image.isr().size());
  }

  public boolean hasTooManyParked() {
    return led.filter(role -> role.parked().isFull()).isPresent();
  }

  // ---- the broker's role, see ShardReplication

  /** Present while this broker leads the partition and its log has stored the leader epoch. */
  public Optional<LedPartition> led() {
    return led;
  }

  public void lead(LedPartition role) {
    led = Optional.of(role);
  }

  public void stopLeading() {
    led.ifPresent(role -> lastLedEpoch = role.leaderEpoch());
    led = Optional.empty();
  }

  /** Whether this process has led the partition in this epoch before, and then stopped leading. */
  public boolean hasLedIn(int leaderEpoch) {
    return lastLedEpoch == leaderEpoch;
  }

  /** Present while this broker copies the partition from its leader. */
  public Optional<FollowedPartition> followed() {
    return followed;
  }

  /** Whether the log is known to have no committed record that the leader lacks. */
  public boolean agreesWithLeader() {
    return image.isr().contains(brokerId)
        || followed
            .filter(role -> role.leaderEpoch() == leaderEpoch() && role.replica().isFollowing())
            .isPresent();
  }

  /** Whether that is still the current role. */
  public boolean isFollowedAs(FollowedPartition role) {
    return followed.filter(each -> each == role).isPresent();
  }

  public void follow(FollowedPartition role) {
    followed = Optional.of(role);
  }

  public void stopFollowing() {
    followed = Optional.empty();
  }

  /** A view of the log that always shows the current state. */
  public ReplicaLog replicaLog() {
    return new PartitionReplicaLog(this);
  }

  /** The log, if it can be read. */
  public Optional<PartitionLog> openLog() {
    return state.isReadable() ? log : Optional.empty();
  }

  /** The log, whatever state the partition is in; for removing it. */
  public Optional<PartitionLog> anyLog() {
    return log;
  }

  /** The log of an open partition. */
  public PartitionLog log() {
    return log.orElseThrow(() -> new IllegalStateException(id + " is not open"));
  }

  /**
   * The first offset of an open partition as clients see it. The first offset on this broker's disk
   * is {@link PartitionLog#logStartOffset}.
   */
  public long visibleStartOffset() {
    return log().tier().visibleStartOffset();
  }

  /**
   * The log, for a request that only the leader may answer.
   *
   * @param currentLeaderEpoch the epoch that the sender of the request knows, -1 when none
   * @throws ApiException FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER
   */
  public PartitionLog leaderLog(int currentLeaderEpoch) {
    checkEpoch(currentLeaderEpoch);
    if (!leads()) {
      throw new ApiException(
          ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " is led by broker " + image.leader());
    }
    if (led.isEmpty() || led.get().leaderEpoch() != leaderEpoch()) {
      throw new ApiException(
          ErrorCode.NOT_LEADER_OR_FOLLOWER,
          id + " is not yet led by this broker in epoch " + leaderEpoch());
    }
    return requireOpen();
  }

  /**
   * The log, for a request that a follower may serve as well, once it follows the leader of the
   * current epoch.
   *
   * @throws ApiException as {@link #leaderLog}
   */
  public PartitionLog replicaLog(int currentLeaderEpoch) {
    if (leads()) {
      return leaderLog(currentLeaderEpoch);
    }
    checkEpoch(currentLeaderEpoch);
    return openLog()
        .filter(open -> isReadableAsFollower())
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " doesn't follow its leader now"));
  }

  /** False during a truncation, because a read would report the shorter segment as damaged. */
  public boolean isReadableAsFollower() {
    return !isBeingTruncated()
        && followed
            .filter(role -> role.leaderEpoch() == leaderEpoch() && role.replica().isFollowing())
            .isPresent();
  }

  /**
   * The log, for a request that every broker answers from its own copy, whatever its role.
   *
   * @throws ApiException as {@link #leaderLog}
   */
  public PartitionLog localLog(int currentLeaderEpoch) {
    checkEpoch(currentLeaderEpoch);
    return requireOpen();
  }

  private PartitionLog requireOpen() {
    return openLog()
        .orElseThrow(
            () -> new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " is being opened"));
  }

  private void checkEpoch(int currentLeaderEpoch) {
    if (currentLeaderEpoch != -1 && currentLeaderEpoch != leaderEpoch()) {
      throw new ApiException(
          currentLeaderEpoch < leaderEpoch()
              ? ErrorCode.FENCED_LEADER_EPOCH
              : ErrorCode.UNKNOWN_LEADER_EPOCH,
          id + " has leader epoch " + leaderEpoch() + ", not " + currentLeaderEpoch);
    }
  }

  /** Whether disk tasks have to wait because the log is in the last step of a move. */
  public boolean isHeld() {
    return held;
  }

  public void held(boolean now) {
    held = now;
  }

  /** Whether the end of the log is being truncated, or will be as soon as possible. */
  public boolean isBeingTruncated() {
    return cuts > 0;
  }

  public void truncationBegins() {
    cuts++;
  }

  public void truncationEnds() {
    cuts--;
  }

  /** Disk tasks of the log, for a worker. */
  public DiskTaskQueue diskTasks() {
    return diskTasks;
  }

  // ---- appends

  /** Appends that wait to be written. */
  public AppendQueue appends() {
    return appends;
  }

  /** Producers whose batches were refused recently, in all partitions of the shard. */
  RefusedSequences<TopicIdPartition> refusedSequences() {
    return limits.refusedSequences();
  }

  // ---- flushes independent of appends, one at a time

  public boolean isFlushing() {
    return flushing;
  }

  public void flushing(boolean now) {
    flushing = now;
  }

  /** Whether another flush was requested while one was in progress. */
  public boolean mustFlushAgain() {
    return flushAgain;
  }

  public void flushAgain(boolean needed) {
    flushAgain = needed;
  }

  /** True for the first caller, which has to set the timer of {@code flush.ms}. */
  public boolean takeFlushTimer() {
    boolean take = !flushTimerSet;
    flushTimerSet = true;
    return take;
  }

  public void flushTimerFired() {
    flushTimerSet = false;
  }

  // ---- reads that wait for appends

  /** Whether a worker may load data for the request. */
  public boolean mayLoadFor(ReadRecords request) {
    return led.isPresent()
        || (request.source() == ReadRecords.Source.ANY_REPLICA && isReadableAsFollower());
  }

  public void park(ActiveRead read) {
    if (parkedReads.isEmpty()) {
      parkedReads = new LinkedHashSet<>();
    }
    parkedReads.add(read);
  }

  public void unpark(ActiveRead read) {
    parkedReads.remove(read);
    if (parkedReads.isEmpty()) {
      parkedReads = Set.of();
    }
  }

  public Set<ActiveRead> parkedReads() {
    return parkedReads;
  }
}
