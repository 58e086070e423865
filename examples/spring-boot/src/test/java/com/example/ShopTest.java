package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.testing.GofkaCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
class ShopTest {
  /** Never closed: Spring keeps the application until the JVM ends. */
  static final GofkaCluster CLUSTER = GofkaCluster.start("orders", "bills");

  @DynamicPropertySource
  static void kafka(DynamicPropertyRegistry properties) {
    properties.add("spring.kafka.bootstrap-servers", CLUSTER::bootstrap);
  }

  @Test
  void orderIsBilledAndSummed(@Autowired Shop shop) {
    shop.order(new Order("ann", 950));

    assertEquals("Please pay 950 cents", CLUSTER.awaitRecords("bills", 1).get(0).value());
    CLUSTER.awaitConsumed("spending", "orders");
    assertEquals(950, shop.spent("ann"));
  }
}
