package io.gofka.node;

import io.gofka.common.Clock;
import io.gofka.common.MovableClock;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.KillableDisks;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** What one run of a node uses of its {@link Machine}. */
interface MachineRun {
  Clock clock();

  /** How many processors the node is made for. */
  int processors();

  Disks disks();

  Vertx makeVertx(VertxOptions options);

  /**
   * Calls {@code listener} when the clock was moved.
   *
   * @return ends that
   */
  Runnable onClockMoved(Function<MovableClock.Moved, CompletionStage<Void>> listener);

  /**
   * Ends all effects of this run on the outside: first its connections break and its ports are
   * free, then nothing is written any more. In this order, because nobody may hear of a write that
   * isn't done.
   */
  Future<Void> cut();

  /** Of the process that the node has for itself: only the operating system can kill that. */
  record Whole(Clock clock, int processors, Disks disks) implements MachineRun {
    @Override
    public Vertx makeVertx(VertxOptions options) {
      return NodeTransport.makeVertx(options, Optional.empty());
    }

    @Override
    public Runnable onClockMoved(Function<MovableClock.Moved, CompletionStage<Void>> listener) {
      return () -> {};
    }

    @Override
    public Future<Void> cut() {
      return Future.failedFuture(
          new UnsupportedOperationException(
              "Only a node on a machine for tests can be killed; this one can be stopped"));
    }
  }

  /** Of a process that goes on after the node was killed. */
  record Killable(MovableClock clock, int processors, KillableDisks disks, Connections connections)
      implements MachineRun {
    /**
     * When an event that holds a loop is worth a warning. Tests load classes and start other things
     * meanwhile, on machines that are busy: only what hangs matters there.
     */
    private static final int BLOCKED_SECONDS = 20;

    @Override
    public Vertx makeVertx(VertxOptions options) {
      options
          .setUseDaemonThread(true) // The process may end without stopping it.
          .setMaxEventLoopExecuteTimeUnit(TimeUnit.SECONDS)
          .setMaxEventLoopExecuteTime(BLOCKED_SECONDS);
      return NodeTransport.makeVertx(options, Optional.of(connections));
    }

    @Override
    public Runnable onClockMoved(Function<MovableClock.Moved, CompletionStage<Void>> listener) {
      return clock.onMoved(listener);
    }

    @Override
    public Future<Void> cut() {
      return connections.cut().onComplete(cut -> disks.kill());
    }
  }
}
