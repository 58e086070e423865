package io.gofka.system.streams;

import static io.gofka.streams.Aggregate.sum;
import static io.gofka.streams.Windows.tumbling;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.smallrye.mutiny.Uni;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;

/**
 * An instance that takes numbered records through {@code mapAsync}, {@code keyBy}, a window and a
 * join by foreign key. A number is also its record's time, in ms.
 */
final class NumbersApplication {
  static final String NAME = "shop";

  static final String NUMBERS = "numbers";
  static final String RATES = "rates";

  /** Each number, with its key. */
  static final String ECHOES = "echoes";

  /** The sum of each account in each window, by "account@start". */
  static final String WINDOWS = "windows";

  /** The total of each account, with the rate that this total points to. */
  static final String RATED = "rated";

  static final int ACCOUNTS = 1_000;
  static final int RATE_KEYS = 47;
  static final int WINDOW_MS = 10_000;

  /** Numbers from here on only move the time. */
  static final long END = 1_000_000_000;

  static final String READY = "The instance is ready";

  private NumbersApplication() {}

  /** Arguments: bootstrap servers, instance id, folder, standbys, and maybe user and password. */
  public static void main(String[] args) {
    Gofka.Builder client = Gofka.builder(args[0]).properties(Map.of("client.id", args[1]));
    Gofka kafka = (args.length > 4 ? client.login(args[4], args[5]) : client).connect();
    Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
    try (kafka) {
      RunningStreams running =
          describe()
              .on(kafka)
              .instanceId(args[1])
              .stateIn(Path.of(args[2]), 32 << 20)
              .standbys(Integer.parseInt(args[3]))
              .start();
      running.ready().subscribe().with(ready -> System.out.println(READY), closed -> {});
      running.closed().await().indefinitely();
    }
  }

  private static Streams describe() {
    Streams app = Streams.named(NAME).idleAfter(Duration.ofDays(1));
    KeyedStream<String, Long> numbers =
        app.stream(Topic.ofStrings(NUMBERS), text -> Instant.ofEpochMilli(Long.parseLong(text)))
            .grace(Duration.ZERO)
            .map(Long::valueOf)
            .filter(number -> number < END)
            .<Long>mapAsync(64, NumbersApplication::call)
            .withCodec(Codec.int64());
    numbers.map(number -> number.toString()).to(Topic.ofStrings(ECHOES));

    var byAccount = numbers.keyBy("by-account", number -> "" + number % ACCOUNTS, Codec.string());
    Topic<String, String> windows = Topic.ofStrings(WINDOWS);
    byAccount
        .aggregate("sums", tumbling(Duration.ofMillis(WINDOW_MS)), sum(number -> number))
        .results()
        .send(
            (account, sum) ->
                windows.record(account + "@" + sum.start().toEpochMilli(), sum.value().toString()));
    byAccount
        .aggregate("totals", sum(number -> number))
        .join(
            "rating",
            app.table(Topic.ofStrings(RATES)),
            total -> "" + total % RATE_KEYS,
            (total, rate) -> total + " at " + rate,
            Codec.string())
        .to(Topic.ofStrings(RATED));
    return app;
  }

  /** Answers come on other threads, and some of them later than those behind them. */
  private static Uni<Long> call(long number) {
    Uni<Long> answer = Uni.createFrom().item(number);
    if (number % 500 == 0) {
      return answer.onItem().delayIt().by(Duration.ofMillis(3));
    }
    return number % 10 == 0 ? answer.emitOn(ForkJoinPool.commonPool()) : answer;
  }
}
