package io.gofka.system.streams;

import static io.gofka.streams.Aggregate.sum;
import static io.gofka.streams.Windows.tumbling;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Streams;
import io.gofka.streams.Window;
import java.time.Duration;

/** Two applications in a chain. */
final class Sales {
  static final String WRITER = "minutes";
  static final String READER = "hours";

  /** By the order's id. The value is a customer, a space, and cents. */
  static final Topic<String, String> ORDERS = Topic.ofStrings("orders");

  static final Topic<String, Long> TEN_MINUTES = cents("ten-minute-sums");
  static final Topic<String, Long> HOURS = cents("hourly-sums");
  static final Topic<String, Long> LATE_ORDERS = cents("late-orders");
  static final Topic<String, Long> LATE_SUMS = cents("late-sums");

  private Sales() {}

  static void describe(Streams app, String name) {
    if (name.equals(WRITER)) {
      describeWriter(app);
    } else {
      describeReader(app);
    }
  }

  private static void describeWriter(Streams app) {
    var sums =
        app.stream(ORDERS)
            .grace(Duration.ofSeconds(5))
            .keyBy("by-customer", order -> order.split(" ")[0], Codec.string())
            .aggregate("sums", tumbling(Duration.ofMinutes(10)), sum(Sales::centsOf));
    sums.results().map(Window::value).to(TEN_MINUTES);
    sums.late().map(Sales::centsOf).to(LATE_ORDERS);
  }

  private static void describeReader(Streams app) {
    var sums =
        app.stream(TEN_MINUTES)
            .grace(Duration.ofMinutes(5))
            .aggregate("sums", tumbling(Duration.ofHours(1)), sum(Long::longValue));
    sums.results().map(Window::value).to(HOURS);
    sums.late().to(LATE_SUMS);
  }

  private static long centsOf(String order) {
    return Long.parseLong(order.split(" ")[1]);
  }

  /** By customer. */
  private static Topic<String, Long> cents(String name) {
    return Topic.of(name, Codec.string(), Codec.int64());
  }
}
