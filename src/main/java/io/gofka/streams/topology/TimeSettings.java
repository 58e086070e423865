package io.gofka.streams.topology;

import io.gofka.common.Units;
import io.gofka.common.http.Variables;
import io.gofka.streams.operator.Times;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What an application has set about time.
 *
 * @param idleAfterMs if present, quiet partitions follow the wall clock and not the other
 *     partitions
 * @param maxAheadMs how far a timestamp may be ahead of the wall clock
 * @param writerWaitMs how long windows wait for an application that writes an input and is down;
 *     {@link Times#FOREVER_MS} for no limit
 * @param ignoredWriters the applications that no window waits for
 * @param writesHeader whether the application tells its time to the readers of its outputs
 */
public record TimeSettings(
    OptionalLong idleAfterMs,
    long maxAheadMs,
    long writerWaitMs,
    Set<String> ignoredWriters,
    boolean writesHeader) {
  static final TimeSettings DEFAULT =
      new TimeSettings(OptionalLong.empty(), 3_600_000, Times.FOREVER_MS, Set.of(), true);

  private static final String IDLE_AFTER_PROPERTY = "gofka.streams.idle.after";
  private static final String IDLE_AFTER_VARIABLE = "GOFKA_STREAMS_IDLE_AFTER";

  /**
   * Takes {@code idleAfter} from a system property or an environment variable, unless it is set.
   *
   * @throws IllegalArgumentException when the value is no duration
   */
  TimeSettings withDefaultsOf(Variables variables) {
    return variables
        .first(IDLE_AFTER_PROPERTY, IDLE_AFTER_VARIABLE)
        .map(TimeSettings::durationMs)
        .filter(any -> idleAfterMs.isEmpty())
        .map(this::withIdleAfter)
        .orElse(this);
  }

  private static long durationMs(Variables.Variable variable) {
    return Units.durationMs(variable.value())
        .filter(ms -> ms > 0)
        .map(ms -> Math.min(ms, Times.FOREVER_MS))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s takes a duration above zero, such as 10s or 5m; not '%s'"
                        .formatted(variable.name(), variable.value())));
  }

  TimeSettings withIdleAfter(long durationMs) {
    return new TimeSettings(
        OptionalLong.of(durationMs), maxAheadMs, writerWaitMs, ignoredWriters, writesHeader);
  }

  TimeSettings withMaxAhead(long durationMs) {
    return new TimeSettings(idleAfterMs, durationMs, writerWaitMs, ignoredWriters, writesHeader);
  }

  TimeSettings withWriterWait(long durationMs) {
    return new TimeSettings(idleAfterMs, maxAheadMs, durationMs, ignoredWriters, writesHeader);
  }

  TimeSettings ignoring(List<String> writers) {
    Set<String> all = new HashSet<>(ignoredWriters);
    all.addAll(writers);
    return new TimeSettings(idleAfterMs, maxAheadMs, writerWaitMs, Set.copyOf(all), writesHeader);
  }

  TimeSettings withoutHeader() {
    return new TimeSettings(idleAfterMs, maxAheadMs, writerWaitMs, ignoredWriters, false);
  }
}
