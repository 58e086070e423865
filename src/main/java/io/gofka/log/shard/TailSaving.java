package io.gofka.log.shard;

import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.aside.TailCopy;
import io.gofka.log.partition.LogCut;
import io.gofka.log.partition.LogDirectory;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs one {@link TailCopy} while the partition's log is held. On the shard's thread. */
public final class TailSaving {
  private final LogShard shard;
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
      LogShard shard,
      ShardPartition partition,
      LogCut cut,
      SetAsideNote note,
      BooleanSupplier wanted,
      Consumer<Boolean> done) {
    this.shard = shard;
    this.partition = partition;
    this.directory = partition.directory();
    this.note = note;
    this.copy = new TailCopy(directory.disk(), cut, note, shard.newUniqueId());
    this.wanted = wanted;
    this.done = done;
  }

  public void start() {
    shard.work().inOrder(copy::begin, this::onProgress, this::onFailure);
  }

  private void onProgress(TailCopy.Progress progress) {
    switch (progress) {
      case UNFINISHED -> step();
      case NO_ROOM -> onNoRoom();
      case COMPLETE -> {
        shard.setAside().onSetAside(directory, copy.name(), note);
        done.accept(partition.state().isWhole());
      }
    }
  }

  private boolean isWanted() {
    return wanted.getAsBoolean() && partition.state().isWhole() && !shard.isStopping();
  }

  private void step() {
    if (isWanted()) {
      shard.work().inOrder(copy::step, this::onProgress, this::onFailure);
    } else {
      giveUp();
    }
  }

  private void onNoRoom() {
    shard.opening().folders().delete(directory, copy.unfinished());
    boolean isSpare =
        note.reason().kind() == Kind.EXPIRING
            && SetAsideRules.hasEnoughCopies(
                partition.image(), partition.config().minInsyncReplicas());
    if (!isSpare) {
      shard.setAside().onWaitForRoom(directory, note);
    }
    done.accept(isSpare && isWanted());
  }

  private void onFailure(Throwable failure) {
    shard.failures().onFailure(partition, failure);
    // Only the last sync may have failed. The log still has the records.
    shard.opening().folders().remove(directory, copy.name(), 1);
    giveUp();
  }

  private void giveUp() {
    shard.opening().folders().delete(directory, copy.unfinished());
    done.accept(false);
  }
}
