package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;
import static io.gofka.streams.Aggregate.count;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.ConsumerStatus;
import io.gofka.client.FailurePolicy;
import io.gofka.client.NewRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.instance.Instance;
import io.gofka.streams.instance.InstanceOptions;
import io.gofka.streams.instance.StoreOpener;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.Store;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Topology;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What an instance does in one situation each, on a cluster without faults. */
@ExtendWith(QuietLogs.class)
class InstanceRulesTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final Topic<String, String> NAMES = Topic.ofStrings("names");
  private static final TopicPartition COUNTS = new TopicPartition(Shop.NAME + ".n.changelog", 0);

  private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

  private final World world = new World(0, false, 10_000_000);
  private final List<String> output = new ArrayList<>();
  private final SimulatedCluster cluster =
      new SimulatedCluster(world, new Faults(world), this::onCommitted);
  private final Streams app = Streams.named(Shop.NAME);
  private final WatchedStore store = new WatchedStore();
  private Position startAt = Position.earliest();
  private SimulatedProcess.Effects effects = (process, what) -> {};

  /** Outlives its instances, as a folder does. */
  private static final class WatchedStore implements Store {
    private final Store heap = new HeapStore();
    StoreException full;
    boolean isClosed;

    @Override
    public StoredState state(TopicPartition changelog) {
      return heap.state(changelog);
    }

    @Override
    public void write(List<StateWrite> writes) {
      if (full != null) {
        throw full;
      }
      heap.write(writes);
    }

    @Override
    public Map<TopicPartition, Checkpoint> checkpoints() {
      return heap.checkpoints();
    }

    @Override
    public void drop(TopicPartition changelog) {
      heap.drop(changelog);
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  @BeforeEach
  void createTopics() {
    Stream.of(IN, OUT, NAMES).forEach(topic -> cluster.create(topic.name(), 1, Map.of()));
  }

  @Test
  void stateWithoutOffsetsStopsTheInstance() {
    countByKey(app);
    cluster.create(COUNTS.topic(), 1, COMPACTED);
    send(Topic.of(COUNTS.topic(), Codec.string(), Codec.int64()).record("a", 7L).partition(0));
    send(0, "a");

    assertStops(start(app), "its offsets have expired");
    assertEquals(List.of(), output);
  }

  @Test
  void changelogWhoseRecordsExpireStopsTheInstance() {
    countByKey(app);
    cluster.create(COUNTS.topic(), 1, Map.of());
    send(0, "a");

    assertStops(start(app), "cleanup.policy=compact");
    assertEquals(List.of(), output);
  }

  @Test
  void restoreEndsAlthoughItsChangelogHasLostItsEnd() {
    countByKey(app);
    cluster.create(COUNTS.topic(), 1, COMPACTED);
    NewRecord uncommitted = Topic.ofStrings(COUNTS.topic()).record("a", "").partition(0);
    new Transaction(cluster).append(cluster.log(COUNTS), RecordToSend.of(uncommitted).encode(0));
    start(app);
    send(0, "a");
    assertEquals(List.of(), output, "it waits for the transaction");

    cluster.log(COUNTS).beginAnew();
    pass(30);
    assertEquals(List.of("1"), output);
  }

  @Test
  void fullStoreStopsTheInstanceAndLosesNothing() {
    countByKey(app);
    RunningStreams running = start(app);
    store.full = new StoreException("the folder is full", null);
    send(0, "a");
    assertSame(store.full, failureOf(running));
    assertTrue(store.isClosed);

    store.full = null;
    start(app);
    send(0, "a");
    assertEquals(List.of("1", "2"), output);
  }

  @Test
  void policyToStopCommitsWhatCameBeforeTheFailure() {
    app.onFailure(FailurePolicy.stop().retries(0));
    app.stream(IN).map(value -> String.valueOf(Integer.parseInt(value))).to(OUT);
    send(0, "1", "two", "3");

    assertStops(start(app), "two");
    assertEquals(List.of("1"), output);
  }

  @Test
  void closingCommitsWhatHasBeenProcessed() {
    List<String> seen = new ArrayList<>();
    app.stream(IN).peek((key, value) -> seen.add(value)).to(OUT);
    RunningStreams running = start(app);
    append(IN.record("a").partition(0));
    while (seen.isEmpty()) {
      world.runUntil(world.nowMicros() + MILLIS / 10);
    }
    running.close();
    pass(1);

    assertEquals(List.of("a"), output);
    assertTrue(running.closed().subscribeAsCompletionStage().isDone());
  }

  @Test
  void streamStartsWhereItIsToldAndAnAddedPartitionAtItsBeginning() {
    app.stream(IN).to(OUT);
    startAt = Position.latest();
    send(0, "before");
    start(app);
    send(0, "after");
    cluster.addPartition(IN.name());
    send(1, "added");
    pass(35);

    assertEquals(List.of("after", "added"), output);
  }

  @Test
  void outputGoesToPartitionsThatAreAdded() {
    app.stream(IN).to(OUT);
    start(app);
    SimulatedLog added = cluster.addPartition(OUT.name());
    pass(35);
    send(0, "a", "b", "c", "d", "e", "f");

    assertTrue(added.ends().highWatermark() > 0);
  }

  @Test
  void addedPartitionStopsAnInstanceWhoseStateFollowsTheInput() {
    countByKey(app);
    RunningStreams running = start(app);
    cluster.addPartition(IN.name());
    pass(35);

    assertStops(running, "the keys have moved");
  }

  @Test
  void sendWaitsForItsTopic() {
    app.stream(IN).send((key, value) -> Topic.ofStrings(value).record(value));
    RunningStreams running = start(app);
    send(0, "later", OUT.name());
    assertEquals(StreamsStatus.Phase.STUCK, running.status().tasks().get(0).phase());
    assertEquals(List.of(), output);

    cluster.create("later", 1, Map.of());
    pass(2);
    assertEquals(List.of(OUT.name()), output);
  }

  @Test
  void globalTableIsLoadedBeforeTheFirstRecordAndFollowsAddedPartitions() {
    app.stream(IN).leftJoin(app.globalTable(NAMES), id -> id, (id, name) -> "is " + name).to(OUT);
    IntStream.range(0, 20_000).forEach(i -> append(NAMES.record("id", "n" + i).partition(0)));
    send(0, "id");
    start(app);
    cluster.addPartition(NAMES.name());
    send(NAMES.record("other", "new").partition(1));
    pass(35);
    send(0, "other");

    assertEquals(List.of("is n19999", "is new"), output);
  }

  @Test
  void localStateOfATopicThatWasMadeAgainIsNotKept() {
    app.stream(IN).leftJoin(app.globalTable(NAMES), id -> id, (id, name) -> "is " + name).to(OUT);
    append(NAMES.record("id", "old").partition(0));
    start(app).close();
    pass(1);
    cluster.delete(NAMES.name());
    cluster.create(NAMES.name(), 1, Map.of());
    append(NAMES.record("id", "new").partition(0));
    append(NAMES.record("other", "new").partition(0));

    start(app);
    send(0, "id");

    assertEquals(List.of("is new"), output);
  }

  @Test
  void callsOfAllTasksShareTheirLimitAndEndWithTheInstance() {
    AtomicInteger open = new AtomicInteger();
    app.stream(IN)
        .<String>mapAsync(
            3,
            value -> {
              open.incrementAndGet();
              return Uni.createFrom()
                  .<String>nothing()
                  .onCancellation()
                  .invoke(open::decrementAndGet);
            })
        .to(OUT);
    cluster.addPartition(IN.name());
    send(0, "a", "b");
    send(1, "c", "d");
    RunningStreams running = start(app);
    assertEquals(3, open.get());

    running.close();
    pass(6);
    assertEquals(0, open.get());
    assertTrue(running.closed().subscribeAsCompletionStage().isDone());
  }

  @Test
  void longPauseOfACallDoesNotHoldUpClosing() {
    app.onFailure(FailurePolicy.retryForever().backoff(Duration.ofDays(1)));
    app.stream(IN)
        .<String>mapAsync(1, value -> Uni.createFrom().failure(new IllegalStateException("test")))
        .to(OUT);
    send(0, "a");
    RunningStreams running = start(app);
    assertEquals(StreamsStatus.Phase.STUCK, running.status().tasks().get(0).phase());

    running.close();
    pass(1);
    assertEquals(ConsumerStatus.State.CLOSED, running.status().state());
  }

  @Test
  void committedPartOfARepartitionTopicIsDeleted() {
    app.stream(IN).keyBy("moved", value -> value, Codec.string()).to(OUT);
    start(app);
    send(0, "a", "b");
    pass(35);

    LogEnds log = cluster.log(new TopicPartition(Shop.NAME + ".moved.repartition", 0)).ends();
    assertTrue(log.logStartOffset() >= 2, log::toString);
  }

  @Test
  void checkpointOfAnIdleTaskStaysNew() {
    countByKey(app);
    start(app);
    send(0, "a");
    long beforeMs = store.checkpoints().get(COUNTS).timestampMs();
    pass(610);

    assertTrue(store.checkpoints().get(COUNTS).timestampMs() >= beforeMs + 600_000);
  }

  @Test
  void stateThatNoTaskUsesIsDeletedAfterTenMinutes() {
    countByKey(app);
    TopicPartition gone = new TopicPartition(Shop.NAME + ".gone.changelog", 0);
    store.write(List.of(new StateWrite(gone, List.of(), new Checkpoint(Uuids.ZERO, 5, 0))));
    start(app);
    pass(590);
    assertEquals(Set.of(COUNTS, gone), store.checkpoints().keySet());

    pass(70);
    assertEquals(Set.of(COUNTS), store.checkpoints().keySet());
  }

  @Test
  void crashBetweenTheCreationOfTwoTopicsDoesNotMakeAJoinLookNew() {
    app.table(IN).join("both", app.table(NAMES), String::concat, Codec.string()).to(OUT);
    effects =
        (process, what) -> {
          if (what.startsWith("creates") && what.endsWith(".changelog")) {
            process.kill();
          }
        };
    start(app);
    effects = (process, what) -> {};
    start(app);
    send(0, "a");
    send(NAMES.record("a", "b").partition(0));

    assertEquals(List.of("ab"), output);
  }

  @Test
  void instanceThatWaitsForATopicIsNotReadyAndCanBeClosed() {
    app.stream(Topic.ofStrings("missing")).to(OUT);
    RunningStreams running = start(app);
    CompletableFuture<Void> ready = running.ready().subscribeAsCompletionStage();
    assertFalse(ready.isDone());

    running.close();
    pass(1);
    assertTrue(ready.isCompletedExceptionally());
    assertTrue(running.closed().subscribeAsCompletionStage().isDone());
  }

  @Test
  void statusNamesAMissingOutputUntilItExists() {
    app.stream(IN).to(Topic.ofStrings("missing"));
    RunningStreams running = start(app);
    assertTrue(running.status().problem().orElseThrow().endsWith("gofka topics create missing"));

    cluster.create("missing", 1, Map.of());
    pass(5);
    assertEquals(Optional.empty(), running.status().problem());
  }

  @Test
  void pausedInstanceAnswersQueriesAndProcessesNothingUntilItResumes() {
    var counts = app.stream(IN).aggregate("n", count());
    counts.changes().map(n -> n.after().toString()).to(OUT);
    RunningStreams running = start(app);
    send(0, "a");

    running.pause();
    send(0, "a");
    var answer = running.get(counts, "a").subscribeAsCompletionStage();
    pass(60);
    assertEquals(ConsumerStatus.State.PAUSED, running.status().state());
    assertEquals(
        Optional.of("its instance is paused until resume() is called"),
        running.status().tasks().get(0).waiting());
    assertEquals(Optional.of(1L), answer.getNow(Optional.empty()));
    assertEquals(List.of("1"), output);

    running.resume();
    pass(2);
    assertEquals(ConsumerStatus.State.RUNNING, running.status().state());
    assertEquals(List.of("1", "2"), output);
  }

  private static void countByKey(Streams streams) {
    streams.stream(IN).aggregate("n", count()).changes().map(n -> n.after().toString()).to(OUT);
  }

  private RunningStreams start(Streams streams) {
    var process = new SimulatedProcess("instance", world, cluster.faults(), effects);
    Topology topology = Description.of(streams).finish();
    cluster.changelogs().add(topology);
    RunningStreams running =
        Instance.start(
            topology,
            new InstanceOptions(0, Optional.empty(), startAt, OptionalLong.of(100), 2, Set.of()),
            new SimulatedAccess(process, cluster),
            process,
            application -> new StoreOpener.Opened(store, Optional.empty()));
    pass(5);
    return running;
  }

  /** Each is its own key. */
  private void send(int partition, String... values) {
    Stream.of(values).forEach(value -> append(IN.record(value, value).partition(partition)));
    pass(2);
  }

  private void send(NewRecord record) {
    append(record);
    pass(2);
  }

  private void append(NewRecord record) {
    EncodedRecord encoded =
        RecordToSend.of(record).encode(SimulatedCluster.timestampMs(world.nowMicros()));
    cluster.logOf(encoded).append(encoded, null);
  }

  private void pass(long seconds) {
    world.runUntil(world.nowMicros() + seconds * SECONDS);
  }

  private void onCommitted(StoredRecord record) {
    if (record.topic().equals(OUT.name())) {
      output.add(Codec.string().decode(record.value()));
    }
  }

  private static Throwable failureOf(RunningStreams running) {
    List<Throwable> failures = new ArrayList<>();
    running.closed().subscribe().with(closed -> {}, failures::add);
    assertEquals(1, failures.size(), "it has stopped by itself");
    return failures.get(0);
  }

  private static void assertStops(RunningStreams running, String reason) {
    String message = failureOf(running).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
