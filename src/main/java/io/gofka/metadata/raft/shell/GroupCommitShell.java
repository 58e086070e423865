package io.gofka.metadata.raft.shell;

import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.storage.DurableState;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Writes a replica's state to disk on its own worker thread. While one group of writes is in
 * progress, the next one is collected: so each proposal waits for two fsyncs at most.
 *
 * <p>Confined to the event loop of its owner.
 */
final class GroupCommitShell {
  private final Context loop;
  private final LongConsumer onFlushed;
  private final Consumer<Throwable> onFailed;
  private final WorkerExecutor worker;
  private List<Persist> gathering = new ArrayList<>();
  private boolean flushing;
  private DurableState storage;

  /**
   * @param loop the owner's event loop, on which all callbacks run, never from within a call to
   *     this class
   * @param onFlushed gets the sequence up to which everything is durable
   * @param onFailed gets the failure after which the content of the disk is unknown
   */
  GroupCommitShell(
      Vertx vertx, Context loop, LongConsumer onFlushed, Consumer<Throwable> onFailed) {
    this.loop = loop;
    this.onFlushed = onFlushed;
    this.onFailed = onFailed;
    worker = vertx.createSharedWorkerExecutor("gofka-raft-log", 1);
  }

  Future<RaftStorage.Recovered> open(RaftShell.Opener opener) {
    return worker
        .executeBlocking(opener::open)
        .map(
            opened -> {
              storage = opened;
              return opened.recovered();
            });
  }

  boolean isOpen() {
    return storage != null;
  }

  boolean isFlushing() {
    return flushing;
  }

  void gather(Persist persist) {
    gathering.add(persist);
  }

  /**
   * Writes the collected group, unless another one is in progress; returns false when there is
   * nothing to write.
   */
  boolean flush() {
    if (flushing) {
      return true;
    }
    if (gathering.isEmpty()) {
      return false;
    }
    List<Persist> group = gathering;
    gathering = new ArrayList<>();
    flushing = true;
    // Not through the worker's future: a fast write would complete it before the handler is added,
    // and the entries would be delivered before propose has returned.
    onWorker(
        () -> {
          storage.persist(group);
          return null;
        },
        () -> {
          flushing = false;
          onFlushed.accept(group.get(group.size() - 1).sequence());
        });
    return true;
  }

  void dropPrefix(long beforeIndex) {
    onWorker(
        () -> {
          storage.dropPrefix(beforeIndex);
          return null;
        },
        () -> {});
  }

  /**
   * Always returns to the event loop, also after a failure: until then, no further group is
   * written.
   */
  private void onWorker(Callable<Void> blocking, Runnable done) {
    worker.executeBlocking(
        () -> {
          try {
            blocking.call();
            loop.runOnContext(v -> done.run());
          } catch (Throwable failed) {
            loop.runOnContext(v -> onFailed.accept(failed));
          }
          return null;
        });
  }

  /** Drops the collected group, and ignores the result of the one in progress. */
  void forget() {
    gathering = new ArrayList<>();
    flushing = false;
  }

  /** Closes the storage after the write in progress. */
  Future<Void> close() {
    return worker
        .executeBlocking(
            () -> {
              if (storage != null) {
                storage.close();
              }
              return null;
            })
        .eventually(worker::close)
        .mapEmpty();
  }
}
