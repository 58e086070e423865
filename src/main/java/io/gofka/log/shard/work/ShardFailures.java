package io.gofka.log.shard.work;

import io.gofka.common.Loggers;
import io.gofka.common.OffsetRange;
import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.SyncFailedException;
import io.gofka.log.partition.DamagedPlaceException;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.TailRewrite;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.disk.UnreadableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Decides what a failure means for its partition, and changes the {@link LogState}. Every part of a
 * shard reports failed disk operations here. On the shard's thread.
 */
public final class ShardFailures {
  private static final Logger LOG = Loggers.of(ShardFailures.class);

  /** Lets the other parts react, after the partition's state has changed. */
  public interface Listener {
    /** The log can be read, but needs a repair before the next write. */
    void onWritesRefused(ShardPartition partition);

    /** The log could not be opened. Another attempt may succeed. */
    void onUnopened(ShardPartition partition);

    /** The same for a log that was served until now. */
    void onNotReopened(ShardPartition partition);

    void onOffline(ShardPartition partition);

    /** The partition is offline, because its log is too damaged to open or to repair. */
    void onDamaged(ShardPartition partition, SetAsideReason reason);

    /** See {@link ShardFailures#onDamage}. */
    void onDamagedRanges(ShardPartition partition, Segment segment, List<OffsetRange> ranges);

    /** A log was opened that has stored damage. */
    void onStoredDamage(ShardPartition partition);

    /** See {@link ShardFailures#onSuspicion}. */
    void onSuspicion(ShardPartition partition);
  }

  private final Loop loop;
  private final Listener listener;

  public ShardFailures(Loop loop, Listener listener) {
    this.loop = loop;
    this.listener = listener;
  }

  /**
   * An operation that changes the disk has failed: a write, sync, open or rename. Its effect on the
   * disk is unknown, so the partition refuses writes until its log is repaired. With a {@link
   * LogCorruptException} the partition goes offline, and is copied again.
   */
  public void onFailure(ShardPartition partition, Throwable failure) {
    onFailure(partition, failure, SetAsideReason.DAMAGED);
  }

  /** The same while records are set aside. If they must be kept, a damaged log is kept instead. */
  public void onFailure(ShardPartition partition, Throwable failure, SetAsideReason reason) {
    if (failure instanceof LogCorruptException || isUnreadableFollower(partition, failure)) {
      onTooDamaged(
          partition, failure, reason.kind() == Kind.KEPT ? reason : SetAsideReason.DAMAGED);
      return;
    }
    if (failure instanceof SyncFailedException) {
      partition.syncFailed(true);
    }
    if (!partition.state().isWhole()) {
      return;
    }
    LOG.error(
        "{}: writes are refused, reads continue: the disk has failed in {}/logs/{}: {}. The log is"
            + " repaired and accepts writes again as soon as the directory does",
        partition.id(),
        partition.directoryName(),
        partition.log().folder(),
        failure.toString());
    LOG.debug("{}: where the disk has failed", partition.id(), failure);
    partition.become(LogState.WRITES_REFUSED);
    listener.onWritesRefused(partition);
  }

  /** A read has failed. Nothing was changed, so everything else continues. */
  public void onReadFailure(ShardPartition partition, Throwable failure) {
    if (partition.isOpen() && partition.mustLogReadFailure(loop.nowMs())) {
      LOG.error(
          "{}: a read in {} has failed: {}",
          partition.id(),
          partition.directoryName(),
          failure.toString());
    }
    if (failure instanceof LogCorruptException) {
      onSuspicion(partition);
    }
  }

  /**
   * A worker has checked a segment, which may no longer be part of the log.
   *
   * @param ranges what is damaged or unreadable; usually nothing
   */
  public void onDamage(ShardPartition partition, Segment segment, List<OffsetRange> ranges) {
    if (!ranges.isEmpty()) {
      listener.onDamagedRanges(partition, segment, ranges);
    }
  }

  /** A successful sync may have met damage. */
  public void onDiskTasksDone(ShardPartition partition) {
    PartitionLog log = partition.log();
    log.durability()
        .takeTailDamage()
        .filter(damage -> log.reader().contains(damage.segment()))
        .ifPresent(damage -> onTailDamage(partition, damage));
  }

  private void onTailDamage(ShardPartition partition, TailRewrite.Damage damage) {
    onDamage(partition, damage.segment(), damage.ranges());
    // A stopping shard ignores findings, but the closing of the log depends on this damage.
    List<OffsetRange> added = partition.log().damage().add(damage.ranges());
    if (!added.isEmpty()) {
      LOG.warn(
          "{}: the disk has damaged {} in {}/logs/{}. The repair begins after the next start",
          partition.id(),
          added.get(0),
          partition.directoryName(),
          damage.segment().path());
    }
  }

  /** The partition's log was read from its folder: at the start, after a truncation or a move. */
  public void onOpened(ShardPartition partition) {
    if (!partition.log().damage().isEmpty()) {
      listener.onStoredDamage(partition);
    }
  }

  /** Work on the log has failed, perhaps because of damage at an unknown place. */
  public void onSuspicion(ShardPartition partition) {
    listener.onSuspicion(partition);
  }

  /** The log has to be set aside and copied again. Nothing may be writing to it. */
  public void onBeyondRepair(ShardPartition partition, String why) {
    takeOffline(partition, why, Optional.empty());
    listener.onDamaged(partition, SetAsideReason.UNREPAIRED);
  }

  /** After an unexpected exception the state of the log is uncertain, in memory and on disk. */
  public void onBug(ShardPartition partition, Throwable failure) {
    takeOffline(partition, "its state is uncertain after an internal error", Optional.of(failure));
  }

  /** The disk has failed before the log was open. */
  public void onOpeningFailed(ShardPartition partition, Throwable failure) {
    if (!(failure instanceof IOException)) {
      onBug(partition, failure);
    } else if (failure instanceof LogCorruptException
        || (partition.state() == LogState.UNOPENED && isUnreadableFollower(partition, failure))) {
      onTooDamaged(partition, failure, SetAsideReason.DAMAGED);
    } else if (partition.state() == LogState.OPENING) {
      becomeUnopened(partition, failure);
      listener.onUnopened(partition);
    }
  }

  /** Without another leader, the replica keeps trying: its sector may become readable again. */
  private static boolean isUnreadableFollower(ShardPartition partition, Throwable failure) {
    return failure instanceof UnreadableException
        && partition.image().hasLeader()
        && !partition.leads();
  }

  private void onTooDamaged(ShardPartition partition, Throwable failure, SetAsideReason reason) {
    if (partition.state().canBecome(LogState.OFFLINE)) {
      takeOffline(partition, failure.getMessage(), Optional.empty());
      listener.onDamaged(partition, reason);
    }
  }

  private void becomeUnopened(ShardPartition partition, Throwable failure) {
    LOG.error(
        "{}: can't be opened in {} and is not served: {}. It will be tried again",
        partition.id(),
        partition.directoryName(),
        failure instanceof DamagedPlaceException ? failure.getMessage() : failure.toString());
    LOG.debug("{}: where the disk has failed", partition.id(), failure);
    partition.become(LogState.UNOPENED);
  }

  /**
   * Which of two directories has the current log is unknown. The wrong choice would lose records,
   * so the partition goes offline.
   */
  public void onLocationUnknown(ShardPartition partition, String why) {
    takeOffline(partition, why, Optional.empty());
  }

  /** The log was truncated, or moved to another directory, but could not be reopened afterwards. */
  public void onReopenFailed(ShardPartition partition, Throwable failure) {
    if (failure instanceof LogCorruptException || isUnreadableFollower(partition, failure)) {
      onTooDamaged(partition, failure, SetAsideReason.DAMAGED);
      return;
    }
    if (partition.isGone() || partition.isDown()) {
      return; // The partition is deleted, or offline already.
    }
    partition.openLog().ifPresent(PartitionLog::closeFiles);
    becomeUnopened(partition, failure);
    listener.onNotReopened(partition);
  }

  private void takeOffline(ShardPartition partition, String why, Optional<Throwable> bug) {
    if (!partition.state().canBecome(LogState.OFFLINE)) {
      return;
    }
    LOG.error(
        "{}: offline and no longer served: its log in {} is damaged: {}",
        partition.id(),
        partition.directoryName(),
        why,
        bug.orElse(null));
    partition.openLog().ifPresent(PartitionLog::closeFiles);
    partition.become(LogState.OFFLINE);
    listener.onOffline(partition);
  }
}
