package io.gofka.streams.task;

import io.gofka.common.Clock;

/**
 * The time of an event.
 *
 * @param nowMs monotonic, for deadlines
 * @param timestampMs wall clock
 */
public record Now(long nowMs, long timestampMs) {
  public static Now of(Clock clock) {
    return new Now(clock.nowMs(), clock.timestampMs());
  }
}
