package io.gofka.common;

/**
 * The two clocks of a node. Their values must never be mixed: {@link #nowMs} measures durations and
 * has no defined origin; {@link #timestampMs} is a date and jumps when the system time is set.
 *
 * <p>Verticles read the clock and pass the time to their cores as a number.
 */
public interface Clock {
  /** The system's clocks. */
  Clock SYSTEM =
      new Clock() {
        private final MonotonicTime time = MonotonicTime.of(System::nanoTime);

        @Override
        public long nowMs() {
          return time.nowMs();
        }

        @Override
        public long timestampMs() {
          return System.currentTimeMillis();
        }
      };

  /**
   * Monotonic milliseconds, for deadlines and durations. Never negative, so -1 can mean "never".
   */
  long nowMs();

  /** Wall-clock time in ms since 1970, for what is stored or shown. */
  long timestampMs();

  /** When a test has moved the wall clock. */
  default ClockMoves moves() {
    return ClockMoves.NONE;
  }
}
