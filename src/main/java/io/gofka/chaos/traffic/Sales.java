package io.gofka.chaos.traffic;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import java.time.Duration;
import java.util.List;

/**
 * The Streams application of the demo: every few seconds, it tells how many pieces of each article
 * were ordered, and how many are in stock. Of an order it counts only the first item, which keeps
 * its internal topic small.
 */
final class Sales {
  record Item(String article, long count) {}

  /** What it needs of one of the {@link Orders}. */
  record Order(List<Item> items) {}

  /** {@code inStock} is {@code null} while the warehouse hasn't told it. */
  record Sold(long ordered, Long inStock) {}

  static final Topic<String, Long> STOCK =
      Topic.of("stock", Codec.string(), Codec.json(Long.class));
  static final Topic<String, Sold> SALES =
      Topic.of("sales", Codec.string(), Codec.json(Sold.class));

  private static final Duration WINDOW = Duration.ofSeconds(5);
  private static final Duration GRACE = Duration.ofSeconds(2);

  private Sales() {}

  /** Users may write anything to the topics: what it can't read is skipped. */
  static Streams describe() {
    Streams app = Streams.named("sales-report").onFailure(FailurePolicy.skip().retries(0));
    app.stream(Topic.of("orders", Codec.string(), Codec.json(Order.class)))
        .grace(GRACE)
        .map(order -> order.items().isEmpty() ? null : order.items().get(0))
        .withCodec(Codec.json(Item.class))
        .keyBy("by-article", Item::article, Codec.string())
        .aggregate("ordered", Windows.tumbling(WINDOW), Aggregate.sum(Item::count))
        .results()
        .map(Window::value)
        .leftJoin(app.table(STOCK), Sold::new)
        .to(SALES);
    return app;
  }
}
