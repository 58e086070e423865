package io.gofka.client.connection;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.vertx.core.Context;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Runs users' code on the executors of the application that the client is part of. Such an executor
 * may have many threads, so tasks that must keep their order wait in a {@link Line}, of which it
 * has one turn at a time. A spare thread runs the turns that it doesn't run. Thread-safe.
 */
final class HostExecutors {
  private static final Logger LOG = Loggers.of(HostExecutors.class);

  /** Then others get their turn on the executor. */
  private static final long MAX_TURN_MS = 10;

  /** An executor that hasn't begun a turn for so long has probably dropped it. */
  static final long MAX_WAIT_MS = 30_000;

  private static final long CHECK_MS = 500;

  /** Bounds the stack where an executor runs tasks on the calling thread. */
  private static final int MAX_NESTED_TURNS = 64;

  /** The line of which this thread runs a task. */
  private static final ThreadLocal<Line> RUNNING = new ThreadLocal<>();

  private final Supplier<? extends Executor> ofCaller;
  private final Context loop;
  private final Clock clock;

  /** At most one thread for each line. */
  private final Executor spare = ClientThreads.oneForEachTask("gofka-answers");

  /** By sender. Weak, since each answer may send again. Unanswered sends hold their line. */
  private final Map<Object, WeakReference<Line>> sends = new WeakHashMap<>();

  private final Set<Turn> notBegun = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isWatching = new AtomicBoolean();
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  HostExecutors(Supplier<? extends Executor> ofCaller, Context loop, Clock clock) {
    this.clock = clock;
    this.ofCaller = ofCaller;
    this.loop = loop;
  }

  /** Whether this thread runs a task for some client, which may be waited for when that closes. */
  static boolean isInTask() {
    return RUNNING.get() != null;
  }

  /** For one subscription or consumer of the calling thread. */
  UserContext capture() {
    return capture(new Line());
  }

  private UserContext capture(Line line) {
    Executor executor = Objects.requireNonNullElse(ofCaller.get(), spare);
    return new Captured(line, executor, Thread.currentThread().getContextClassLoader());
  }

  /**
   * For a send, which is answered in order with the others of its sender: of this thread, or of the
   * line that it runs. Never in that line itself, since its task may wait for the answer.
   */
  UserContext captureSender() {
    Object sender = Objects.requireNonNullElse(RUNNING.get(), Thread.currentThread());
    Line line;
    synchronized (sends) {
      WeakReference<Line> known = sends.get(sender);
      line = known == null ? null : known.get();
      if (line == null) {
        line = new Line();
        sends.put(sender, new WeakReference<>(line));
      }
    }
    return capture(line);
  }

  private record Captured(Line line, Executor executor, ClassLoader loader) implements UserContext {
    @Override
    public void execute(Runnable task) {
      line.add(new Step(this, task));
    }

    @Override
    public boolean isCurrent() {
      return RUNNING.get() == line;
    }

    @Override
    @SuppressWarnings("CatchingThrowable")
    public void dispatch(Runnable task) {
      Thread thread = Thread.currentThread();
      ClassLoader before = thread.getContextClassLoader();
      thread.setContextClassLoader(loader);
      try {
        task.run();
      } catch (Throwable failure) { // Must not stop the tasks behind it.
        LOG.error("A subscriber has failed", failure);
      } finally {
        thread.setContextClassLoader(before);
      }
    }
  }

  private record Step(Captured context, Runnable task) {}

  /** Tasks that run one after the other. */
  private final class Line {
    /** The first one is running, or has a turn. */
    private final Queue<Step> steps = new ArrayDeque<>();

    private int turns;

    void add(Step step) {
      synchronized (this) {
        steps.add(step);
        if (steps.size() > 1) {
          return;
        }
      }
      new Turn(this, step).submit();
    }

    private synchronized Step next() {
      steps.remove();
      return steps.peek();
    }

    @SuppressWarnings("ReferenceEquality") // The very executor.
    void run(Step first) {
      long endMs = clock.nowMs() + MAX_TURN_MS;
      Line outer = RUNNING.get();
      RUNNING.set(this);
      Step step = first;
      do {
        step.context.dispatch(step.task);
        step = next();
      } while (step != null
          && step.context.executor == first.context.executor
          && clock.nowMs() < endMs);
      RUNNING.set(outer);
      if (step != null) {
        Turn next = new Turn(this, step);
        if (++turns % MAX_NESTED_TURNS == 0) {
          spare.execute(next::submit);
        } else {
          next.submit();
        }
      }
    }
  }

  /** Run once, by the thread that takes it out of {@link #notBegun}. */
  private final class Turn implements Runnable {
    private final Line line;
    private final Step first;
    private final long sinceMs = clock.nowMs();

    Turn(Line line, Step first) {
      this.line = line;
      this.first = first;
    }

    void submit() {
      notBegun.add(this);
      watch();
      try {
        first.context.executor.execute(this);
      } catch (RuntimeException rejected) {
        takeOver("has rejected a task: " + rejected);
      }
    }

    @Override
    public void run() {
      if (Contexts.isOn(loop)) {
        takeOver("runs tasks on the client's event loop");
      } else if (notBegun.remove(this)) {
        line.run(first);
      }
    }

    void check() {
      if (isShutDown(first.context.executor)) {
        takeOver("is shut down");
      } else if (clock.nowMs() - sinceMs >= MAX_WAIT_MS) {
        takeOver("has not begun a task for " + MAX_WAIT_MS / 1_000 + " seconds");
      }
    }

    private void takeOver(String problem) {
      if (!hasWarned.getAndSet(true)) {
        LOG.warn("Threads of the client run what its executor doesn't. The executor {}", problem);
      }
      spare.execute(this);
    }
  }

  private static boolean isShutDown(Executor executor) {
    try {
      return executor instanceof ExecutorService service && service.isShutdown();
    } catch (RuntimeException refused) { // The managed executors of Jakarta EE don't tell.
      return false;
    }
  }

  /** Needs no event loop, since the last answers come after the client is closed. */
  private void watch() {
    if (!isWatching.get() && isWatching.compareAndSet(false, true)) {
      CompletableFuture.delayedExecutor(CHECK_MS, TimeUnit.MILLISECONDS, spare)
          .execute(this::checkTurns);
    }
  }

  private void checkTurns() {
    isWatching.set(false);
    notBegun.forEach(Turn::check);
    if (!notBegun.isEmpty()) {
      watch();
    }
  }
}
