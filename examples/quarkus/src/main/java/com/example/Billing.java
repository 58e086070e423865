package com.example;

import static io.gofka.client.Position.earliest;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.Gofka;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.quarkus.runtime.Startup;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/** A consumer that writes a bill for each order. */
@Startup
@Singleton
@Liveness
class Billing implements HealthCheck {
  private static final Topic<String, String> BILLS = Topic.ofStrings("bills");

  private final RunningConsumer consumer;

  Billing(Gofka kafka) {
    consumer =
        kafka
            .consume(Order.TOPIC)
            .group("billing", earliest())
            .start(order -> kafka.send(BILLS.record(order.key(), bill(order.value()))));
  }

  private static String bill(Order order) {
    return "Please pay " + order.cents() + " cents";
  }

  @Override
  public HealthCheckResponse call() {
    State state = consumer.status().state();
    return HealthCheckResponse.named("billing")
        .status(state != State.FAILED)
        .withData("state", state.name())
        .build();
  }
}
