package io.gofka.streams.simulation;

import static java.time.Duration.ofMillis;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.Codecs;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.Window;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Windows;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Topology;
import io.smallrye.mutiny.Uni;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * The application of the simulation. Each output either depends on the input alone, or names the
 * orders that it is made of, so that {@link Outputs} can judge it.
 */
final class Shop {
  static final String NAME = "shop";

  static final long GRACE_MS = 300;
  static final long IDLE_AFTER_MS = 3_000;
  static final long WINDOW_MS = 1_000;

  /** Odd, while timestamps are even: no order meets the end of a session or a timer. */
  static final long GAP_MS = 701;

  private static final Codec<Order> ORDER = Codec.string().map(Order::parse, Order::toString);

  /** By account. */
  static final Topic<String, Order> ORDERS = Topic.of("orders", Codec.string(), ORDER);

  /** The country of each customer. */
  static final Topic<String, String> CUSTOMERS = Topic.ofStrings("customers");

  static final Topic<String, String> CURRENCIES = Topic.ofStrings("currencies");

  /** The name of each customer: a global table that never changes. */
  static final Topic<String, String> NAMES = Topic.ofStrings("names");

  static final Topic<String, String> REFUNDS = Topic.ofStrings("refunds");

  static final Topic<String, String> CHECKED = Topic.ofStrings("checked");
  static final Topic<String, String> DIGESTS = Topic.ofStrings("digests");
  static final Topic<String, String> ACCOUNT_WINDOWS = Topic.ofStrings("account-windows");
  static final Topic<String, String> ACCOUNT_LATE = Topic.ofStrings("account-late");
  static final Topic<String, String> COUNTS = Topic.ofStrings("counts");
  static final Topic<String, String> CUSTOMER_WINDOWS = Topic.ofStrings("customer-windows");
  static final Topic<String, String> CUSTOMER_LATE = Topic.ofStrings("customer-late");
  static final Topic<String, String> SILENCES = Topic.ofStrings("silences");
  static final Topic<String, String> SESSION_WINDOWS = Topic.ofStrings("session-windows");
  static final Topic<String, String> BILLING = Topic.ofStrings("billing");
  static final Topic<String, String> AUDITED = Topic.ofStrings("audited");
  static final Topic<String, String> REFUNDED = Topic.ofStrings("refunded");

  /** Only there to fill batches. Its codec copies nothing, so all scans share one array. */
  static final Topic<String, byte[]> SCANS =
      Topic.of("scans", Codec.string(), Codecs.of(scan -> scan, scan -> scan));

  private static final byte[] SCAN = new byte[990_000];

  static final List<Topic<String, String>> OUTPUTS =
      List.of(
          CHECKED,
          DIGESTS,
          ACCOUNT_WINDOWS,
          ACCOUNT_LATE,
          COUNTS,
          CUSTOMER_WINDOWS,
          CUSTOMER_LATE,
          SILENCES,
          SESSION_WINDOWS,
          BILLING,
          AUDITED,
          REFUNDED);

  enum Version {
    FIRST,
    /** With a new state in a subtopology of the first, and a new input without state. */
    SECOND
  }

  /**
   * @param isLate more than the grace behind an earlier order of its partition
   * @param isLarge it has a {@link #SCAN}
   */
  record Order(int id, String customer, boolean isLate, boolean isLarge) {
    static Order parse(String text) {
      String[] parts = text.split(" ", 5);
      return new Order(
          Integer.parseInt(parts[0]),
          parts[1],
          Boolean.parseBoolean(parts[2]),
          Boolean.parseBoolean(parts[3]));
    }

    @Override
    public String toString() {
      return id + " " + customer + " " + isLate + " " + isLarge;
    }
  }

  private final Streams app = Streams.named(NAME).idleAfter(ofMillis(IDLE_AFTER_MS));
  private final Table<String, Long> counts;

  /**
   * @param service answers each order with itself
   */
  Shop(Version version, Function<Order, Uni<Order>> service) {
    KeyedStream<String, Order> orders =
        app.stream(ORDERS).grace(ofMillis(GRACE_MS)).mapAsync(3, service).withCodec(ORDER);
    orders
        .leftJoin(app.globalTable(NAMES), Order::customer, (order, name) -> order.id() + " " + name)
        .to(CHECKED);
    orders
        .aggregate("digest", Aggregate.of(Codec.int64(), () -> 0L, Shop::digest))
        .changes()
        .map(change -> change.after().toString())
        .to(DIGESTS);
    orders.filter(Order::isLarge).flatMap(order -> Collections.nCopies(3, SCAN)).to(SCANS);
    windows("per-account", orders, ACCOUNT_WINDOWS, ACCOUNT_LATE);

    KeyedStream<String, Order> byCustomer =
        orders.keyBy("by-customer", Order::customer, Codec.string());
    counts = byCustomer.aggregate("count", Aggregate.count());
    counts.map(Object::toString, Codec.string()).to(COUNTS);
    windows("per-customer", byCustomer, CUSTOMER_WINDOWS, CUSTOMER_LATE);
    KeyedStream<String, Order> punctual = byCustomer.filter(order -> !order.isLate());
    punctual.sorted("in-order").process("silence", Codec.int64(), new Silence()).to(SILENCES);
    punctual
        .aggregate("sessions", Windows.session(ofMillis(GAP_MS)), Aggregate.count())
        .results()
        .map(Window::value)
        .withCodec(Codec.int64())
        .keyBy("by-size", Shop::sizeOf, Codec.string())
        .aggregate("per-size", Windows.tumbling(ofMillis(WINDOW_MS)), Aggregate.sum(size -> size))
        .results()
        .map(Shop::text)
        .to(SESSION_WINDOWS);

    app.table(CUSTOMERS)
        .leftJoin("bill", app.table(CURRENCIES), country -> country, Shop::bill, Codec.string())
        .to(BILLING);

    if (version == Version.SECOND) {
      byCustomer
          .aggregate("audit", Aggregate.last())
          .changes()
          .map(change -> Integer.toString(change.after().id()))
          .to(AUDITED);
      app.stream(REFUNDS).to(REFUNDED);
    }
  }

  Topology topology() {
    return Description.of(app).finish();
  }

  /** The number of orders of each customer. */
  Table<String, Long> counts() {
    return counts;
  }

  /** The value of a window is the ids of its orders, each after a space. */
  private static void windows(
      String name,
      KeyedStream<String, Order> orders,
      Topic<String, String> results,
      Topic<String, String> late) {
    WindowedTable<String, Order, String> windows =
        orders.aggregate(
            name,
            Windows.tumbling(ofMillis(WINDOW_MS)),
            Aggregate.of(Codec.string(), () -> "", (ids, order) -> ids + " " + order.id()));
    windows.results().map(Shop::text).to(results);
    windows.late().map(order -> Integer.toString(order.id())).to(late);
  }

  private static String text(Window<String, ?> window) {
    return window.start().toEpochMilli() + ":" + window.value();
  }

  /** Depends on all orders so far, and on their order. */
  static Long digest(Long before, Order order) {
    return before * 31 + order.id();
  }

  static String sizeOf(long orders) {
    return orders == 1 ? "single" : "several";
  }

  static String bill(String country, String currency) {
    return country + " " + currency;
  }

  /** Numbers the orders of a customer, and begins again after a gap. */
  private static final class Silence implements Processor<String, Order, Long, String> {
    @Override
    public void onRecord(Order order, KeyContext<String, Long, String> customer) {
      customer.setState(customer.state() == null ? 1 : customer.state() + 1);
      customer.setTimer("silent", customer.timestamp().plusMillis(GAP_MS));
      customer.emit(customer.state() + ". " + order.id());
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> customer) {
      customer.emit("silent at " + customer.timestamp().toEpochMilli());
      customer.setState(null);
    }
  }
}
