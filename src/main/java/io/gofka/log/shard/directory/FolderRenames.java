package io.gofka.log.shard.directory;

import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Renames folders of one log directory durably, after the shard's earlier disk tasks. Renames that
 * arrive while the worker is busy with others share the next sync. On the shard's thread.
 */
final class FolderRenames {
  /** Other disk tasks of the shard wait for at most this many renames. */
  static final int MAX_AT_ONCE = 256;

  private final ShardWork work;
  private final Disk disk;
  private final Deque<Rename> waiting = new ArrayDeque<>();
  private boolean running;

  private record Rename(
      String from, String to, Consumer<Boolean> done, Consumer<Throwable> failed) {}

  /**
   * @param failures one entry for each rename
   */
  private record Outcome(List<Optional<Throwable>> failures, boolean isDiskFull) {}

  FolderRenames(ShardWork work, Disk disk) {
    this.work = work;
    this.disk = disk;
  }

  /**
   * A missing folder counts as renamed: an earlier attempt may have failed only in its sync.
   *
   * @param done called with whether the disk is full
   */
  void rename(String from, String to, Consumer<Boolean> done, Consumer<Throwable> failed) {
    waiting.add(new Rename(from, to, done, failed));
    maybeRun();
  }

  private void maybeRun() {
    if (running || waiting.isEmpty()) {
      return;
    }
    running = true;
    List<Rename> some = new ArrayList<>();
    while (some.size() < MAX_AT_ONCE && !waiting.isEmpty()) {
      some.add(waiting.remove());
    }
    work.inOrder(
        () -> run(some),
        outcome -> {
          runNext();
          for (int i = 0; i < some.size(); i++) {
            Rename rename = some.get(i);
            outcome
                .failures()
                .get(i)
                .ifPresentOrElse(rename.failed(), () -> rename.done().accept(outcome.isDiskFull()));
          }
        },
        failure -> {
          runNext();
          some.forEach(rename -> rename.failed().accept(failure));
        });
  }

  private void runNext() {
    running = false;
    maybeRun();
  }

  /** On the worker thread. */
  private Outcome run(List<Rename> some) throws IOException {
    List<Optional<Throwable>> failures = new ArrayList<>(some.size());
    boolean changed = false;
    for (Rename rename : some) {
      try {
        if (disk.isFolder(rename.from())) {
          disk.rename(rename.from(), rename.to());
          changed = true;
        }
        failures.add(Optional.empty());
      } catch (IOException failure) {
        failures.add(Optional.of(failure));
      }
    }
    if (changed) {
      disk.syncFolder(Disk.ROOT);
    }
    return new Outcome(failures, disk.isFull());
  }
}
