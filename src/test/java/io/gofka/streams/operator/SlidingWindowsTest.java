package io.gofka.streams.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Aggregate;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietLogs.class)
class SlidingWindowsTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Instant NOW = Instant.ofEpochSecond(1_000);

  private final Streams app = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
  private long merges;

  @Test
  void windowOfABusyKeyTakesFewMergesHoweverFullItIs() {
    int records = 2_000;
    Aggregate<String, Long> count =
        Aggregate.mergeable(
            Codec.int64(),
            () -> 0L,
            (sum, value) -> sum + 1,
            (earlier, later) -> {
              merges++;
              return earlier + later;
            });
    var windows =
        app.stream(IN)
            .grace(Duration.ofMinutes(1))
            .aggregate("w", Windows.sliding(Duration.ofSeconds(10)), count);
    windows.results().map(window -> "" + window.value()).to(OUT);
    var driver = TestDriver.start(app, NOW);
    for (int i = 0; i < records; i++) {
      driver.send(IN.record("k", "v").timestamp(NOW.plusMillis(10L * i)));
    }

    var open =
        driver
            .windows(windows, "k", NOW, NOW.plusSeconds(60))
            .map(window -> "" + window.value())
            .collect()
            .asList()
            .await()
            .indefinitely();
    driver.advance(Duration.ofHours(1));

    var expected =
        IntStream.rangeClosed(1, records).mapToObj(i -> "" + Math.min(i, 1_001)).toList();
    assertEquals(expected, open);
    assertEquals(expected, driver.take(OUT).stream().map(StreamRecord::value).toList());
    assertTrue(merges / (2L * records) < 30, merges / (2L * records) + " merges for each window");
  }

  @Test
  void fullWindowsKeepTheirOrderThroughDisorderFailuresAndRestarts() {
    var windows =
        app.stream(IN)
            .grace(Duration.ofMillis(60))
            .aggregate(
                "w", Windows.sliding(Duration.ofMillis(150)), Aggregate.reduce(String::concat));
    windows.results().map(Window::value).to(OUT);
    // A bad record fails only in later windows, which have merged its slice by then.
    windows
        .updates()
        .peek(
            (key, window) -> {
              if (window.value().matches(".*!.{20,}")) {
                throw new IllegalStateException("test");
              }
            });
    var driver = TestDriver.start(app, NOW);
    var random = new Random(1);
    NavigableMap<Integer, String> slices = new TreeMap<>();
    for (int i = 0; i < 400; i++) {
      int atMs = i - (i % 4 == 0 ? random.nextInt(60) : 0);
      String value = Character.toString('a' + random.nextInt(26));
      driver.send(IN.record("k", value).timestamp(NOW.plusMillis(atMs)));
      slices.merge(atMs, value, String::concat);
      if (i > 60 && i % 10 == 0) {
        driver.send(IN.record("k", "!").timestamp(NOW.plusMillis(i - 55)));
      }
      if (i == 250) {
        driver.restart(app);
      }
    }
    driver.advance(Duration.ofHours(1));

    assertEquals(
        slices.keySet().stream()
            .map(end -> String.join("", slices.subMap(end - 150, true, end, true).values()))
            .toList(),
        driver.take(OUT).stream().map(StreamRecord::value).toList());
  }

  @Test
  void recordBehindTheTimeCountsInTheWindowOfALaterRecord() {
    assertEquals(List.of("-8..2=2"), outputWhenTimeIsZero(-5, 2));
  }

  @Test
  void recordsThatNoWindowCoversShareAWindowThatBeginsWithTheFirst() {
    assertEquals(List.of("-10..0=2", "10..20=1"), outputWhenTimeIsZero(-5, -10, 20));
  }

  @Test
  void recordIsLateWhenAllWindowsThatCouldCoverItHaveClosed() {
    assertEquals(List.of("late"), outputWhenTimeIsZero(-11));
  }

  /** Windows are 10 ms long, and the application restarts after each record. */
  private List<String> outputWhenTimeIsZero(int... timestampsMs) {
    var windows =
        app.stream(IN)
            .grace(Duration.ZERO)
            .filter("counted"::equals)
            .aggregate("w", Windows.sliding(Duration.ofMillis(10)), Aggregate.count());
    windows.late().map(value -> "late").to(OUT);
    windows
        .results()
        .map(
            window ->
                "%s..%s=%s"
                    .formatted(
                        Duration.between(NOW, window.start()).toMillis(),
                        Duration.between(NOW, window.end()).toMillis(),
                        window.value()))
        .to(OUT);
    var driver = TestDriver.start(app, NOW);
    driver.send(IN.record("k", "raises the time").timestamp(NOW));
    for (int timestampMs : timestampsMs) {
      driver.send(IN.record("k", "counted").timestamp(NOW.plusMillis(timestampMs)));
      driver.restart(app);
    }
    driver.advance(Duration.ofHours(1));
    return driver.take(OUT).stream().map(StreamRecord::value).toList();
  }
}
