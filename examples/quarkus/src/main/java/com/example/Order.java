package com.example;

import io.gofka.client.Codec;
import io.gofka.client.Topic;

/** In its topic, an order has its customer as the key. */
public record Order(String customer, long cents) {
  static final Topic<String, Order> TOPIC =
      Topic.of("orders", Codec.string(), Codec.json(Order.class));
}
