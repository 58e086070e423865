package guide;

import io.gofka.client.*;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;

class Observing {
  static Gofka connect(MeterRegistry registry, OpenTelemetry openTelemetry) {
    Gofka kafka =
        Gofka.builder("localhost:9092")
            .instrument(MicrometerMetrics.of(registry))
            .instrument(OpenTelemetryTracing.of(openTelemetry))
            .connect();
    return kafka;
  }
}
