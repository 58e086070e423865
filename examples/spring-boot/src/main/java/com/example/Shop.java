package com.example;

import io.gofka.client.Gofka;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Shop {
  private final Gofka kafka;
  private final Spending spending;

  Shop(Gofka kafka, Spending spending) {
    this.kafka = kafka;
    this.spending = spending;
  }

  /** Answers when the order is stored. The client limits the wait to two minutes. */
  @PostMapping("/orders")
  @ResponseStatus(HttpStatus.NO_CONTENT)
  void order(@RequestBody Order order) {
    kafka.send(Order.TOPIC.record(order.customer(), order)).await().indefinitely();
  }

  @GetMapping("/spent/{customer}")
  long spent(@PathVariable String customer) {
    return spending.of(customer).await().indefinitely();
  }
}
