package io.gofka.coordinator.runtime;

import java.util.Comparator;
import java.util.List;

/**
 * A part of a coordinator's state that is kept only while no other state needs its memory.
 *
 * @param timestampMs when it was last used; the oldest part is dropped first
 */
public record Spare(long timestampMs, long bytes) {
  /** The time up to which parts must be dropped to free so many bytes. */
  public static long dropUntil(List<Spare> all, long bytes) {
    long untilMs = Long.MIN_VALUE;
    long freedBytes = 0;
    for (Spare part : all.stream().sorted(Comparator.comparingLong(Spare::timestampMs)).toList()) {
      if (freedBytes >= bytes) {
        break;
      }
      freedBytes += part.bytes;
      untilMs = part.timestampMs;
    }
    return untilMs;
  }
}
