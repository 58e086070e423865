package io.gofka.bench.mixed;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Properties;

/**
 * A program of Gofka Streams that spreads {@link Numbered} records over accounts, keeps a total for
 * each account in RocksDB, and writes the new total for each record.
 */
final class TotalsApplication {
  static final String INPUT = Clients.PREFIX + "orders";
  static final String OUTPUT = Clients.PREFIX + "totals";

  private static final String NAME = Clients.PREFIX + "accounting";
  private static final int ACCOUNTS = 101;
  private static final long STATE_MEMORY_BYTES = 32 << 20;

  /** Names a record of the input. */
  record Order(int partition, long number) {
    String account() {
      return Long.toString((number + partition) % ACCOUNTS);
    }
  }

  /**
   * @param last the order that was added last
   */
  record Total(long count, long sum, Order last) {
    static final Total EMPTY = new Total(0, 0, new Order(0, 0));

    Total plus(Order order) {
      return new Total(count + 1, sum + order.number(), order);
    }

    String format() {
      return count + " " + sum + " " + last.partition() + " " + last.number();
    }

    static Total parse(String text) {
      long[] fields = Arrays.stream(text.split(" ", -1)).mapToLong(Long::parseLong).toArray();
      return new Total(fields[0], fields[1], new Order((int) fields[2], fields[3]));
    }
  }

  private TotalsApplication() {}

  /** {@code BOOTSTRAP CLIENT_PROPERTIES STATE_FOLDER}. */
  public static void main(String[] args) throws IOException {
    var login = new Properties();
    try (var file = Files.newBufferedReader(Path.of(args[1]))) {
      login.load(file);
    }
    var settings = new HashMap<String, String>();
    login.stringPropertyNames().forEach(name -> settings.put(name, login.getProperty(name)));
    // On a slow machine, the defaults of 10 seconds would abort many transactions.
    settings.put("transaction.timeout.ms", "120000");
    settings.put("session.timeout.ms", "120000");
    try (Gofka kafka = Gofka.builder(args[0]).properties(settings).connect()) {
      describe()
          .on(kafka)
          .instanceId("only")
          .stateIn(Path.of(args[2]), STATE_MEMORY_BYTES)
          .commitEvery(Duration.ofMillis(500))
          .start()
          .closed()
          .await()
          .indefinitely();
    }
  }

  private static Streams describe() {
    Streams app = Streams.named(NAME);
    app.stream(Topic.ofStrings(INPUT))
        // The input has no transactions, so a record's number is its offset.
        .mapWithOrigin((origin, value) -> new Order(origin.partition(), origin.offset()))
        .withCodec(Codec.json(Order.class))
        .keyBy("by-account", Order::account, Codec.string())
        .<Total, String>process("totals", Codec.json(Total.class), TotalsApplication::add)
        .to(Topic.ofStrings(OUTPUT));
    return app;
  }

  private static void add(Order order, KeyContext<String, Total, String> account) {
    Total total = (account.state() == null ? Total.EMPTY : account.state()).plus(order);
    account.setState(total);
    account.emit(total.format());
  }
}
