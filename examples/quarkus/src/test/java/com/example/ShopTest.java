package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gofka.testing.GofkaCluster;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.common.vertx.VertxContext;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(Broker.class)
class ShopTest {
  GofkaCluster cluster;
  @Inject Shop shop;
  @Inject Vertx vertx;

  @Test
  void orderIsBilledAndSummed() {
    shop.order(new Order("ann", 950)).await().indefinitely();

    assertEquals("Please pay 950 cents", cluster.awaitRecords("bills", 1).get(0).value());
    cluster.awaitConsumed("spending", "orders");
    assertEquals(950, shop.spent("ann").await().indefinitely());
  }

  @Test
  void answerArrivesOnTheContextThatAsked() {
    Context request = VertxContext.createNewDuplicatedContext(vertx.getOrCreateContext());

    Uni<Context> answered =
        shop.spent("bob")
            .map(cents -> Vertx.currentContext())
            .runSubscriptionOn(task -> request.runOnContext(unused -> task.run()));

    assertSame(request, answered.await().indefinitely());
  }
}
