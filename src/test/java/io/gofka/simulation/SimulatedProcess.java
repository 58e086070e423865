package io.gofka.simulation;

import com.google.errorprone.annotations.FormatMethod;
import io.gofka.common.Clock;

/**
 * A process on a machine of its own: has a clock, can be paused, killed and started again. What
 * happens to it happens as soon as it isn't paused, and not to the one that is started next.
 */
abstract class SimulatedProcess implements Clock {
  private static final long EPOCH_MS = 1_700_000_000_000L;

  private final World world;
  private final int index;
  private final String name;
  private final NodeClock clock;
  private int incarnation;
  private long pausedUntil;
  private long wallClockErrorMs;

  /**
   * @param index of its machine in the network
   */
  SimulatedProcess(World world, int index, String name, NodeClock clock) {
    this.world = world;
    this.index = index;
    this.name = name;
    this.clock = clock;
  }

  final World world() {
    return world;
  }

  final int index() {
    return index;
  }

  final String name() {
    return name;
  }

  final NodeClock clock() {
    return clock;
  }

  /** Grows with each start. */
  final int incarnation() {
    return incarnation;
  }

  abstract boolean isUp();

  /** Whether its machine is off, and so doesn't even refuse connections. */
  boolean isSilent() {
    return false;
  }

  final boolean isPaused() {
    return world.nowMicros() < pausedUntil;
  }

  final long pausedUntil() {
    return pausedUntil;
  }

  /** Does nothing until then; everything that happens to it happens afterwards. */
  final void pauseUntil(long micros) {
    trace("pauses until %d", micros);
    pausedUntil = Math.max(pausedUntil, micros);
  }

  final void beginIncarnation() {
    incarnation++;
  }

  final void endPause() {
    pausedUntil = 0;
  }

  @Override
  public final long nowMs() {
    return clock.nowMs(world.nowMicros());
  }

  @Override
  public final long timestampMs() {
    return EPOCH_MS + world.nowMicros() / World.MILLIS + wallClockErrorMs;
  }

  /** Somebody sets the wall clock, or a time server does. The monotonic clock doesn't notice. */
  final void setWallClockError(long ms) {
    wallClockErrorMs = ms;
  }

  /** Something happens to this process, if it lives and as soon as it isn't paused. */
  final void later(int toIncarnation, Runnable event) {
    if (isPaused()) {
      world.at(pausedUntil, () -> later(toIncarnation, event));
    } else if (isUp() && incarnation == toIncarnation) {
      event.run();
    }
  }

  final void afterwards(long delayMicros, Runnable event) {
    int current = incarnation;
    world.after(delayMicros, () -> later(current, event));
  }

  /** When so much time has gone by on its clock. */
  final void afterMs(long delayMs, Runnable event) {
    int current = incarnation;
    world.at(clock.worldMicrosAt(nowMs() + delayMs), () -> later(current, event));
  }

  @FormatMethod
  final void trace(String format, Object... arguments) {
    if (world.tracing()) {
      world.trace(name + " " + format.formatted(arguments));
    }
  }
}
