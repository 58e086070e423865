package guide.streams;

import io.gofka.client.*;
import io.smallrye.mutiny.Uni;

/** What the examples share: a shop's records and its topics. */
class Shop {
  record Order(String id, String customer, long cents) {}

  record Customer(String name, String country) {}

  static final Topic<String, Order> ORDERS =
      Topic.of("orders", Codec.string(), Codec.json(Order.class));
  static final Topic<String, Long> PAYMENTS =
      Topic.of("payments", Codec.string(), Codec.int64()); // by order id
  static final Topic<String, Customer> CUSTOMERS =
      Topic.of("customers", Codec.string(), Codec.json(Customer.class));
  static final Topic<String, String> CURRENCIES = Topic.ofStrings("currencies"); // by country
  static final Topic<String, Long> TOTALS = Topic.of("totals", Codec.string(), Codec.int64());
  static final Topic<String, String> NOTES = Topic.ofStrings("notes");

  interface Risks {
    Uni<Integer> score(Order order);
  }
}
