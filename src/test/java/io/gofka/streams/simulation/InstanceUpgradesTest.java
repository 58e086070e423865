package io.gofka.streams.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Change;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.instance.Instance;
import io.gofka.streams.instance.InstanceOptions;
import io.gofka.streams.instance.StoreOpener;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.Partitioning;
import io.gofka.streams.topology.Topology;
import io.gofka.support.InCi;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Versions of an application that follow each other, or run side by side. */
@InCi
@ExtendWith(QuietLogs.class)
class InstanceUpgradesTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private static final Topic<String, String> RIGHT = Topic.ofStrings("right");
  private static final Topic<String, String> ASKED = Topic.ofStrings("asked");

  private final World world = new World(0, false, 10_000_000);
  private final Map<String, String> output = new TreeMap<>();
  private final SimulatedCluster cluster =
      new SimulatedCluster(world, new Faults(world), this::onCommitted);
  private SimulatedProcess latest;
  private int instances;
  private int written;

  @BeforeEach
  void createTopics() {
    Stream.of(IN, OUT, RIGHT, ASKED).forEach(topic -> cluster.create(topic.name(), 2, Map.of()));
  }

  private static Consumer<Streams> summing(String name) {
    return summing(name, row -> "all");
  }

  private static Consumer<Streams> summing(String name, Function<String, String> group) {
    return app ->
        app.table(IN)
            .aggregateBy(name, group, TEXT, Aggregate.sum(Long::parseLong))
            .map(String::valueOf, TEXT)
            .to(OUT);
  }

  @Test
  void aggregateByIsAddedWhileAnOldInstanceRuns() {
    RunningStreams old = start(app -> app.table(IN));
    send(100, "1");
    start(summing("x"));
    send(50, "2");
    assertEquals(Map.of("all", "150"), output);

    stop(old);
    start(summing("x"));
    send(10, "3");
    assertEquals(Map.of("all", "160"), output);
  }

  private static Consumer<Streams> counting(String name, Codec<String> keys) {
    return app ->
        app.stream(IN)
            .keyBy("by", value -> "all", keys)
            .aggregate(name, Aggregate.count())
            .changes()
            .map(change -> "" + change.after())
            .to(OUT, count -> "all");
  }

  @Test
  void customKeyCodecReplacesStringOnlyWhereStoredKeysCanCheckIt() {
    Codec<String> custom = TEXT.map(key -> key, key -> key);
    stop(start(counting("x", TEXT)));
    assertStops(start(counting("x", custom)), "x has no keys yet");

    RunningStreams old = start(counting("x", TEXT));
    send(1, "1");
    stop(old);
    start(counting("x", custom));
    send(1, "1");

    assertEquals(Map.of("all", "2"), output);
  }

  @Test
  void fillGoesOnAfterACrashAndBeforeNewRecords() {
    send(600, "1");
    stop(start(app -> app.table(IN)));
    var callsLeft = new AtomicInteger(250);
    start(summing("x", row -> unlessUsedUp(callsLeft, "all")));
    assertEquals(Map.of("all", "250"), output);
    latest.kill();
    send(400, "2");

    start(summing("x"));

    assertEquals(Map.of("all", "1000"), output);
  }

  @Test
  void followerThatHasMissedChangesOnAnOldInstanceNeedsANewName() {
    start(app -> app.table(IN));
    send(10, "1");
    stop(start(summing("x")));
    send(10, "2");

    assertStops(start(summing("x")), "has missed changes");

    start(summing("y"));
    assertEquals(Map.of("all", "20"), output);
  }

  @Test
  void foreignKeyJoinThatHasMissedChangesOfItsRightTableNeedsANewName() {
    Consumer<Streams> joining =
        app -> app.table(IN).join("x", app.table(RIGHT), row -> row, String::concat, TEXT).to(OUT);
    start(app -> Stream.of(IN, RIGHT).forEach(app::table));
    send(1, "0");
    send(RIGHT, 1, "old");
    stop(start(joining));
    assertEquals(Map.of("0", "0old"), output);
    send(RIGHT, 1, "new");

    assertStops(start(joining), "x was gone for a version");
  }

  @Test
  void tableIsNotFilledAgainBeforeAnAggregateThatHasItsRows() {
    Runnable expectRewind =
        () ->
            Stream.of(0, 1)
                .forEach(
                    number -> cluster.offsets().expectRewind(new TopicPartition("in", number)));
    send(10, "1");
    stop(start(app -> app.stream(IN)));
    expectRewind.run();
    stop(start(summing("x")));
    cluster.delete(Shop.NAME + ".in.changelog");
    cluster.delete(InternalTopics.fill(Shop.NAME, "in"));
    expectRewind.run();

    RunningStreams again = start(summing("x"));

    assertEquals(Map.of("all", "10"), output);
    assertStops(again, "Give x another name");
    start(summing("y"));
    send(1, "2");
    assertEquals(Map.of("all", "11"), output);
  }

  @Test
  void usersTopicThatEndsInFillIsNoState() {
    cluster.create(Shop.NAME + ".in.fill", 1, Map.of());
    start(summing("x"));
    send(10, "1");
    assertEquals(Map.of("all", "10"), output);
  }

  @Test
  void leftoverOfAnEarlierFillIsRefused() {
    send(10, "1");
    stop(start(app -> app.table(IN)));
    stop(start(summing("x")));
    cluster.delete(Shop.NAME + ".x.changelog");
    cluster.delete(Shop.NAME + ".x.repartition");
    assertStops(start(summing("x")), "Delete " + Shop.NAME + ".x.fillstate");
  }

  @Test
  void tableOfATopicThatWasAStreamIsReadOnceFromTheBeginning() {
    send(10, "1");
    send(10, "2");
    stop(start(app -> app.stream(IN)));
    Stream.of(0, 1)
        .forEach(number -> cluster.offsets().expectRewind(new TopicPartition("in", number)));
    stop(start(app -> app.table(IN).changes().map(Change::after).to(OUT)));
    start(app -> app.table(IN).changes().map(Change::after).to(OUT));
    assertEquals(20, written);
  }

  @Test
  void keyByIsRenamedOnlyWhenNoRecordWaitsInItsTopic() {
    send(10, "bad");
    stop(
        start(
            app ->
                app.stream(IN).repartition("a").map(value -> "" + Long.parseLong(value)).to(OUT)));
    Consumer<Streams> renamed = app -> app.stream(IN).repartition("b").to(OUT);

    assertStops(start(renamed), Shop.NAME + ".a.repartition (at least 10)");

    stop(
        start(
            app -> {
              var in = app.stream(IN);
              in.filter(value -> false).repartition("a").merge(in.repartition("b")).to(OUT);
            }));
    start(renamed);
    send(1, "more");
    assertEquals(11, written);
  }

  private static Consumer<Streams> parsingBehind(String name) {
    return app -> app.stream(IN).repartition(name).map(value -> "" + Long.parseLong(value)).to(OUT);
  }

  private void awaitCheckOfUnusedTopics() {
    world.runUntil(world.nowMicros() + 90 * World.SECONDS);
  }

  @Test
  void keyByIsRenamedRightAfterItsWriterHasCrashed() {
    start(parsingBehind("a"));
    send(10, "1");
    latest.kill();
    start(parsingBehind("b"));
    send(10, "2");
    assertEquals(20, written);
  }

  @Test
  void newVersionStaysRefusedAfterAnIdleOldInstanceHasLeftRecords() {
    RunningStreams old = start(parsingBehind("a"));
    stop(start(parsingBehind("b")));
    send(10, "bad");
    stop(old);
    assertStops(start(parsingBehind("b")), "records wait in");
  }

  private static void emptyingA(Streams app) {
    var in = app.stream(IN);
    in.filter(value -> false).repartition("a").merge(in.repartition("b")).to(OUT);
  }

  @Test
  void keyByIsRenamedInTwoRollingUpgradesAndNotInOne() {
    RunningStreams first = start(parsingBehind("a"));
    send(10, "0");
    assertStops(start(parsingBehind("b")), "still writes to " + Shop.NAME + ".a.repartition");

    RunningStreams second = start(InstanceUpgradesTest::emptyingA);
    send(10, "1");
    stop(first);
    start(parsingBehind("b"));
    send(10, "2");
    stop(second);
    send(10, "3");

    awaitCheckOfUnusedTopics();
    send(10, "4");
    assertEquals(50, written);
  }

  @Test
  void recordsThatAnOldInstanceLeavesAfterTheUpgradeStopTheNewVersion() {
    stop(start(parsingBehind("a")));
    Consumer<Streams> renamed = app -> app.stream(IN).repartition("b").to(OUT);
    RunningStreams next = start(renamed);
    start(parsingBehind("a"));
    send(10, "bad");
    assertTrue(written < 10);
    awaitCheckOfUnusedTopics();
    assertEquals(Optional.empty(), next.status().failure());
    latest.kill();
    awaitCheckOfUnusedTopics();

    assertStops(next, "records wait in " + Shop.NAME + ".a.repartition");
    assertStops(start(renamed), "records wait in");
    start(InstanceUpgradesTest::emptyingA);
    assertEquals(10, written);
  }

  @Test
  void recordsThatAWithdrawnVersionLeavesStopAVersionWhoseResultsLackThem() {
    RunningStreams old = start(app -> app.stream(IN).repartition("b").to(OUT));
    awaitCheckOfUnusedTopics();
    start(parsingBehind("a"));
    send(10, "bad");
    latest.kill();
    awaitCheckOfUnusedTopics();
    awaitCheckOfUnusedTopics();

    assertStops(old, "records wait in " + Shop.NAME + ".a.repartition");
    start(InstanceUpgradesTest::emptyingA);
    assertEquals(10, written);
  }

  @Test
  void recordsThatAWithdrawnVersionLeavesForItsOwnOutputAreAProblemUntilTheyAreRead() {
    RunningStreams old = start(app -> app.stream(IN).peek((key, value) -> written++));
    awaitCheckOfUnusedTopics();
    start(parsingBehind("a"));
    send(10, "bad");
    assertTrue(written < 10);
    latest.kill();
    awaitCheckOfUnusedTopics();
    awaitCheckOfUnusedTopics();

    String problem = old.status().problem().orElse("");
    assertTrue(problem.contains("records wait in " + Shop.NAME + ".a.repartition"), problem);
    assertEquals(Optional.empty(), old.status().failure());

    start(InstanceUpgradesTest::emptyingA);
    awaitCheckOfUnusedTopics();
    assertEquals(10, written);
    assertEquals(Optional.empty(), old.status().problem());
  }

  /**
   * With another condition in its filter, the withdrawn version would have diverted the records.
   */
  @Test
  void versionThatNeedsNoRecordOfAWithdrawnBranchGoesOnOnceTheTopicIsDeleted() {
    Consumer<Streams> copying = app -> app.stream(IN).filter(value -> true).to(OUT);
    RunningStreams old = start(copying);
    start(
        app -> {
          var in = app.stream(IN);
          in.filter(value -> true).to(OUT);
          in.repartition("a").map(value -> "" + Long.parseLong(value)).to(OUT);
        });
    send(10, "bad");
    latest.kill();
    awaitCheckOfUnusedTopics();
    awaitCheckOfUnusedTopics();
    assertStops(old, "To drop the records, delete the topic");

    cluster.delete(Shop.NAME + ".a.repartition");
    start(copying);
    awaitCheckOfUnusedTopics();
    send(10, "more");
    assertEquals(20, written);
  }

  private void sendToPartitionZero(Topic<String, String> topic, String value) {
    for (int key = 0; key < 10; key++) {
      EncodedRecord record =
          RecordToSend.of(topic.record("" + key, value).partition(0))
              .encode(SimulatedCluster.timestampMs(world.nowMicros()));
      cluster.logOf(record).append(record, null);
    }
    settle();
  }

  @Test
  void foreignKeyJoinWithMisplacedKeysIsMendedByAnUpgrade() {
    RunningStreams refused =
        start(
            app ->
                app.table(IN)
                    .join("x", app.table(RIGHT), row -> row, String::concat, TEXT)
                    .to(OUT));
    send(RIGHT, 1, "r");
    sendToPartitionZero(IN, "0");
    assertStops(refused, "Add .repartition(name) to in");

    start(
        app ->
            app.table(IN)
                .repartition("moved")
                .join("y", app.table(RIGHT), row -> row, String::concat, TEXT)
                .to(OUT));

    assertEquals(Collections.nCopies(10, "0r"), List.copyOf(output.values()));
  }

  @Test
  void joinWithMisplacedRowsOfAnEarlierVersionIsMendedByAnUpgrade() {
    sendToPartitionZero(RIGHT, "r");
    stop(start(app -> app.table(RIGHT)));
    RunningStreams refused =
        start(
            app -> app.stream(IN).repartition("a").join(app.table(RIGHT), String::concat).to(OUT));
    assertStops(refused, "Add .repartition(name) to right");
    send(10, "v");

    start(
        app ->
            app.stream(IN)
                .repartition("a")
                .join(app.table(RIGHT).repartition("moved"), String::concat)
                .to(OUT));

    assertEquals(Collections.nCopies(10, "vr"), List.copyOf(output.values()));
  }

  @Test
  void topicOfARenamedKeyByCanBeDeletedWhileTheNewVersionRuns() {
    stop(start(parsingBehind("a")));
    start(parsingBehind("b"));
    cluster.delete(Shop.NAME + ".a.repartition");
    awaitCheckOfUnusedTopics();
    send(10, "1");
    assertEquals(10, written);
  }

  @Test
  void codecsAreKnownFromTheStatusTopic() {
    stop(start(app -> app.stream(IN).keyBy("by", Integer::valueOf, Codec.int32())));
    assertStops(
        start(app -> app.stream(IN).keyBy("by", Long::valueOf, Codec.int64())), "were int32");
  }

  @Test
  void streamWaitsForTheFillOfTheTableThatItJoins() {
    send(100, "1");
    stop(start(app -> app.table(IN)));
    send(ASKED, 1, "?");
    var callsLeft = new AtomicInteger(30);
    start(
        app ->
            app.stream(ASKED)
                .leftJoin(
                    app.table(IN)
                        .aggregateBy(
                            "x", row -> unlessUsedUp(callsLeft, "0"), TEXT, Aggregate.count()),
                    (asked, count) -> "" + count)
                .to(OUT));

    callsLeft.set(Integer.MAX_VALUE);
    settle();
    settle();

    assertEquals(Map.of("0", "100"), output);
  }

  @Test
  void streamWaitsForTheLastPageOfAForeignKey() {
    var callsLeft = new AtomicInteger(1);
    send(30, "0");
    start(
        app -> {
          var right = app.table(RIGHT).map(row -> unlessUsedUp(callsLeft, row), TEXT);
          var joined = app.table(IN).join("x", right, row -> row, (row, other) -> "found", TEXT);
          app.stream(ASKED).leftJoin(joined, (asked, row) -> "" + row).to(OUT);
        });
    send(RIGHT, 1, "x".repeat(10_000));
    send(ASKED, 30, "?");

    callsLeft.set(Integer.MAX_VALUE);
    settle();
    settle();

    assertEquals(Collections.nCopies(30, "found"), List.copyOf(output.values()));
  }

  private static String unlessUsedUp(AtomicInteger callsLeft, String result) {
    if (callsLeft.decrementAndGet() < 0) {
      throw new IllegalStateException("test");
    }
    return result;
  }

  private RunningStreams start(Consumer<Streams> version) {
    Streams app = Streams.named(Shop.NAME);
    version.accept(app);
    latest =
        new SimulatedProcess("i" + instances++, world, cluster.faults(), (process, what) -> {});
    Topology topology = Description.of(app).finish();
    cluster.changelogs().add(topology);
    RunningStreams running =
        Instance.start(
            topology,
            new InstanceOptions(
                0, Optional.empty(), Position.earliest(), OptionalLong.of(100), 2, Set.of()),
            new SimulatedAccess(latest, cluster),
            latest,
            application -> new StoreOpener.Opened(new HeapStore(), Optional.empty()));
    settle();
    return running;
  }

  private void stop(RunningStreams running) {
    running.close();
    settle();
  }

  private void send(int keys, String value) {
    send(IN, keys, value);
  }

  private void send(Topic<String, String> topic, int keys, String value) {
    for (int key = 0; key < keys; key++) {
      int partition =
          Partitioning.of(RecordToSend.of(topic.record("" + key, value)).encode(0), 2)
              .orElseThrow();
      EncodedRecord record =
          RecordToSend.of(topic.record("" + key, value).partition(partition))
              .encode(SimulatedCluster.timestampMs(world.nowMicros()));
      cluster.logOf(record).append(record, null);
    }
    settle();
  }

  private void settle() {
    world.runUntil(world.nowMicros() + 20 * World.SECONDS);
  }

  private void onCommitted(StoredRecord record) {
    if (record.topic().equals(OUT.name())) {
      output.put(TEXT.decode(record.key()), TEXT.decode(record.value()));
      written++;
    }
  }

  private static void assertStops(RunningStreams running, String reason) {
    List<Throwable> failures = new ArrayList<>();
    running.closed().subscribe().with(closed -> {}, failures::add);
    assertTrue(failures.toString().contains(reason), failures::toString);
  }
}
