package io.gofka.client.observe;

import java.util.List;
import java.util.function.LongSupplier;

/** Meters that have the same tags and end together. May be used from any thread; never throws. */
public interface Meters {
  Meters NONE = new Meters() {};

  /**
   * Further meters, which end with these at the latest.
   *
   * @param counted their counters and timers. They begin at zero, so that an alert sees the first
   *     increase.
   * @param tags further names and values, in turn
   */
  default Meters open(List<Metric> counted, String... tags) {
    return this;
  }

  /** The same with the tag {@code topic}, once for each topic. */
  default Meters ofTopic(List<Metric> counted, String topic) {
    return this;
  }

  /** Adds to a counter, or gives a timer a duration in nanoseconds. */
  default void add(Metric metric, long amount) {}

  /**
   * @param value is called on the threads of the registry
   */
  default void gauge(Metric metric, LongSupplier value) {}

  /** The registry's monotonic clock. */
  default long nowNanos() {
    return 0;
  }

  /** Removes the meters that nobody else uses. */
  default void close() {}
}
