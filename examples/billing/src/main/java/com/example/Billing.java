package com.example;

import static io.gofka.client.Position.earliest;

import io.gofka.client.Gofka;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;

/** Writes a bill for each order. */
public final class Billing {
  static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  static final Topic<String, String> BILLS = Topic.ofStrings("bills");

  static RunningConsumer start(Gofka kafka) {
    return kafka
        .consume(ORDERS)
        .group("billing", earliest())
        .start(order -> kafka.send(BILLS.record(order.key(), "bill for " + order.value())));
  }

  public static void main(String[] args) {
    try (Gofka kafka = Gofka.connect("127.0.0.1:9092")) {
      // At Ctrl-C the consumer commits its offsets and leaves its group.
      Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
      kafka.admin().ensureTopic("bills", 3).await().indefinitely();
      RunningConsumer consumer = start(kafka);
      System.out.println("Billing is ready for orders.");
      consumer.closed().await().indefinitely();
    }
  }
}
