package io.gofka.log.shard.replication;

import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.DamagedRangesException;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.TruncationCheck;
import io.gofka.log.shard.append.ShardAppends;
import io.gofka.log.shard.append.ShardSyncs;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.log.shard.directory.ShardFolders;
import io.gofka.log.shard.directory.ShardMoves;
import io.gofka.log.shard.directory.ShardSetAside;
import io.gofka.log.shard.directory.TailSaving;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Truncates logs: appends and compaction are held back, earlier disk tasks finish, a worker
 * truncates the log, and the resulting log replaces the old one. Records that may be the last copy
 * are first set aside, durably: the end of a log as a copy, a whole log by renaming its folder.
 */
public final class LogTruncations {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final Supplier<UUID> uniqueIds;
  private final ShardAppends appends;
  private final ShardSyncs syncs;
  private final SegmentHolds holds;
  private final ShardFolders folders;
  private final ShardSetAside setAside;
  private final ShardMoves moves;

  public LogTruncations(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      Supplier<UUID> uniqueIds,
      ShardAppends appends,
      ShardSyncs syncs,
      SegmentHolds holds,
      ShardFolders folders,
      ShardSetAside setAside,
      ShardMoves moves) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.uniqueIds = uniqueIds;
    this.appends = appends;
    this.syncs = syncs;
    this.holds = holds;
    this.folders = folders;
    this.setAside = setAside;
    this.moves = moves;
  }

  /** The truncation itself; a worker runs it while nothing else uses the log. */
  interface Truncation {
    PartitionLog apply(PartitionLog log, long timestampMs) throws IOException;
  }

  /**
   * Removes the records from {@code offset} on, unless earlier records need a repair first.
   * Otherwise as {@link #truncateFully}.
   */
  public void truncateTo(
      ShardPartition partition, BooleanSupplier wanted, long offset, Consumer<Boolean> done) {
    if (partition
        .openLog()
        .filter(log -> new TruncationCheck(log, offset).hasKnownDamage())
        .isPresent()) {
      done.accept(false); // Holding the log would abort its repair.
      return;
    }
    Consumer<Boolean> ended = begin(partition, done);
    hold(partition, wanted, ended, () -> cut(partition, wanted, offset, ended));
  }

  /**
   * Removes all records.
   *
   * @param wanted asked when the log is free: this broker may have become the leader meanwhile, and
   *     then records that a former leader didn't have must stay
   * @param reason asked then too; if it is empty, the records are deleted
   * @param done called with whether the log was truncated; if not, the partition may be out of
   *     service
   */
  void truncateFully(
      ShardPartition partition,
      BooleanSupplier wanted,
      Supplier<Optional<SetAsideReason>> reason,
      Truncation truncation,
      Consumer<Boolean> done) {
    Consumer<Boolean> ended = begin(partition, done);
    hold(partition, wanted, ended, () -> empty(partition, reason.get(), truncation, ended));
  }

  /** Returns what ends the truncation. */
  private Consumer<Boolean> begin(ShardPartition partition, Consumer<Boolean> done) {
    partition.truncationBegins();
    moves.interrupt(partition);
    return isTruncated -> {
      partition.truncationEnds();
      done.accept(isTruncated);
      moves.proceed();
    };
  }

  private void hold(
      ShardPartition partition, BooleanSupplier wanted, Consumer<Boolean> done, Runnable held) {
    holds.afterRelease(partition.id(), () -> holdAppends(partition, wanted, done, held));
  }

  private void holdAppends(
      ShardPartition partition, BooleanSupplier wanted, Consumer<Boolean> done, Runnable held) {
    if (!wanted.getAsBoolean() || !partition.state().isWhole() || table.isStopping()) {
      done.accept(false);
    } else if (partition.appends().isWriting()) {
      partition.appends().whenNotWriting(() -> holdAppends(partition, wanted, done, held));
    } else {
      partition.appends().beginWriting();
      held.run();
    }
  }

  private void cut(
      ShardPartition partition, BooleanSupplier wanted, long offset, Consumer<Boolean> done) {
    PartitionLog log = partition.log();
    long first = Math.max(offset, log.logStartOffset());
    Optional<SetAsideReason> reason =
        first < log.batchesEndOffset()
            ? SetAsideRules.forTail(
                partition.image(), table.brokerId(), first, log.epochAt(first), log.highWatermark())
            : Optional.empty();
    // A log that is cut at a start above 0 keeps the state of the producers before that start.
    if (reason.isPresent() && (offset == 0 || offset < log.logStartOffset())) {
      empty(partition, reason, (old, atMs) -> old.truncateFullyAndStartAt(offset, atMs), done);
      return;
    }
    log.prepareTruncationTo(offset);
    afterDiskTasks(
        partition,
        done,
        reason.isPresent()
            ? () -> saveAndCut(partition, wanted, offset, reason.get(), done)
            : () -> checkAndCut(partition, offset, done));
  }

  private void checkAndCut(ShardPartition partition, long offset, Consumer<Boolean> done) {
    var check = new TruncationCheck(partition.log(), offset);
    apply(
        partition,
        (old, atMs) -> {
          check.run();
          return old.truncateTo(offset, atMs);
        },
        done);
  }

  private void saveAndCut(
      ShardPartition partition,
      BooleanSupplier wanted,
      long offset,
      SetAsideReason reason,
      Consumer<Boolean> done) {
    PartitionLog log = partition.log();
    var check = new TruncationCheck(log, offset);
    work.inOrder(
        () -> {
          check.run();
          return log.findCut(offset);
        },
        cut -> {
          Consumer<Boolean> saved =
              mayCut -> {
                if (mayCut) {
                  apply(partition, (old, atMs) -> old.truncateAt(cut, atMs), done);
                } else {
                  goOn(partition, done, false);
                }
              };
          SetAsideNote note = note(partition, cut.offset(), reason);
          new TailSaving(
                  table, work, failures, uniqueIds, folders, setAside, partition, cut, note, wanted,
                  saved)
              .start();
        },
        failure -> fail(partition, failure, reason, done));
  }

  private void empty(
      ShardPartition partition,
      Optional<SetAsideReason> reason,
      Truncation truncation,
      Consumer<Boolean> done) {
    PartitionLog log = partition.log();
    log.prepareFullTruncation();
    if (reason.isEmpty()
        || log.batchesEndOffset() == log.logStartOffset()
        || (reason.get().kind() == Kind.KEPT && isPastRetention(partition))) {
      afterDiskTasks(partition, done, () -> apply(partition, truncation, done));
      return;
    }
    try {
      log.syncBefore(log.logEndOffset());
    } catch (IOException failure) {
      fail(partition, failure, reason.get(), done);
      return;
    }
    SetAsideNote note = note(partition, log.logStartOffset(), reason.get());
    afterDiskTasks(partition, done, () -> moveAndApply(partition, note, truncation, done));
  }

  /** The folder would last until the next check, while the new log may need its room. */
  private boolean isPastRetention(ShardPartition partition) {
    LogConfig config = table.configOf(partition.id().topic());
    long newestMs =
        partition.log().segments().stream()
            .mapToLong(segment -> segment.newestMs(config.moves()))
            .max()
            .orElseThrow();
    return table.hasCurrentSettings()
        && SetAsideRules.stateOf(table.image(), partition.id()).isPresent()
        && SetAsideRules.isPastRetention(config, newestMs, loop.timestampMs());
  }

  private void moveAndApply(
      ShardPartition partition, SetAsideNote note, Truncation truncation, Consumer<Boolean> done) {
    LogDirectory directory = partition.directory();
    String name = note.reason().kind().nameFor(partition.log().folder(), uniqueIds.get());
    apply(
        partition,
        (log, timestampMs) -> {
          note.tryWrite(directory.disk(), log.folder());
          log.setAside(name);
          return truncation.apply(log, timestampMs);
        },
        done);
    setAside.onSetAside(directory, name, note);
  }

  private SetAsideNote note(ShardPartition partition, long offset, SetAsideReason reason) {
    PartitionLog log = partition.log();
    return new SetAsideNote(
        partition.id(),
        Math.max(offset, log.logStartOffset()),
        log.logEndOffset(),
        partition.leaderEpoch(),
        reason,
        loop.timestampMs());
  }

  /** Runs {@code next} after all earlier disk tasks, and holds back later tasks. */
  private void afterDiskTasks(ShardPartition partition, Consumer<Boolean> done, Runnable next) {
    work.runDiskTasks(partition);
    work.doInOrder(
        partition,
        () -> {},
        () -> {
          partition.held(true);
          next.run();
        },
        // In a later turn, when the partition refuses writes.
        () -> loop.soon(() -> goOn(partition, done, false)));
  }

  /** The disk has failed before the log was changed. */
  private void fail(
      ShardPartition partition, Throwable failure, SetAsideReason reason, Consumer<Boolean> done) {
    if (failure instanceof DamagedRangesException damage) {
      failures.onDamage(partition, damage.segment(), damage.ranges());
    } else {
      failures.onFailure(partition, failure, reason);
    }
    goOn(partition, done, false);
  }

  private void goOn(ShardPartition partition, Consumer<Boolean> done, boolean isTruncated) {
    partition.held(false);
    partition.appends().endWriting();
    if (partition.isOpen()) {
      work.runDiskTasks(partition);
      work.goOn(partition);
    }
    done.accept(isTruncated);
    appends.proceed(partition);
  }

  private void apply(ShardPartition partition, Truncation truncation, Consumer<Boolean> done) {
    PartitionLog log = partition.log();
    work.inOrder(
        () -> truncation.apply(log, loop.timestampMs()),
        left -> {
          if (!partition.state().isWhole() || partition.log() != log) {
            if (left != log) {
              left.closeFiles();
            }
            goOn(partition, done, false);
            return;
          }
          if (left != log) {
            forgetDiskTasks(partition, log);
            partition.replaceLog(left);
            failures.onOpened(partition);
            syncs.maybeSync(partition);
          }
          goOn(partition, done, true);
        },
        failure -> {
          if (failure instanceof DamagedRangesException) {
            fail(partition, failure, SetAsideReason.DAMAGED, done);
            return;
          }
          partition.held(false);
          // First, so that the partition can't take a role with a log that is longer than its
          // files.
          if (failure instanceof IOException) {
            // The log may be partly truncated: it has to be opened again.
            failures.onReopenFailed(partition, failure);
          } else {
            failures.onBug(partition, failure);
          }
          forgetDiskTasks(partition, log);
          partition.appends().endWriting();
          done.accept(false);
        });
  }

  /** Disk tasks issued meanwhile refer to the files before the truncation. */
  private static void forgetDiskTasks(ShardPartition partition, PartitionLog log) {
    log.takeDiskTasks().forEach(DiskTask::discard);
    partition.diskTasks().discard();
  }
}
