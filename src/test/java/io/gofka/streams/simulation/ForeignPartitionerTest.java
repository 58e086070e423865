package io.gofka.streams.simulation;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.simulation.Scene.OUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.Within;
import io.gofka.support.InLongRuns;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers that put keys into other partitions than the application would. */
@ExtendWith(QuietLogs.class)
@InLongRuns
class ForeignPartitionerTest {
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final int PARTITIONS = 3;
  private static final int KEYS = 30;

  /** Each puts all keys into other partitions than the others do. */
  enum Partitioner {
    USUAL(0),
    FOREIGN(1),
    THIRD(2);

    private final int shift;

    Partitioner(int shift) {
      this.shift = shift;
    }

    int of(String key) {
      return (Deployment.partitionOf(key, PARTITIONS) + shift) % PARTITIONS;
    }
  }

  private final Streams app = Streams.named(Shop.NAME);
  private Scene scene = new Scene(0, PARTITIONS, ROWS, IN);

  private void write(Topic<String, String> topic, Partitioner partitioner, int from, int to) {
    write(topic, partitioner, from, to, key -> key);
  }

  private void writeNoise(Topic<String, String> topic, Partitioner partitioner, int from, int to) {
    write(topic, partitioner, from, to, key -> "noise");
  }

  private void write(
      Topic<String, String> topic,
      Partitioner partitioner,
      int from,
      int to,
      UnaryOperator<String> valueOfKey) {
    for (int number = from; number < to; number++) {
      String key = "k" + number;
      scene.append(topic.record(key, valueOfKey.apply(key)).partition(partitioner.of(key)));
    }
    scene.pass(1);
  }

  private static void join(KeyedStream<String, String> stream, Table<String, String> table) {
    stream.leftJoin(table, (value, row) -> value.equals(row) ? "found" : "missed").to(OUT);
  }

  /** Each instance has one task, so none sees the partition of another. */
  private void startThree(Streams version) {
    IntStream.range(0, PARTITIONS).forEach(any -> scene.start(version));
    scene.pass(30);
  }

  @ParameterizedTest
  @CsvSource({"USUAL,FOREIGN,in", "FOREIGN,USUAL,rows", "FOREIGN,THIRD,in and to rows"})
  void joinOfTopicsThatArePlacedDifferentlyStopsUntilTheyAreRepartitioned(
      Partitioner ofRows, Partitioner ofStream, String foreignTopics) {
    for (int seed = 0; seed < 4; seed++) {
      scene = new Scene(seed, PARTITIONS, ROWS, IN);
      Streams first = Streams.named(Shop.NAME);
      join(first.stream(IN), first.table(ROWS));
      startThree(first);
      write(ROWS, ofRows, 0, KEYS);
      write(IN, ofStream, 0, KEYS);
      scene.pass(30);
      scene.assertAllStop("Add .repartition(name) to " + foreignTopics + ",");
      scene.closeAll();
      startThree(first);
      scene.assertAllStop("would miss records of that key");
      scene.closeAll();
      assertEquals(List.of(), scene.output);

      Streams next = Streams.named(Shop.NAME);
      join(
          ofStream == Partitioner.USUAL ? next.stream(IN) : next.stream(IN).repartition("moved-in"),
          ofRows == Partitioner.USUAL ? next.table(ROWS) : next.table(ROWS).repartition("moved"));
      startThree(next);
      scene.assertRuns();
      assertEquals(Collections.nCopies(KEYS, "found"), scene.output, "seed " + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void singleForeignRowIsNoticedBeforeTheFirstRecordOfAnotherTask(long seed) {
    scene = new Scene(seed, PARTITIONS, ROWS, IN);
    join(app.stream(IN), app.table(ROWS));
    write(ROWS, Partitioner.FOREIGN, 0, 1);
    write(IN, Partitioner.USUAL, 0, 1);
    startThree(app);

    scene.assertAllStop("is in rows-" + Partitioner.FOREIGN.of("k0"));
    assertEquals(List.of(), scene.output);
  }

  @Test
  void recordWhoseRowIsNotInTheSampleIsStoppedByTheKeysBehindIt() {
    join(app.stream(IN), app.lookupTable(ROWS));
    write(ROWS, Partitioner.FOREIGN, 0, 20_000);
    write(IN, Partitioner.USUAL, 19_900, 20_000);
    write(IN, Partitioner.USUAL, 0, 100);
    startThree(app);

    scene.assertAllStop("may be in another partition of rows");
    assertEquals(List.of(), scene.output);
  }

  @Test
  void joinOfStreamsStopsBeforeItReportsAMissingPartner() {
    app.stream(IN)
        .grace(Duration.ZERO)
        .leftJoin(
            "j",
            app.stream(ROWS).grace(Duration.ZERO),
            Within.of(Duration.ofSeconds(5)),
            (value, row) -> "" + row)
        .to(OUT);
    app.idleAfter(Duration.ofSeconds(10));
    startThree(app);
    write(IN, Partitioner.USUAL, 0, KEYS);
    write(ROWS, Partitioner.FOREIGN, 0, KEYS);
    scene.pass(60);

    scene.assertAllStop("Add .repartition(name) to rows,");
    assertEquals(List.of(), scene.output);
  }

  @Test
  void joinThatIsAddedToOldTablesStopsBeforeItIsFilled() {
    app.table(IN);
    app.table(ROWS);
    write(IN, Partitioner.USUAL, 0, KEYS);
    write(ROWS, Partitioner.FOREIGN, 0, KEYS);
    startThree(app);
    scene.assertRuns();
    scene.closeAll();
    Streams next = Streams.named(Shop.NAME);
    next.table(IN)
        .leftJoin("j", next.table(ROWS), (value, row) -> "" + row, Codec.string())
        .to(OUT);
    startThree(next);

    scene.assertAllStop("Add .repartition(name) to rows,");
    assertEquals(List.of(), scene.output);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 2, 3})
  void topicsWithTheSameForeignPartitionerAreJoinedAlsoAmongFaults(long seed) {
    scene = new Scene(seed, PARTITIONS, ROWS, IN);
    join(app.stream(IN), app.lookupTable(ROWS));
    write(ROWS, Partitioner.FOREIGN, 0, KEYS);
    scene.cluster.faults().begin();
    startThree(app);
    for (int number = 0; number < 2 * KEYS; number++) {
      write(IN, Partitioner.FOREIGN, number, number + 1);
    }
    scene.cluster.faults().end();
    scene.pass(30);

    scene.assertRuns();
    assertEquals(KEYS, Collections.frequency(scene.output, "found"));
    assertEquals(KEYS, Collections.frequency(scene.output, "missed"));
  }

  @Test
  void tableWithEachRowInAllPartitionsIsJoinedWithAnyStream() {
    join(app.stream(IN), app.table(ROWS));
    List.of(Partitioner.values()).forEach(each -> write(ROWS, each, 0, KEYS));
    List.of(Partitioner.values()).forEach(each -> write(IN, each, 0, KEYS));
    startThree(app);

    scene.assertRuns();
    assertEquals(Collections.nCopies(PARTITIONS * KEYS, "found"), scene.output);
  }

  @Test
  void aggregateRunsAndEachInstanceFindsItsRowsAlsoAfterARestart() {
    Table<String, Long> counts = app.stream(IN).aggregate("n", count());
    write(IN, Partitioner.FOREIGN, 0, 3);
    startThree(app);
    write(IN, Partitioner.FOREIGN, 0, 3);
    scene.assertRuns();
    scene.closeAll();
    List<Scene.Started> instances = List.of(scene.start(app), scene.start(app));

    for (Scene.Started each : instances) {
      for (String key : List.of("k0", "k1", "k2")) {
        assertEquals(Optional.of(2L), scene.answer(each.running().get(counts, key)));
      }
      assertEquals(Optional.empty(), scene.answer(each.running().get(counts, "k3")));
    }
  }

  @Test
  void aggregateStopsAtAKeyThatComesInASecondPartition() {
    app.stream(IN).aggregate("n", count()).changes().map(n -> "" + n.after()).to(OUT);
    startThree(app);
    write(IN, Partitioner.USUAL, 0, 1);
    write(IN, Partitioner.FOREIGN, 0, 1);
    scene.pass(30);

    scene.assertAllStop("is also in in-" + Partitioner.USUAL.of("k0"));
    assertEquals(List.of("1"), scene.output);
  }

  @Test
  void recordsBeforeStartAtDoNotCount() {
    app.stream(IN).aggregate("n", count()).changes().map(n -> "" + n.after()).to(OUT);
    write(IN, Partitioner.USUAL, 0, 1);
    scene.startAt = Position.latest();
    startThree(app);
    write(IN, Partitioner.FOREIGN, 0, 1);
    scene.pass(5);

    scene.assertRuns();
    assertEquals(List.of("1"), scene.output);
  }

  private static String unlessNoise(String value) {
    return value.equals("noise") ? null : value;
  }

  private static KeyedStream<String, String> withoutNoise(
      KeyedStream<String, String> all, String operator) {
    return switch (operator) {
      case "filter" -> all.map(String::strip).filter(value -> unlessNoise(value) != null);
      case "map" -> all.map(ForeignPartitionerTest::unlessNoise);
      case "failure" ->
          all.map(
              value -> Optional.ofNullable(unlessNoise(value)).orElseThrow(AssertionError::new));
      case "origin" ->
          all.mapWithOrigin(
              (origin, value) ->
                  origin.partition() == Partitioner.FOREIGN.of("k0") ? unlessNoise(value) : value);
      default -> withoutNoise(all, "filter").mapAsync(1, value -> Uni.createFrom().item(value));
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"filter", "map", "failure", "origin", "mapAsync"})
  void aggregateStopsOnlyIfTheRecordsInAnotherPartitionReachIt(String operator) {
    app.onFailure(FailurePolicy.skip().retries(0));
    List<String> peeked = new ArrayList<>();
    withoutNoise(app.stream(IN).peek((key, value) -> peeked.add(value)), operator)
        .aggregate("n", count())
        .changes()
        .map(n -> "" + n.after())
        .to(OUT);
    startThree(app);
    for (int round = 0; round < 2; round++) {
      scene.send(IN.record("k0", "noise").partition(Partitioner.FOREIGN.of("k0")));
      write(IN, Partitioner.THIRD, 0, 1);
    }
    scene.pass(5);

    scene.assertRuns();
    assertEquals(List.of("noise", "k0", "noise", "k0"), peeked);

    write(IN, Partitioner.FOREIGN, 0, 1);
    scene.pass(30);

    scene.assertAllStop("is also in in-" + Partitioner.THIRD.of("k0"));
    assertEquals(List.of("1", "2"), scene.output);
  }

  @Test
  void recordThatIsTriedAgainInAnotherPartitionIsNotTakenForDropped() {
    withoutNoise(app.stream(IN), "failure")
        .aggregate("n", count())
        .changes()
        .map(n -> "" + n.after())
        .to(OUT);
    startThree(app);
    scene.send(IN.record("k0", "noise").partition(Partitioner.FOREIGN.of("k0")));
    write(IN, Partitioner.THIRD, 0, 1);
    scene.pass(30);

    scene.assertAllStop("is also in in-" + Partitioner.FOREIGN.of("k0"));
    assertEquals(List.of(), scene.output);
  }

  private Table<String, String> rowsWithoutNoise() {
    return withoutNoise(app.stream(ROWS), "filter")
        .withCodec(Codec.string())
        .aggregate("last", Aggregate.last());
  }

  @Test
  void joinRunsIfOnlyDroppedRecordsOfTheStreamAreMisplaced() {
    join(withoutNoise(app.stream(IN), "filter"), app.table(ROWS));
    write(ROWS, Partitioner.USUAL, 0, KEYS);
    writeNoise(IN, Partitioner.FOREIGN, 0, KEYS);
    write(IN, Partitioner.USUAL, KEYS, KEYS + 1);
    startThree(app);

    scene.assertRuns();
    assertEquals(List.of("missed"), scene.output);
  }

  @Test
  void joinRunsIfOnlyDroppedRecordsOfTheTableAreMisplaced() {
    join(app.stream(IN), rowsWithoutNoise());
    writeNoise(ROWS, Partitioner.FOREIGN, 0, KEYS);
    write(ROWS, Partitioner.USUAL, KEYS, 2 * KEYS);
    write(IN, Partitioner.USUAL, 0, 3 * KEYS);
    startThree(app);

    scene.assertRuns();
    assertEquals(KEYS, Collections.frequency(scene.output, "found"));
    assertEquals(2 * KEYS, Collections.frequency(scene.output, "missed"));
  }

  /** In the sample, a second producer has only rows that the filter drops. */
  @Test
  void wellPlacedRowsDoNotVouchForRowsBeyondTheSample() {
    join(app.stream(IN), rowsWithoutNoise());
    write(ROWS, Partitioner.USUAL, 20_000, 20_000 + KEYS);
    writeNoise(ROWS, Partitioner.FOREIGN, 0, 19_900);
    write(ROWS, Partitioner.FOREIGN, 19_900, 20_000);
    write(IN, Partitioner.USUAL, 19_900, 20_000);
    write(IN, Partitioner.USUAL, 0, 100);
    startThree(app);

    scene.assertAllStop("may be in another partition of rows");
    assertEquals(List.of(), scene.output);
  }

  /** The sample lacks the rows of the records that the filter keeps. */
  @ParameterizedTest
  @CsvSource({"FOREIGN,USUAL", "USUAL,FOREIGN", "FOREIGN,THIRD"})
  void filterOfTheStreamDoesNotHideAnotherPartitioner(Partitioner ofRows, Partitioner ofStream) {
    join(withoutNoise(app.stream(IN), "filter"), app.lookupTable(ROWS));
    write(ROWS, ofRows, 0, 20_000);
    writeNoise(IN, ofStream, 0, 100);
    write(IN, ofStream, 19_900, 20_000);
    startThree(app);

    scene.assertAllStop("may be in another partition of rows");
    assertEquals(List.of(), scene.output);
  }

  /** The sample has only rows that the filter drops. */
  @ParameterizedTest
  @CsvSource({"FOREIGN,USUAL", "USUAL,FOREIGN", "FOREIGN,THIRD"})
  void filterOfTheTableDoesNotHideAnotherPartitioner(Partitioner ofRows, Partitioner ofStream) {
    join(app.stream(IN), rowsWithoutNoise());
    writeNoise(ROWS, ofRows, 0, 19_900);
    write(ROWS, ofRows, 19_900, 20_000);
    write(IN, ofStream, 19_900, 20_000);
    write(IN, ofStream, 0, 100);
    startThree(app);

    scene.assertAllStop("may be in another partition of rows");
    assertEquals(List.of(), scene.output);
  }

  @Test
  void joinDoesNotMissAPartnerThatIsFilteredOut() {
    join(app.stream(IN), rowsWithoutNoise());
    scene.send(ROWS.record("k0", "noise").partition(Partitioner.FOREIGN.of("k0")));
    write(IN, Partitioner.USUAL, 0, 1);
    startThree(app);

    scene.assertRuns();
    assertEquals(List.of("missed"), scene.output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mapAsync", "join", "process"})
  void recordsThatOnlyTheirOwnTaskCanDropStopAnAggregateUntilTheTopicsAreTrusted(String operator) {
    KeyedStream<String, String> all = app.stream(IN);
    KeyedStream<String, String> kept =
        switch (operator) {
          case "mapAsync" ->
              withoutNoise(all.mapAsync(1, value -> Uni.createFrom().item(value)), "filter");
          case "join" -> all.leftJoin(app.table(ROWS), (value, row) -> unlessNoise(value));
          default ->
              all.process(
                  "p",
                  Codec.int64(),
                  (value, key) -> Optional.ofNullable(unlessNoise(value)).ifPresent(key::emit));
        };
    kept.aggregate("n", count()).changes().map(n -> "" + n.after()).to(OUT);
    startThree(app);
    write(IN, Partitioner.THIRD, 0, 1);
    scene.send(IN.record("k0", "noise").partition(Partitioner.FOREIGN.of("k0")));
    write(IN, Partitioner.THIRD, 0, 1);
    scene.pass(30);
    scene.assertAllStop("GOFKA_STREAMS_TRUST_PARTITIONING=in ");
    assertEquals(List.of("1"), scene.output);

    scene.closeAll();
    scene.environment = Map.of("GOFKA_STREAMS_TRUST_PARTITIONING", "in");
    startThree(app);

    scene.assertRuns();
    assertEquals(List.of("1", "2"), scene.output);
  }
}
