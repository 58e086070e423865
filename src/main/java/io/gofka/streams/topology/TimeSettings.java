package io.gofka.streams.topology;

import java.util.OptionalLong;

/**
 * What an application has set about time.
 *
 * @param idleAfterMs if present, quiet partitions follow the wall clock and not their topic's clock
 * @param maxAheadMs how far a timestamp may be ahead of the wall clock
 */
public record TimeSettings(OptionalLong idleAfterMs, long maxAheadMs) {
  static final TimeSettings DEFAULT = new TimeSettings(OptionalLong.empty(), 3_600_000);

  TimeSettings withIdleAfter(long durationMs) {
    return new TimeSettings(OptionalLong.of(durationMs), maxAheadMs);
  }

  TimeSettings withMaxAhead(long durationMs) {
    return new TimeSettings(idleAfterMs, durationMs);
  }
}
