package com.example;

import io.gofka.client.Gofka;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

@Path("/")
public class Shop {
  private final Gofka kafka;
  private final Spending spending;

  Shop(Gofka kafka, Spending spending) {
    this.kafka = kafka;
    this.spending = spending;
  }

  /** Answers when the order is stored. No thread waits for that. */
  @POST
  @Path("orders")
  public Uni<Void> order(Order order) {
    return kafka.send(Order.TOPIC.record(order.customer(), order)).replaceWithVoid();
  }

  @GET
  @Path("spent/{customer}")
  public Uni<Long> spent(String customer) {
    return spending.of(customer);
  }
}
