package io.gofka.streams.task;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import io.gofka.streams.state.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A key codec that no longer finds the stored keys stops the application. */
class KeyCodecCheckTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> ASKED = Topic.ofStrings("asked");
  private static final Topic<String, Long> OUT = Topic.of("out", Codec.string(), Codec.int64());

  public record Id(String id) {}

  public record RegionalId(String id, String region) {}

  private static <K> Streams counting(Function<String, K> key, Codec<K> codec) {
    Streams app = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
    app.stream(IN).keyBy("by", key, codec).aggregate("n", Aggregate.count());
    return app;
  }

  private static Streams countingHours(Codec<Integer> codec) {
    Streams app = Streams.named("app");
    app.stream(IN)
        .grace(Duration.ZERO)
        .keyBy("by", Integer::valueOf, codec)
        .aggregate("n", Windows.tumbling(Duration.ofHours(1)), Aggregate.count());
    return app;
  }

  private static TestDriver upgraded(Streams before, Streams after) {
    TestDriver driver = TestDriver.start(before, Instant.ofEpochSecond(1_000));
    for (int id = 1; id < 30; id++) {
      driver.send(IN.record("id=" + id, "" + id));
    }
    driver.restart(after);
    return driver;
  }

  private static void assertStops(TestDriver driver) {
    String message =
        assertThrows(StoreException.class, () -> driver.send(IN.record("k", "7"))).getMessage();
    assertTrue(message.contains("keys in app.n.changelog were written by another codec"), message);
  }

  @Test
  void newFieldInAJsonKeyStops() {
    assertStops(
        upgraded(
            counting(Id::new, Codec.json(Id.class)),
            counting(id -> new RegionalId(id, "eu"), Codec.json(RegionalId.class))));
  }

  @Test
  void codecThatCannotReadTheKeysOfWindowsStops() {
    assertStops(
        upgraded(
            countingHours(Codec.int32()),
            countingHours(Codec.string().map(Integer::valueOf, String::valueOf))));
  }

  @Test
  void codecThatNeverReadsItsOwnKeysGoesOn() {
    List<Function<String, Integer>> decoders =
        List.of(
            key -> Integer.valueOf(key.substring(3)),
            key -> key.startsWith("id=") ? Integer.parseInt(key.substring(3)) : 0);
    for (var decoder : decoders) {
      Streams app = Streams.named("app");
      app.stream(Topic.of("in", Codec.string().map(decoder, String::valueOf), Codec.string()))
          .aggregate("n", Aggregate.count())
          .changes()
          .map(change -> change.after())
          .to(OUT, count -> "n");
      TestDriver driver = upgraded(app, app);
      driver.take(OUT);

      driver.send(IN.record("id=0", ""));
      driver.send(IN.record("id=7", ""));

      assertEquals(List.of(1L, 2L), driver.take(OUT).stream().map(each -> each.value()).toList());
    }
  }

  @Test
  void unchangedCodecThatNormalizesKeysOnDecodingGoesOn() {
    Codec<Id> stripping = Codec.string().map(key -> new Id(key.strip()), Id::id);
    Streams app = Streams.named("app");
    app.stream(IN)
        .keyBy("by", id -> new Id(id + " "), stripping)
        .aggregate("n", Aggregate.count())
        .changes()
        .map(change -> change.after())
        .to(OUT, count -> "n");
    TestDriver driver = upgraded(app, app);
    driver.take(OUT);

    driver.send(IN.record("k", "7"));

    assertEquals(List.of(2L), driver.take(OUT).stream().map(each -> each.value()).toList());
  }

  @Test
  void normalizingCodecGoesOnWhenOnlyTheCurrentKeyIsInNormalForm() {
    Codec<String> stripping = Codec.string().map(String::strip, key -> key);
    Streams app = Streams.named("app");
    app.stream(IN)
        .keyBy("by", id -> id.equals("new") ? id : id + " ", stripping)
        .aggregate("n", Aggregate.count())
        .changes()
        .map(change -> change.after())
        .to(OUT, count -> "n");
    TestDriver driver = upgraded(app, app);
    driver.take(OUT);

    driver.send(IN.record("k", "new"));
    driver.send(IN.record("k", "7"));

    assertEquals(List.of(1L, 2L), driver.take(OUT).stream().map(each -> each.value()).toList());
  }

  @Test
  void changeFromACustomCodecToStringIsRefused() {
    Streams json = counting(Id::new, Codec.json(Id.class));
    Streams text = counting(id -> id, Codec.string());

    String message =
        assertThrows(GofkaException.Refused.class, () -> upgraded(json, text)).getMessage();
    assertTrue(message.contains("the keys of by had another codec"), message);
    assertTrue(message.contains("Keep that codec"), message);
  }

  @Test
  void versionWithStringKeysComesBackAfterATrialOfACustomCodec() {
    Streams text = counting(id -> id, Codec.string());
    TestDriver driver = upgraded(text, counting(Id::new, Codec.string().map(Id::new, Id::id)));

    assertDoesNotThrow(() -> driver.restart(text));
  }

  /** The version with string keys could come back later, and wouldn't find the JSON keys. */
  @Test
  void changeFromStringToACustomCodecIsRefusedWhereNoKeyCanCheckIt() {
    TestDriver driver = TestDriver.start(counting(id -> id, Codec.string()), Instant.EPOCH);
    Streams json = counting(Id::new, Codec.json(Id.class));

    String message =
        assertThrows(GofkaException.Refused.class, () -> driver.restart(json)).getMessage();
    assertTrue(message.contains("n has no keys yet"), message);
    assertTrue(message.contains("Give it another name"), message);
  }

  private static <K> Streams joining(Function<String, K> key, Codec<K> codec) {
    Streams app = Streams.named("app");
    var counts = app.stream(IN).keyBy("by", key, codec).aggregate("n", Aggregate.count());
    app.stream(ASKED).keyBy("asking", key, codec).join(counts, (id, count) -> count);
    return app;
  }

  @Test
  void joinStopsBeforeItMissesARow() {
    TestDriver driver =
        upgraded(
            joining(Id::new, Codec.json(Id.class)),
            joining(id -> new RegionalId(id, "eu"), Codec.json(RegionalId.class)));
    assertThrows(StoreException.class, () -> driver.send(ASKED.record("k", "7")));
  }
}
