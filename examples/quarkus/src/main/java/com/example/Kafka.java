package com.example;

import io.gofka.client.Gofka;
import io.gofka.client.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The one client of the application. */
class Kafka {
  @Produces
  @Singleton
  Gofka connect(
      @ConfigProperty(name = "kafka.bootstrap.servers") String bootstrap, MeterRegistry meters) {
    return Gofka.builder(bootstrap)
        .callerExecutor(Kafka::currentContext)
        .instrument(MicrometerMetrics.of(meters))
        .connect();
  }

  /** With it, a request goes on in its own Vert.x context after an answer. */
  private static Executor currentContext() {
    Context context = Vertx.currentContext();
    return context == null ? null : task -> context.runOnContext(unused -> task.run());
  }

  /** Also ends the client's consumers and Streams: they commit and leave their groups. */
  void close(@Disposes Gofka kafka) {
    kafka.close();
  }
}
