package com.example;

import static io.gofka.client.Position.earliest;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.Gofka;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** A consumer that writes a bill for each order. Its handler may block, as JDBC does. */
@Component
class Billing implements HealthIndicator {
  private static final Topic<String, String> BILLS = Topic.ofStrings("bills");

  private final Gofka kafka;
  private final RunningConsumer consumer;

  Billing(Gofka kafka) {
    this.kafka = kafka;
    consumer =
        kafka
            .consume(Order.TOPIC)
            .group("billing", earliest())
            .startBlocking(order -> bill(order.value()));
  }

  private void bill(Order order) {
    String bill = "Please pay " + order.cents() + " cents";
    kafka.send(BILLS.record(order.customer(), bill)).await().indefinitely();
  }

  @Override
  public Health health() {
    State state = consumer.status().state();
    Health.Builder health = state == State.FAILED ? Health.down() : Health.up();
    return health.withDetail("state", state).build();
  }
}
