package io.gofka.log.shard.directory;

import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.aside.TailCopy;
import io.gofka.log.partition.LogCut;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs one {@link TailCopy} while the partition's log is held. On the shard's thread. */
public final class TailSaving {
  private final PartitionTable table;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardFolders folders;
  private final ShardSetAside setAside;
  private final ShardPartition partition;
  private final LogDirectory directory;
  private final SetAsideNote note;
  private final TailCopy copy;
  private final BooleanSupplier wanted;
  private final Consumer<Boolean> done;

  /**
   * @param wanted asked before each step, so that a long copy doesn't delay a new role
   * @param done called with whether the log may be truncated now
   */
  public TailSaving(
      PartitionTable table,
      ShardWork work,
      ShardFailures failures,
      Supplier<UUID> uniqueIds,
      ShardFolders folders,
      ShardSetAside setAside,
      ShardPartition partition,
      LogCut cut,
      SetAsideNote note,
      BooleanSupplier wanted,
      Consumer<Boolean> done) {
    this.table = table;
    this.work = work;
    this.failures = failures;
    this.folders = folders;
    this.setAside = setAside;
    this.partition = partition;
    this.directory = partition.directory();
    this.note = note;
    this.copy = new TailCopy(directory.disk(), cut, note, uniqueIds.get());
    this.wanted = wanted;
    this.done = done;
  }

  public void start() {
    work.inOrder(copy::begin, this::onProgress, this::onFailure);
  }

  private void onProgress(TailCopy.Progress progress) {
    switch (progress) {
      case UNFINISHED -> step();
      case NO_ROOM -> onNoRoom();
      case COMPLETE -> {
        setAside.onSetAside(directory, copy.name(), note);
        done.accept(partition.state().isWhole());
      }
    }
  }

  private boolean isWanted() {
    return wanted.getAsBoolean() && partition.state().isWhole() && !table.isStopping();
  }

  private void step() {
    if (isWanted()) {
      work.inOrder(copy::step, this::onProgress, this::onFailure);
    } else {
      giveUp();
    }
  }

  private void onNoRoom() {
    folders.delete(directory, copy.unfinished());
    boolean isSpare =
        note.reason().kind() == Kind.EXPIRING
            && SetAsideRules.hasEnoughCopies(
                partition.image(), partition.config().minInsyncReplicas());
    if (!isSpare) {
      setAside.onWaitForRoom(directory, note);
    }
    done.accept(isSpare && isWanted());
  }

  private void onFailure(Throwable failure) {
    failures.onFailure(partition, failure, note.reason());
    // Only the last sync may have failed. The log still has the records.
    folders.remove(directory, copy.name(), 1);
    giveUp();
  }

  private void giveUp() {
    folders.delete(directory, copy.unfinished());
    done.accept(false);
  }
}
