package io.gofka.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class TestDriverTest {
  private static final Instant NINE = Instant.parse("2026-01-01T09:00:00Z");
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");

  private static List<String> take(TestDriver driver) {
    return driver.take(OUT).stream().map(record -> record.key() + "=" + record.value()).toList();
  }

  private void countByHour() {
    app.stream(IN)
        .grace(Duration.ofSeconds(5))
        .keyBy("by-value", value -> value, Codec.string())
        .aggregate("hourly", Windows.tumbling(Duration.ofHours(1)), Aggregate.count())
        .results()
        .map(window -> window.value().toString())
        .to(OUT);
  }

  @Test
  void wordsAreCountedAcrossARestart() {
    Table<String, Long> counts =
        app.stream(IN)
            .flatMap(line -> List.of(line.split(" ")))
            .withCodec(Codec.string())
            .keyBy("words", word -> word, Codec.string())
            .aggregate("counts", Aggregate.count());
    var driver = TestDriver.start(app, NINE);

    driver.send(IN.record("to be or"));
    driver.restart(app);
    driver.send(IN.record("not to be"));

    assertEquals(Optional.of(2L), driver.get(counts, "to").await().indefinitely());
    assertEquals(
        Set.of(Map.entry("to", 2L), Map.entry("be", 2L), Map.entry("or", 1L), Map.entry("not", 1L)),
        Set.copyOf(driver.scan(counts).collect().asList().await().indefinitely()));
  }

  @Test
  void lastWindowClosesByTheWallClock() {
    countByHour();
    var driver = TestDriver.start(app, NINE);
    driver.send(IN.record("1", "a"));
    driver.restart(app);
    driver.send(IN.record("2", "a"));
    assertEquals(List.of(), take(driver));

    driver.advance(Duration.ofMinutes(61));

    assertEquals(List.of("a=2"), take(driver));
  }

  @Test
  void historyThatComesAfterAWaitIsNotLateForAnApplicationWithoutRecords() {
    countByHour();
    var driver = TestDriver.start(app, NINE);
    driver.advance(Duration.ofHours(1));

    for (int i = 0; i < 6; i++) {
      driver.send(
          IN.record("k" + i, "a")
              .timestamp(NINE.minus(Duration.ofDays(30)).plus(Duration.ofMinutes(20L * i))));
    }
    driver.advance(Duration.ofSeconds(10));

    assertEquals(List.of("a=3", "a=3"), take(driver));
  }

  @Test
  void joinByForeignKeyFollowsBothTables() {
    app.table(IN)
        .leftJoin(
            "joined",
            app.table(OTHER),
            left -> left,
            (left, right) -> left + "+" + right,
            Codec.string())
        .to(OUT);
    var driver = TestDriver.start(app, NINE);

    driver.send(IN.record("k", "f"));
    driver.send(OTHER.record("f", "1"));
    driver.send(IN.record("k", "g"));
    driver.send(OTHER.record("f", "2"));
    driver.send(IN.tombstone("k"));

    assertEquals(List.of("k=f+null", "k=f+1", "k=g+null", "k=null"), take(driver));
  }

  @Test
  void callThatFailsForGoodIsSkippedAndTheNextOfItsKeyRuns() {
    app.onFailure(FailurePolicy.skip().retries(1));
    app.stream(IN)
        .flatMap(line -> List.of(line.split(" ")))
        .mapAsync(2, word -> Uni.createFrom().item(() -> "" + Integer.parseInt(word)))
        .to(OUT);
    var driver = TestDriver.start(app, NINE);

    driver.send(IN.record("k", "1 x 3"));

    assertEquals(List.of("k=1", "k=3"), take(driver));
  }

  @Test
  void withoutAPolicyTheFailureIsThrownUntilAVersionGetsPastTheRecord() {
    app.stream(IN).map(value -> "" + Integer.parseInt(value)).to(OUT);
    var driver = TestDriver.start(app, NINE);
    assertThrows(NumberFormatException.class, () -> driver.send(IN.record("k", "x")));
    assertThrows(NumberFormatException.class, () -> driver.send(IN.record("k", "1")));

    Streams mended = Streams.named("app");
    mended.stream(IN).to(OUT);
    driver.restart(mended);

    assertEquals(List.of("k=x", "k=1"), take(driver));
  }

  @Test
  void policyAppliesWithoutItsPauses() {
    List<String> tries = new ArrayList<>();
    app.onFailure(FailurePolicy.deadLetter("out").retries(2));
    app.stream(IN).peek((key, value) -> tries.add(value)).map(Integer::parseInt);
    var driver = TestDriver.start(app, NINE);

    driver.send(IN.record("k", "x"));

    assertEquals(List.of("x", "x", "x"), tries);
    assertEquals(List.of("k=x"), take(driver));
  }

  @Test
  void statusPrintsAsATable() {
    app.stream(IN).to(OUT);
    var driver = TestDriver.start(app, NINE, 2);

    driver.send(IN.tombstone("k").partition(1));

    assertEquals(
        """
        TASK  PHASE             LAG   PROCESSED      LATE   SKIPPED  TIME
        in-0  running             0           0         0         0  none
        in-1  running             0           1         0         1  2026-01-01T09:00:00Z
        """,
        driver.status().toString());
  }

  @Test
  void mistakesWithTheDriverAreRefusedAndLeaveItUsable() {
    app.stream(IN).to(OUT);
    Streams other = Streams.named("other");
    other.stream(IN);
    var driver = TestDriver.start(app, NINE);

    for (Executable mistake :
        List.<Executable>of(
            () -> TestDriver.start(app, NINE, 0),
            () -> driver.restart(other),
            () -> driver.advance(Duration.ofMillis(-1)),
            () -> driver.send(IN.record("k", "v").partition(3)))) {
      assertThrows(IllegalArgumentException.class, mistake);
    }

    driver.send(IN.record("k", "v"));
    assertEquals(List.of("k=v"), take(driver));
  }
}
