package io.gofka.client;

import io.gofka.client.observe.MicrometerMeters;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;

/** Metrics of client and Streams; needs {@code io.micrometer:micrometer-core} 1.12 or later. */
public final class MicrometerMetrics {
  private MicrometerMetrics() {}

  /**
   * The meters are named {@code gofka.…}, have the {@code client.id} as their tag {@code client},
   * and are removed when what they measure ends. Clients with the same id add up.
   */
  public static Instrumentation of(MeterRegistry registry) {
    return new MicrometerMeters(Objects.requireNonNull(registry, "registry"));
  }
}
