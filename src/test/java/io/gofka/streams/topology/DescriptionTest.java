package io.gofka.streams.topology;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import io.gofka.streams.Windows;
import io.gofka.streams.Within;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A mistake throws from the call that makes it, names the remedy, and changes nothing. */
class DescriptionTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Windows HOURS = Windows.tumbling(ofHours(1));
  private static final Within NEAR = Within.of(ofSeconds(1));

  private final Streams app = Streams.named("app");
  private final KeyedStream<String, String> bare = app.stream(IN);
  private final KeyedStream<String, String> stream = bare.grace(ZERO);
  private final KeyedStream<String, String> mapped = stream.map(value -> value);
  private final Table<String, String> table = app.table(ROWS);

  private void assertRefused(String remedy, Executable... calls) {
    for (Executable call : calls) {
      String before = app.describe();
      RuntimeException refused = assertThrows(RuntimeException.class, call);
      assertTrue(refused.getMessage().contains(remedy), refused.toString());
      assertEquals(before, app.describe());
    }
  }

  /** The name that the refused calls have used is still free, and the application runs. */
  private void assertUsable() {
    stream.aggregate("x", Aggregate.last()).to(OUT);
    var driver = TestDriver.start(app, Instant.EPOCH);
    driver.send(IN.record("k", "v"));
    assertEquals(1, driver.take(OUT).size());
  }

  @Test
  void whatStoresValuesNeedsTheirCodec() {
    assertRefused(
        "x stores the values that come from map, and has no codec for them: add .withCodec(…)",
        () -> mapped.keyBy("x", value -> value, TEXT),
        () -> mapped.repartition("x"),
        () -> mapped.sorted("x"),
        () -> mapped.aggregate("x", Aggregate.last()),
        () -> mapped.aggregate("x", HOURS, Aggregate.reduce(String::concat)),
        () -> mapped.join("x", stream, NEAR, String::concat),
        () -> stream.outerJoin("x", mapped, NEAR, String::concat));
    assertUsable();
  }

  @Test
  void windowsChangesAndRecordsBringTheirCodecAndCountNeedsNone() {
    var windows = mapped.aggregate("windows", HOURS, Aggregate.count());
    windows.results().repartition("a").map(Object::toString).to(OUT);
    table.changes().repartition("b").map(Object::toString).to(OUT);
    stream.records().repartition("c").map(Object::toString).to(OUT);
    var driver = TestDriver.start(app, Instant.EPOCH);

    driver.send(IN.record("k", "v").header("h", "1"));
    driver.send(ROWS.record("k", "row"));
    driver.advance(ofHours(2));

    assertEquals(
        List.of(
            "StreamRecord[key=k, value=v, timestamp=1970-01-01T00:00:00Z, headers=[h=1]]",
            "Change[key=k, before=null, after=row]",
            "Window[key=k, start=1970-01-01T00:00:00Z, end=1970-01-01T01:00:00Z, value=1]"),
        driver.take(OUT).stream().map(StreamRecord::value).toList());
  }

  @Test
  void whatWaitsForTimeNeedsAGraceOnEachOfItsInputs() {
    KeyedStream<String, String> merged = stream.merge(bare);
    var changes = table.changes();
    assertRefused(
        "add .grace(…) to each stream before it",
        () -> bare.sorted("x"),
        () -> merged.sorted("x"),
        () -> changes.aggregate("x", HOURS, Aggregate.count()),
        () -> bare.join("x", stream, NEAR, String::concat),
        () -> stream.leftJoin("x", bare, NEAR, String::concat));
    assertUsable();
  }

  @Test
  void aggregateMustBeAbleToDoWhatItsPlaceNeeds() {
    Aggregate<String, String> plain = Aggregate.of(TEXT, () -> "", String::concat);
    assertRefused(
        "Aggregate.mergeable",
        () -> stream.aggregate("x", Windows.session(ofSeconds(1)), plain),
        () -> stream.aggregate("x", Windows.sliding(ofSeconds(1)), plain));
    assertRefused(
        "Aggregate.reversible",
        () -> table.aggregateBy("x", row -> row, TEXT, plain),
        () -> table.aggregateBy("x", row -> row, TEXT, Aggregate.last()));
    assertUsable();
  }

  private Executable[] allThatTakeAName(String name) {
    return new Executable[] {
      () -> stream.keyBy(name, value -> value, TEXT),
      () -> stream.repartition(name),
      () -> stream.sorted(name),
      () -> stream.aggregate(name, Aggregate.count()),
      () -> stream.aggregate(name, HOURS, Aggregate.count()),
      () -> stream.join(name, stream, NEAR, String::concat),
      () -> stream.process(name, TEXT, (value, key) -> {}),
      () -> table.join(name, table, String::concat, TEXT),
      () -> table.join(name, table, row -> row, String::concat, TEXT),
      () -> table.aggregateBy(name, row -> row, TEXT, Aggregate.count()),
      () -> table.repartition(name)
    };
  }

  @Test
  void namesAreUniqueAndFitIntoTheNameOfATopic() {
    stream.sorted("taken");
    assertRefused("is taken by a sorted stream: give this one another", allThatTakeAName("taken"));
    assertRefused("is taken by a sorted stream", () -> app.table(Topic.ofStrings("taken")));
    assertRefused("letters, digits, dashes and underscores", allThatTakeAName("a.b"));
    assertRefused("letters, digits", () -> Streams.named(""), () -> app.partitions("a b", 1));
    assertRefused("249", allThatTakeAName("n".repeat(240)));
    assertRefused("249", () -> Streams.named("n".repeat(245)));
    assertUsable();
  }

  /** Tasks are known by the names of their inputs, so two would be taken for one. */
  @Test
  void repartitioningAndTopicThatIsReadCannotHaveOneName() {
    stream.repartition("moved");
    app.stream(Topic.ofStrings("x.answers"));

    assertRefused(
        "another",
        () -> stream.keyBy("in", value -> value, TEXT),
        () -> stream.repartition("in"),
        () -> table.repartition("in"),
        () -> table.aggregateBy("in", row -> row, TEXT, Aggregate.count()),
        () -> table.join("x", table, row -> row, String::concat, TEXT),
        () -> app.stream(Topic.ofStrings("moved")));
    assertUsable();
  }

  @Test
  void topicIsReadOnceAndMayBeAGlobalTableBesides() {
    app.globalTable(IN);
    assertRefused(
        "use that stream or table again",
        () -> app.stream(IN),
        () -> app.stream(ROWS, value -> Instant.EPOCH),
        () -> app.streamWithTombstones(IN),
        () -> app.lookupTable(ROWS));
    assertRefused("use app.table", () -> app.lookupTable(IN));
    assertRefused("the same Topic object", () -> app.table(Topic.of("in", TEXT, Codec.int32())));
    assertRefused("use that object again", () -> app.globalTable(IN));
    assertUsable();
  }

  @Test
  void numbersAndDurationsAreChecked() {
    assertRefused(
        "at least",
        () -> stream.grace(ofMillis(-1)),
        () -> stream.mapAsync(0, value -> null),
        () -> stream.join("x", stream, new Within(ZERO, ofMillis(-1)), String::concat),
        () -> app.idleAfter(ZERO),
        () -> app.partitions("x", 0),
        () -> Windows.tumbling(Duration.ofNanos(999_999)),
        () -> Windows.sliding(ZERO),
        () -> Windows.session(ZERO),
        () -> HOURS.keep(ofMillis(-1)));
    assertRefused("the size comes first", () -> Windows.hopping(ofSeconds(1), ofSeconds(2)));
    assertRefused("take a larger step", () -> Windows.hopping(ofDays(1), ofMillis(1)));
    assertUsable();
  }

  @Test
  void missingArgumentIsNamed() {
    assertRefused(
        "joiner", () -> stream.join("x", stream, NEAR, null), () -> stream.join(table, null));
    assertRefused("within", () -> stream.join("x", stream, null, String::concat));
    assertRefused("key", () -> stream.keyBy("x", null, TEXT), () -> stream.to(OUT, null));
    assertRefused(
        "codec",
        () -> stream.keyBy("x", value -> value, null),
        () -> table.map(row -> row, null),
        () -> table.join("x", table, String::concat, null),
        () -> table.join("x", table, row -> row, String::concat, null));
    assertRefused("processor", () -> stream.process("x", TEXT, null));
    assertRefused("name", allThatTakeAName(null));
    assertUsable();
  }

  @Test
  void partsOfAnotherApplicationAndImplementationsOfOnesOwnAreRefused() {
    Streams other = Streams.named("other");
    KeyedStream<String, String> otherStream = other.stream(IN).grace(ZERO);
    Table<String, String> otherTable = other.table(ROWS);
    assertRefused(
        "write it to a topic there, and read that here",
        () -> stream.merge(otherStream),
        () -> stream.join("x", otherStream, NEAR, String::concat),
        () -> stream.join(otherTable, String::concat),
        () -> stream.join(other.globalTable(ROWS), value -> value, String::concat),
        () -> table.join("x", otherTable, String::concat, TEXT));
    assertRefused("Aggregate.of", () -> stream.aggregate("x", new Aggregate<String, String>() {}));
    assertRefused("Windows.tumbling", () -> stream.aggregate("x", keep -> null, Aggregate.count()));
    assertUsable();
  }

  @Test
  void applicationThatHasBeenStartedCannotBeChanged() {
    assertUsable();

    assertRefused("describe all of it first", allThatTakeAName("y"));
    assertRefused(
        "describe all of it first",
        () -> stream.to(OUT),
        () -> app.stream(OUT),
        () -> app.table(OUT),
        () -> app.globalTable(OUT),
        () -> app.onFailure(FailurePolicy.skip()),
        () -> app.idleAfter(ofSeconds(1)),
        () -> app.partitions("x", 1));
  }

  @Test
  void whatOnlyTheWholeShowsIsRefusedAtTheStartAndCanBeMended() {
    app.partitions("moved", 2);
    assertRefused("names no keyBy", () -> TestDriver.start(app, Instant.EPOCH));
    assertRefused(
        "begin with app.stream", () -> TestDriver.start(Streams.named("empty"), Instant.EPOCH));

    stream.repartition("moved");

    assertUsable();
  }

  @Test
  void describeShowsEachInputWithWhatFollowsItAndTheInternalTopics() {
    var byValue = stream.keyBy("by-value", value -> value, TEXT);
    byValue.aggregate("hourly", HOURS, Aggregate.count()).results().map(Object::toString).to(OUT);
    byValue.join(table, String::concat).join(app.globalTable(OUT), value -> value, String::concat);

    assertEquals(
        """
        app

        in
          grace 0ms
            map
            keyBy by-value
        rows
          table rows
            join rows (below)
        by-value
          aggregate hourly, tumbling 1h
            results, map, to out
          join rows
            join global out
        out (global)

        Internal topics:
          app.rows.changelog
          app.by-value.repartition
          app.hourly.changelog
          app.by-value.waiting.changelog
        """,
        app.describe());
  }

  @Test
  void applicationsWhoseNamesHaveDotsShareNoChangelog() {
    List<String> changelogs = new ArrayList<>();
    for (String[] names : new String[][] {{"a", "b.c.d"}, {"a.b", "c.d"}, {"a.b.c", "d"}}) {
      Streams dotted = Streams.named(names[0]);
      dotted.table(Topic.ofStrings(names[1]));
      changelogs.addAll(Description.of(dotted).topology().graph().internalTopics());
    }
    assertEquals(
        List.of("a.b.c.d.changelog", "a.b.c-d-changelog", "a.b.c.d-changelog"), changelogs);

    Streams dotted = Streams.named("a.b");
    dotted.table(Topic.ofStrings("c.d"));
    assertRefused("is taken", () -> dotted.table(Topic.ofStrings("c-d")));
    assertRefused("single dots", () -> Streams.named(".."), () -> Streams.named("a."));
  }

  @Test
  void stateCannotShareTheChangelogOfRecordsThatWaitForAJoin() {
    Streams dotted = Streams.named("a.b");
    dotted.stream(IN)
        .repartition("x")
        .join(dotted.table(ROWS), String::concat)
        .aggregate("x-waiting", Aggregate.count());

    assertRefused("a.b.x-waiting-changelog", () -> TestDriver.start(dotted, Instant.EPOCH));
  }
}
