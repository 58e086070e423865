package guide.streams;

import static io.gofka.streams.Aggregate.*;
import static io.gofka.streams.Windows.*;
import static java.time.Duration.*;

import io.gofka.client.*;
import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.streams.*;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.Window;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Within;
import java.util.List;

/** The examples that build on each other, as one application. */
@SuppressWarnings("UnusedVariable") // They show the types of the results.
class Describing extends Shop {
  void describe(Streams app, Risks risks) {
    KeyedStream<String, Order> orders = app.stream(ORDERS).grace(ofSeconds(5));
    orders
        .filter(order -> order.cents() > 100_000)
        .map(order -> "large order of " + order.customer())
        .to(NOTES);

    KeyedStream<String, Order> byCustomer =
        orders.keyBy("by-customer", Order::customer, Codec.string());

    orders
        .mapAsync(64, order -> risks.score(order))
        .filter(score -> score > 80)
        .map(score -> "check this order")
        .to(NOTES);

    Table<String, Customer> customers = app.table(CUSTOMERS);
    Table<String, Long> spent = byCustomer.aggregate("spent", sum(Order::cents));

    customers.aggregateBy("per-country", Customer::country, Codec.string(), count()).to(TOTALS);
    spent
        .filter(cents -> cents >= 1_000_000)
        .changes()
        .filter(change -> change.before() == null)
        .map(change -> "has become a gold customer")
        .to(NOTES);

    record Range(long least, long most) {}

    Table<String, Range> ranges =
        byCustomer.aggregate(
            "ranges",
            Aggregate.of(
                Codec.json(Range.class),
                () -> new Range(Long.MAX_VALUE, 0),
                (range, order) ->
                    new Range(
                        Math.min(range.least(), order.cents()),
                        Math.max(range.most(), order.cents()))));

    WindowedTable<String, Order, Long> hourly =
        byCustomer.aggregate("hourly", tumbling(ofHours(1)).keep(ofDays(7)), sum(Order::cents));

    hourly.results().map(Window::value).to(TOTALS);
    hourly.late().map(order -> "too late: " + order.id()).to(NOTES);

    KeyedStream<String, String> countries =
        byCustomer.join(customers, (order, customer) -> customer.country());

    orders
        .leftJoin(
            app.globalTable(CUSTOMERS),
            Order::customer,
            (order, customer) -> customer == null ? "unknown customer " + order.customer() : null)
        .to(NOTES);

    KeyedStream<String, Long> payments = app.stream(PAYMENTS).grace(ofSeconds(5));
    orders
        .leftJoin(
            "paid",
            payments,
            Within.next(ofMinutes(30)),
            (order, paid) -> paid == null ? "not paid" : null)
        .to(NOTES);

    Table<String, String> ranking =
        customers.join(
            "ranking",
            spent,
            (customer, cents) -> customer.name() + " has spent " + cents,
            Codec.string());

    Table<String, String> billing =
        customers.leftJoin(
            "billing",
            app.table(CURRENCIES),
            Customer::country,
            (customer, currency) -> currency == null ? "EUR" : currency,
            Codec.string());

    byCustomer.sorted("in-order").process("silence", Codec.int64(), new Silence()).to(NOTES);

    app.streamWithTombstones(CUSTOMERS)
        .toWithTombstones(NOTES, customer -> customer.map(Customer::country));

    Table<String, Long> recent =
        byCustomer.sorted("by-time").aggregate("recent", count(), ofDays(30));

    byCustomer
        .<Long, String>process(
            "welcome",
            Codec.int64(),
            List.of(customers),
            (order, key) -> {
              Customer customer = key.row(customers);
              if (customer != null && key.state() == null) {
                key.emit("welcome, " + customer.name());
                key.setState(order.cents());
              }
            })
        .to(NOTES);

    app.onFailure(FailurePolicy.deadLetter("shop.dead").retries(2));
  }
}
