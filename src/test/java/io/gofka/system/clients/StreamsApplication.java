package io.gofka.system.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;

/**
 * A Kafka Streams application: it counts the words of {@link #LINES}, and joins {@link #ORDERS}
 * with {@link #PAYMENTS}. Its argument is a file with the settings of Streams.
 */
public final class StreamsApplication {
  public static final String LINES = "lines";
  public static final String COUNTS = "counts";
  public static final String ORDERS = "orders";
  public static final String PAYMENTS = "payments";
  public static final String PAID_ORDERS = "paid-orders";
  public static final String COUNT_STORE = "word-counts";

  /** The topic through which words get to their counter, after the application's id and a dash. */
  public static final String WORDS = "words-repartition";

  /**
   * A setting that names a word. After it has sent the count of this word, the application hangs
   * with its transaction open.
   */
  public static final String HANG_AFTER = "test.hang.after";

  private StreamsApplication() {}

  public static void main(String[] args) throws IOException {
    var settings = new Properties();
    try (var in = Files.newInputStream(Path.of(args[0]))) {
      settings.load(in);
    }
    var streams = create(settings);
    streams.setStateListener(
        (state, before) -> {
          if (state == KafkaStreams.State.ERROR) {
            Runtime.getRuntime().halt(1);
          }
        });
    Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
    streams.start();
  }

  /** The application, not yet started. */
  public static KafkaStreams create(Properties settings) {
    String hangAfter = (String) settings.remove(HANG_AFTER);
    return createWatched(
        settings,
        word -> {
          while (word.equals(hangAfter)) {
            LockSupport.park();
          }
        });
  }

  /** The same; its thread hands over each word after it has sent the count. */
  public static KafkaStreams createWatched(Properties settings, Consumer<String> afterCount) {
    return create(
        settings,
        builder -> {
          countWords(builder, afterCount);
          joinOrdersWithPayments(builder);
        });
  }

  /** Another application that has strings as keys and values. */
  public static KafkaStreams create(Properties settings, Consumer<StreamsBuilder> topology) {
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    var builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
    topology.accept(builder);

    return new KafkaStreams(builder.build(settings), settings);
  }

  private static void countWords(StreamsBuilder builder, Consumer<String> afterCount) {
    KStream<String, String> counts =
        builder.<String, String>stream(LINES)
            .flatMapValues(line -> List.of(line.split(" ")))
            .groupBy((key, word) -> word, Grouped.as("words"))
            .count(Materialized.as(COUNT_STORE))
            .toStream()
            .mapValues(count -> Long.toString(count));
    counts.to(COUNTS);
    counts.foreach((word, count) -> afterCount.accept(word));
  }

  private static void joinOrdersWithPayments(StreamsBuilder builder) {
    // Longer than any test, so that the result does not depend on the order of arrival.
    var window = JoinWindows.ofTimeDifferenceAndGrace(Duration.ofHours(1), Duration.ofHours(1));
    KStream<String, String> orders = builder.stream(ORDERS);
    KStream<String, String> payments = builder.stream(PAYMENTS);
    orders.join(payments, (order, payment) -> order + "+" + payment, window).to(PAID_ORDERS);
  }
}
