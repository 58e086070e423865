package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.GofkaException;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.gofka.streams.access.Threads;
import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * The threads, the clock and the connections of one instance. It can be paused, cut off and killed.
 * A killed one finishes the action that it is in, but nothing of that reaches the outside.
 */
final class SimulatedProcess implements Threads {
  /** What it can be cut off from. */
  enum Peer {
    GROUP,
    TRANSACTIONS,
    LOGS
  }

  /** Is told each change that a process has made outside its memory. */
  interface Effects {
    void onEffect(SimulatedProcess process, String what);
  }

  static final long MAX_SKEW_MS = 200;

  private final String name;
  private final World world;
  private final Faults faults;
  private final Effects effects;
  private final long monotonicOriginMs;
  private final long skewMs;
  private final Map<Peer, Long> cutOffUntilMicros = new EnumMap<>(Peer.class);
  private final Deque<Runnable> due = new ArrayDeque<>();
  private long pausedUntilMicros;
  private boolean isAlive = true;

  SimulatedProcess(String name, World world, Faults faults, Effects effects) {
    this.name = name;
    this.world = world;
    this.faults = faults;
    this.effects = effects;
    this.monotonicOriginMs = world.between(0, 1_000_000);
    this.skewMs = world.between(-MAX_SKEW_MS, MAX_SKEW_MS);
  }

  @Override
  public Now now() {
    return new Now(
        monotonicOriginMs + world.nowMicros() / MILLIS,
        SimulatedCluster.timestampMs(world.nowMicros()) + skewMs);
  }

  @Override
  public void onLoop(Runnable action) {
    after(0, action);
  }

  @Override
  public Runnable later(long delayMs, Runnable action) {
    boolean[] isCancelled = {false};
    after(
        delayMs * MILLIS,
        () -> {
          if (!isCancelled[0]) {
            action.run();
          }
        });
    return () -> isCancelled[0] = true;
  }

  /** The work is one step, between any two of the loop. */
  @Override
  public <T> Future<T> onWorker(Callable<T> work) {
    Promise<T> done = Promise.promise();
    after(
        faults.delayMicros(),
        () -> {
          try {
            T result = work.call();
            after(faults.delayMicros(), () -> done.complete(result));
          } catch (Exception failure) {
            after(faults.delayMicros(), () -> done.fail(failure));
          }
        });
    return done.future();
  }

  @Override
  public void onCallersContext(Runnable action) {
    after(0, action);
  }

  @Override
  public boolean mayWait() {
    return false;
  }

  @Override
  public UUID randomId() {
    return new UUID(world.random().nextLong(), world.random().nextLong());
  }

  void after(long delayMicros, Runnable action) {
    world.after(
        delayMicros,
        () -> {
          due.add(action);
          runWhatIsDue();
        });
  }

  private void runWhatIsDue() {
    while (isAlive && !isPaused() && !due.isEmpty()) {
      try {
        due.remove().run();
      } catch (RuntimeException failure) {
        throw new Violation("nothing throws on the loop", name + ": " + failure, failure);
      }
    }
  }

  /** A request that ends with its connection. It or its answer may be lost. */
  <T> Future<T> ask(Peer peer, Supplier<Future<T>> broker) {
    return request(peer, () -> isAlive ? broker.get() : Promise.<T>promise().future(), false);
  }

  /** A request that may also arrive after its sender has given it up, or has died. */
  <T> Future<T> write(Peer peer, Supplier<Future<T>> broker) {
    return request(peer, broker, true);
  }

  private <T> Future<T> request(Peer peer, Supplier<Future<T>> broker, boolean mayComeLate) {
    Promise<T> answer = Promise.promise();
    if (!isAlive) {
      return answer.future();
    }
    if (loses(peer)) {
      timeOut(answer);
      if (mayComeLate && world.chance(0.5)) {
        world.after(world.about(2 * SECONDS), () -> broker.get().onComplete(unheard -> {}));
      }
      return answer.future();
    }
    world.after(
        faults.delayMicros(),
        () ->
            broker
                .get()
                .onComplete(
                    outcome -> {
                      if (loses(peer)) {
                        timeOut(answer);
                      } else {
                        after(faults.delayMicros(), () -> answer.handle(outcome));
                      }
                    }));
    return answer.future();
  }

  private boolean loses(Peer peer) {
    return world.nowMicros() < cutOffUntilMicros.getOrDefault(peer, 0L) || faults.losesMessage();
  }

  private void timeOut(Promise<?> answer) {
    after(
        world.between(20 * MILLIS, 2 * SECONDS),
        () -> answer.fail(new GofkaException.Unavailable("no answer", null, true)));
  }

  void onEffect(String what) {
    if (isAlive) {
      trace(what);
      world.note(what.hashCode());
      effects.onEffect(this, what);
    }
  }

  void trace(String what) {
    if (world.tracing()) {
      world.trace(name + " " + what);
    }
  }

  void kill() {
    trace("is killed");
    isAlive = false;
  }

  void pause(long micros) {
    trace("is paused for " + micros / MILLIS + " ms");
    pausedUntilMicros = Math.max(pausedUntilMicros, world.nowMicros() + micros);
    world.at(pausedUntilMicros, this::runWhatIsDue);
  }

  void cutOff(Peer peer, long micros) {
    trace("is cut off from " + peer + " for " + micros / MILLIS + " ms");
    cutOffUntilMicros.put(peer, world.nowMicros() + micros);
  }

  boolean isAlive() {
    return isAlive;
  }

  boolean isPaused() {
    return world.nowMicros() < pausedUntilMicros;
  }

  @Override
  public String toString() {
    return name;
  }
}
