package io.gofka.streams.simulation;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.simulation.Scene.OUT;
import static io.gofka.streams.task.Doubt.Kind.LEFT_RECORDS;
import static io.gofka.streams.task.Doubt.Kind.MISPLACED_KEYS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.status.StatusRecords;
import io.gofka.streams.status.Strictness;
import io.gofka.streams.task.Doubt;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application from release 0.3.0 goes on where an instance can't tell, and shows its doubt. */
@ExtendWith(QuietLogs.class)
class DoubtsTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final String DROP_COUNTS = Shop.NAME + ".dropcounts";
  private static final String STOP = "{\"cause\":\"any\",\"timestampMs\":0,\"format\":1}";
  private static final String TIMES = "{\"format\":1}";
  private static final String SPLIT = "would miss records of that key";

  private final List<String> calls = new ArrayList<>();
  private Scene scene = new Scene(0, 3, IN, ROWS);

  private static String unlessNoise(String value) {
    return value.equals("noise") ? null : value;
  }

  /** Counts what an operator lets through. */
  private Streams counting(String operator) {
    Streams app = Streams.named(Shop.NAME);
    KeyedStream<String, String> all = app.stream(IN);
    KeyedStream<String, String> kept =
        switch (operator) {
          case "filter" -> all.map(DoubtsTest::unlessNoise);
          case "mapAsync" ->
              all.mapAsync(
                  1,
                  value -> {
                    calls.add(value);
                    return Uni.createFrom().item(unlessNoise(value));
                  });
          case "failsAtSecondCall" ->
              all.map(
                  value -> {
                    if (value.equals("noise") && calls.contains(value)) {
                      throw new IllegalStateException("called again");
                    }
                    calls.add(value);
                    return unlessNoise(value);
                  });
          case "join" -> all.leftJoin(app.table(ROWS), (value, row) -> unlessNoise(value));
          default ->
              all.process(
                  "p",
                  Codec.int64(),
                  (value, key) -> Optional.ofNullable(unlessNoise(value)).ifPresent(key::emit));
        };
    kept.aggregate("n", count()).changes().map(n -> "" + n.after()).to(OUT);
    return app;
  }

  private Streams from030(Streams app) {
    Releases.run030(scene.cluster, app);
    return app;
  }

  private List<Scene.Started> startThree(Streams app) {
    List<Scene.Started> all = IntStream.range(0, 3).mapToObj(any -> scene.start(app)).toList();
    scene.pass(30);
    return all;
  }

  private void send(Topic<String, String> topic, String value, int shift) {
    scene.send(topic.record("k", value).partition((Deployment.partitionOf("k", 3) + shift) % 3));
  }

  private void sendNoiseBetweenTwoRecords() {
    send(IN, "real", 2); // An instance compares keys once it has seen a foreign key.
    send(IN, "noise", 1);
    send(IN, "real", 2);
    scene.pass(30);
  }

  private List<Doubt.Kind> stored() {
    return Releases.doubts(scene.cluster, Shop.NAME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mapAsync", "join", "process"})
  void keyThatMayBeDroppedInAnotherPartitionIsADoubtUntilTheTopicIsTrusted(String operator) {
    Streams app = from030(counting(operator));
    List<Scene.Started> first = startThree(app);
    sendNoiseBetweenTwoRecords();

    scene.assertRuns();
    assertEquals(List.of("1", "2"), scene.output);
    assertEquals(List.of(MISPLACED_KEYS), stored());
    assertTrue(first.stream().anyMatch(each -> each.running().status().doubts().size() == 1));
    assertEquals(operator.equals("mapAsync") ? 3 : 0, calls.size(), "each call is made once");

    scene.closeAll();
    for (Scene.Started each : startThree(app)) {
      String status = each.running().status().toString();
      assertTrue(status.matches("(?s).*Doubt: .*GOFKA_STREAMS_TRUST_PARTITIONING=in .*"), status);
    }
    scene.closeAll();
    scene.environment = Map.of("GOFKA_STREAMS_TRUST_PARTITIONING", "in");
    List<Scene.Started> last = startThree(app);
    sendNoiseBetweenTwoRecords();

    assertEquals(List.of("1", "2", "3", "4"), scene.output);
    assertEquals(List.of(), stored());
    last.forEach(each -> assertEquals(List.of(), each.running().status().doubts()));
  }

  @Test
  void newApplicationStopsWhereOnlyAFurtherCallCouldTell() {
    scene.start(counting("mapAsync"));
    scene.pass(30);
    sendNoiseBetweenTwoRecords();

    assertEquals(List.of("real", "noise", "real"), calls);
    scene.assertAllStop("GOFKA_STREAMS_TRUST_PARTITIONING=in ");
  }

  @Test
  void functionThatFailsInADryRunIsADoubt() {
    startThree(from030(counting("failsAtSecondCall")));
    sendNoiseBetweenTwoRecords();

    scene.assertRuns();
    assertEquals(List.of("1", "2"), scene.output);
    assertEquals(List.of(MISPLACED_KEYS), stored());
  }

  /** The first record's key isn't in the sample of the rows. All other keys are misplaced. */
  @ParameterizedTest
  @ValueSource(strings = {"noise", "real"})
  void manyKeysApartStopAJoinIfTheyReachItAndAreADoubtOtherwise(String value) {
    Streams app = Streams.named(Shop.NAME);
    app.stream(IN)
        .map(DoubtsTest::unlessNoise)
        .leftJoin(app.table(ROWS), (kept, row) -> kept)
        .to(OUT);
    int partition = Deployment.partitionOf("k", 3);
    List<String> keys =
        Stream.iterate(0, number -> number + 1)
            .map(number -> "k" + number)
            .filter(key -> Deployment.partitionOf(key, 3) == partition)
            .limit(30)
            .toList();
    keys.forEach(key -> scene.append(ROWS.record(key, "row").partition((partition + 1) % 3)));
    send(IN, "first", 0);
    keys.forEach(key -> scene.append(IN.record(key, value).partition(partition)));
    startThree(from030(app));

    if (value.equals("real")) {
      scene.assertAllStop("may be in another partition of rows");
    } else {
      scene.assertRuns();
    }
    assertEquals(value.equals("real") ? List.of() : List.of("first"), scene.output);
    assertEquals(value.equals("real") ? List.of() : List.of(MISPLACED_KEYS), stored());
  }

  @Test
  void keyThatReachesAnAggregateFromTwoPartitionsStopsIt() {
    startThree(from030(counting("filter")));
    sendNoiseBetweenTwoRecords();
    scene.assertRuns();
    assertEquals(List.of(), stored());

    send(IN, "real", 1);
    scene.pass(30);
    scene.assertAllStop(SPLIT);
    assertEquals(List.of("1", "2"), scene.output);
  }

  @Test
  void rowInAnotherPartitionStopsAJoin() {
    startThree(from030(counting("join")));
    send(ROWS, "row", 1);
    send(IN, "real", 0);
    scene.pass(30);

    scene.assertAllStop("is in rows-");
    assertEquals(List.of(), scene.output);
  }

  /** The doubted record comes at any moment of the commit of another key's record. */
  @ParameterizedTest
  @ValueSource(strings = {"join", "mapAsync"})
  void nothingIsCommittedBeforeTheDoubtIsStored(String operator) {
    int partition = Deployment.partitionOf("k", 3);
    for (int ms = 0; ms < 20; ms++) {
      scene = new Scene(ms, 3, IN, ROWS);
      scene.start(from030(counting(operator)));
      scene.pass(10);
      send(IN, "noise", 1);
      Promise<Void> sends = scene.cluster.holdSends();
      scene.append(IN.record("other", "real").partition(partition));
      scene.world.runUntil(scene.world.nowMicros() + ms * World.MILLIS);
      send(IN, "real", 0);
      assertTrue(scene.output.size() <= 1, "after " + ms + " ms");

      sends.complete();
      scene.pass(5);
      assertEquals(List.of("1", "1"), scene.output);
      assertEquals(List.of(MISPLACED_KEYS), stored());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new",
        "run by 0.4.0",
        "run by 0.4.0 without outputs",
        "stopped by 0.4.0",
        "variable"
      })
  void otherApplicationsStopAlsoAfterARestart(String history) {
    Streams app = history.equals("new") ? counting("process") : from030(counting("process"));
    switch (history) {
      case "run by 0.4.0" -> Releases.write(scene.cluster, Shop.NAME, "times", TIMES);
      case "run by 0.4.0 without outputs" -> {
        Streams last = Streams.named(Shop.NAME);
        last.stream(IN);
        from030(last);
        scene.cluster.create(DROP_COUNTS, 1, Map.of());
      }
      case "stopped by 0.4.0" -> Releases.write(scene.cluster, Shop.NAME, "stop", STOP);
      case "variable" -> scene.environment = Map.of("GOFKA_STREAMS_STRICT", "true");
      default -> {}
    }
    startThree(app);
    sendNoiseBetweenTwoRecords();
    scene.assertAllStop(SPLIT);
    scene.closeAll();
    startThree(app);

    scene.assertAllStop(SPLIT);
    assertEquals(List.of(), stored());
  }

  @Test
  void applicationStaysLenientAfterAStopAndAReturnTo030ButNotAfter040() {
    Streams app = from030(counting("filter"));
    startThree(app);
    send(IN, "real", 0);
    send(IN, "real", 1);
    scene.pass(30);
    scene.assertAllStop(SPLIT);
    from030(app);
    assertEquals(Strictness.LENIENT, Releases.status(scene.cluster, Shop.NAME).strictness());

    Releases.write(scene.cluster, Shop.NAME, "times", TIMES);
    scene.closeAll();
    startThree(app);
    assertEquals(Strictness.STRICT, Releases.status(scene.cluster, Shop.NAME).strictness());
  }

  /** Strictness answers a doubt about a writer, but the state may still be wrong. */
  @Test
  void doubtAboutKeysOutlivesStrictness() {
    Streams app = from030(counting("process"));
    startThree(app);
    sendNoiseBetweenTwoRecords();
    scene.closeAll();
    scene.environment = Map.of("GOFKA_STREAMS_STRICT", "true");
    startThree(app);

    assertEquals(List.of(MISPLACED_KEYS), stored());
  }

  @Test
  void doubtReturnsIfTheInstanceWithTheAnswerIsWithdrawnAndGoesIfThatInstanceStays() {
    Streams app = from030(counting("process"));
    List<Scene.Started> old = startThree(app);
    sendNoiseBetweenTwoRecords();
    scene.environment = Map.of("GOFKA_STREAMS_TRUST_PARTITIONING", "in");
    Scene.Started tried = scene.start(app);
    scene.pass(10);
    tried.running().close();
    scene.pass(90);
    assertEquals(List.of(MISPLACED_KEYS), stored());

    scene.start(app);
    scene.pass(90);
    old.forEach(each -> each.running().close());
    scene.pass(90);
    assertEquals(List.of(), stored());
  }

  @Test
  void doubtOutlivesARunOf040() {
    Streams app = from030(counting("process"));
    startThree(app);
    sendNoiseBetweenTwoRecords();
    scene.closeAll();
    Releases.write(scene.cluster, Shop.NAME, "times", TIMES);
    startThree(app);

    assertEquals(List.of(MISPLACED_KEYS), stored());
  }

  /** Only the times of its outputs can show that release 0.4.0 has not created the topic. */
  @ParameterizedTest
  @CsvSource({"true,LENIENT", "false,STRICT"})
  void topicForDropCountsMayBeCreatedBeforeTheUpgrade(boolean hasTimes, Strictness expected) {
    scene.cluster.create(DROP_COUNTS, 1, Map.of());
    startThree(from030(hasTimes ? copying() : copying().withoutTimeHeader()));

    assertEquals(expected, Releases.status(scene.cluster, Shop.NAME).strictness());
  }

  /** Instances start at any moment of each other's start, among failing requests. */
  @Test
  void instancesThatStartTogetherAgree() {
    for (int seed = 0; seed < 60; seed++) {
      boolean isNew = seed % 3 == 0;
      scene = new Scene(seed, 3, IN, ROWS);
      Streams app = isNew ? counting("process") : from030(counting("process"));
      scene.cluster.faults().begin();
      for (int instance = 0; instance < 4; instance++) {
        scene.start(app);
        scene.world.runUntil(scene.world.nowMicros() + scene.world.between(0, 20 * World.MILLIS));
      }
      scene.pass(5);
      scene.cluster.faults().end();
      scene.pass(10);

      SimulatedLog log = scene.cluster.log(new TopicPartition(Shop.NAME + ".streams", 0));
      assertEquals(
          List.of("{\"lenient\":%s,\"format\":1}".formatted(!isNew)),
          log.history(0, log.ends().highWatermark()).stream()
              .filter(record -> Codec.string().decode(record.key()).equals("strictness"))
              .map(record -> Codec.string().decode(record.value()))
              .distinct()
              .toList(),
          "seed " + seed);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void applicationWithoutRightsForTheCountsOfDroppedRecordsRuns(boolean mayCreateTopics) {
    if (mayCreateTopics) {
      scene.cluster.makeReadOnly(DROP_COUNTS);
    } else {
      scene.cluster.forbid(DROP_COUNTS);
    }
    startThree(from030(counting("filter")));
    scene.send(IN.tombstone("k").partition(0));
    send(IN, "real", 0);

    scene.assertRuns();
    assertEquals(List.of("1"), scene.output);
    if (mayCreateTopics) {
      assertEquals(0, scene.cluster.log(new TopicPartition(DROP_COUNTS, 0)).ends().highWatermark());
    }
  }

  /** Unless it is mended, two of its three tasks have no state for the records that wait. */
  private static Streams joiningThreeBranches(boolean isMended) {
    Streams app = Streams.named(Shop.NAME).partitions("few", 1);
    var in = app.stream(IN);
    var few = in.filter("few"::equals).repartition("few");
    var many = in.filter("many"::equals).repartition("many");
    var rest = in.filter("rest"::equals);
    (isMended ? rest.repartition("rest") : rest)
        .merge(few)
        .merge(many)
        .repartition("by")
        .join(app.table(ROWS), String::concat)
        .to(OUT);
    return app;
  }

  @Test
  void joinThatCanNotWaitIsADoubtUntilItIsMendedAndRefusedInANewApplication() {
    startThree(joiningThreeBranches(false));
    scene.assertAllStop("A join would see rows of another time");
    assertEquals(Map.of(), scene.cluster.shapes(List.of(Shop.NAME + ".streams")));
    scene.closeAll();

    startThree(from030(joiningThreeBranches(false)));
    send(ROWS, "!", 0);
    List.of("few", "many", "rest").forEach(value -> send(IN, value, 0));
    scene.pass(10);
    assertEquals(List.of("few!", "many!", "rest!"), scene.output);
    assertEquals(List.of(Doubt.Kind.JOIN_LIMIT), stored());

    scene.closeAll();
    startThree(joiningThreeBranches(true));
    scene.assertRuns();
    assertEquals(List.of(), stored());
  }

  private static Streams copying() {
    Streams app = Streams.named(Shop.NAME);
    app.stream(IN).to(OUT);
    return app;
  }

  /** Its records stay in its own topic. */
  private void tryVersionAndWithdrawIt() {
    Streams trial = Streams.named(Shop.NAME);
    var in = trial.stream(IN);
    in.to(OUT);
    in.repartition("a").map(value -> "" + Long.parseLong(value)).to(OUT);
    Scene.Started tried = scene.start(trial);
    scene.pass(30);
    IntStream.range(0, 3).forEach(shift -> send(IN, "bad", shift));
    tried.running().close();
    scene.pass(180);
  }

  @Test
  void recordsOfAWithdrawnVersionAreADoubtUntilTheirTopicIsDeleted() {
    Streams app = from030(copying());
    Scene.Started old = scene.start(app);
    scene.pass(10);
    tryVersionAndWithdrawIt();
    assertEquals(List.of(LEFT_RECORDS), stored());
    assertTrue(old.running().status().problem().orElseThrow().contains("records wait in"));

    scene.closeAll();
    Scene.Started restarted = scene.start(app);
    scene.pass(30);
    send(IN, "more", 0);
    scene.pass(180);
    scene.assertRuns();
    assertEquals(List.of("bad", "bad", "bad", "more"), scene.output);
    assertEquals(1, restarted.running().status().doubts().size());

    scene.cluster.delete(Shop.NAME + ".a.repartition");
    scene.pass(90);
    assertEquals(List.of(), stored());
    assertEquals(List.of(), restarted.running().status().doubts());
  }

  /** Release 0.3.0 stores no doubt. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void startBesideLeftRecordsNeedsARunningInstanceOfItsVersion(boolean runs) {
    Streams app = from030(copying());
    Scene.Started old = scene.start(app);
    scene.pass(10);
    tryVersionAndWithdrawIt();
    Doubt doubt = Releases.status(scene.cluster, Shop.NAME).doubts().get(0);
    scene.append(new StatusRecords(Shop.NAME).answered(doubt.subject(), 0));
    if (!runs) {
      old.process().kill();
    }
    scene.start(app);
    scene.pass(30);

    assertEquals(runs ? List.of(LEFT_RECORDS) : List.of(), stored());
    assertEquals(!runs, scene.failures().toString().contains("records wait in"));
  }
}
