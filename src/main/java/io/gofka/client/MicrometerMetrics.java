package io.gofka.client;

import io.gofka.client.observe.MicrometerMeters;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;

/**
 * Metrics of client and Streams; needs {@code io.micrometer:micrometer-core} 1.12 or later.
 *
 * <p>Bytes count keys and values, before compression. Sent records include the records of aborted
 * transactions. For a queue, its name is the {@code group}, {@code release()} counts as a retry,
 * and {@code reject()} as skipped. A consumer's lag reaches to the last stable offset; it grows
 * while the consumer is stuck or paused, but not while the leader can't be reached.
 */
public final class MicrometerMetrics {
  private MicrometerMetrics() {}

  /**
   * The meters are named {@code gofka.…}, have the {@code client.id} as their tag {@code client},
   * and are removed when what they measure ends. Clients with the same id add up.
   *
   * <p>A client's sends, its reads and each consumer name up to 200 topics. Further topics share
   * the tag {@code topic="(other)"}. Exceptions of the registry are logged once a minute, and don't
   * affect records.
   */
  public static Instrumentation of(MeterRegistry registry) {
    return new MicrometerMeters(Objects.requireNonNull(registry, "registry"));
  }
}
