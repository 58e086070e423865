package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.testing.GofkaCluster;
import org.junit.jupiter.api.Test;

class BillingTest {
  @Test
  void eachOrderIsBilled() {
    try (var cluster = GofkaCluster.start("orders", "bills");
        var kafka = Gofka.connect(cluster.bootstrap())) {
      Billing.start(kafka);
      cluster.send("orders", "ann", "3 apples");
      assertEquals("bill for 3 apples", cluster.awaitRecords("bills", 1).get(0).value());
    }
  }
}
