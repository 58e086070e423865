package io.gofka.system.streams;

import static io.gofka.support.Hang.await;
import static java.time.temporal.ChronoUnit.HOURS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.Table;
import io.gofka.streams.Window;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Windows;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.Cancellable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two instances, each with a client of its own, are asked about all keys. */
@InLongRuns
class QueriesIT {
  private static final int PARTITIONS = 4;
  private static final List<String> KEYS = IntStream.range(0, 12).mapToObj(i -> "c" + i).toList();

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("streams-queries")
              .with("transaction.state.log.num.partitions", "3"));

  private final Gofka kafka = Gofka.connect(FIXTURE.bootstrap());
  private final List<Gofka> clients = new ArrayList<>(List.of(kafka));
  private final Instant thisHour = Instant.now().truncatedTo(HOURS);

  /** By key: the last count that a reader of the output has seen. */
  private final Map<String, Long> seen = new ConcurrentHashMap<>();

  /** By partition of the output, in nanoseconds. */
  private final Map<Integer, Long> lastOutput = new ConcurrentHashMap<>();

  private final Map<Integer, Long> longestPause = new ConcurrentHashMap<>();

  private Streams app;
  private Topic<String, String> orders;
  private Topic<String, String> names;
  private Topic<String, Long> output;
  private Table<String, Long> counts;
  private Table<String, String> last;
  private WindowedTable<String, String, Long> hourly;
  private GlobalTable<String, String> global;

  @AfterEach
  void closeClients() {
    clients.forEach(Gofka::close);
  }

  @Test
  void eachInstanceAnswersAboutAllKeysAlsoWhileTasksMove() {
    describe("asked");
    send(Stream.of(names.record("c1", "first customer")));
    send(KEYS.stream().map(key -> orders.record(key, "old").timestamp(thisHour.minus(1, HOURS))));
    send(KEYS.stream().map(key -> orders.record(key, "new").timestamp(thisHour)));
    RunningStreams first = start();
    assertEquals(Optional.of("first customer"), await(first.get(global, "c1")));
    awaitOutput(2);
    assertAllIsAnswered(first);
    assertFalse(await(kafka.admin().topics()).toString().contains("asked.queries"));

    RunningStreams second = start();
    Await.until(
        "half of the tasks have moved",
        () -> {
          for (String key : KEYS) {
            assertEquals(Optional.of(2L), await(first.get(counts, key)));
            assertEquals(Optional.of(2L), await(second.get(counts, key)));
          }
          return running(second) == PARTITIONS / 2;
        });
    assertAllIsAnswered(first);
    assertAllIsAnswered(second);

    String large = "x".repeat(1_000_000);
    send(KEYS.stream().limit(3).map(key -> orders.record(key, large)));
    Await.until("they are counted", () -> seenInAll() == 2L * KEYS.size() + 3);
    for (RunningStreams instance : List.of(first, second)) {
      assertEquals(3, all(instance.scan(last).filter(row -> row.getValue().equals(large))).size());
    }

    first.close();
    assertEquals(KEYS.size(), all(second.scan(counts)).size());
    assertThrows(IllegalStateException.class, () -> await(first.get(counts, "c1")));
  }

  /** Also prints how long tasks pause when they move, and how long queries take. */
  @Test
  void answerIsNeverOlderThanOutputThatHasBeenSeen() {
    describe("busy");
    RunningStreams first = start();
    Cancellable load =
        Multi.createFrom()
            .ticks()
            .every(Duration.ofMillis(20))
            .subscribe()
            .with(tick -> KEYS.forEach(key -> kafka.sendAndForget(orders.record(key, "more"))));
    awaitOutput(200);
    longestPause.clear();

    RunningStreams second = start();
    Await.until(
        "half of the tasks have moved",
        () -> {
          KEYS.forEach(key -> timeOfGet(second, key));
          return running(second) == PARTITIONS / 2;
        });
    awaitOutput(seen.get("c0") + 50);
    System.out.println(
        "Longest pauses of the output, in ms: "
            + longestPause.values().stream().map(ns -> ns / 1_000_000).toList());

    printTimes("under load", first, second);
    load.cancel();
    printTimes("without load", first, second);
  }

  /** Of the two instances, the slower one is taken to be the one without the key. */
  private void printTimes(String when, RunningStreams first, RunningStreams second) {
    List<long[]> pairs =
        IntStream.range(0, 600)
            .mapToObj(i -> KEYS.get(i % KEYS.size()))
            .map(key -> LongStream.of(timeOfGet(first, key), timeOfGet(second, key)).sorted())
            .map(LongStream::toArray)
            .toList();
    long[] local = pairs.stream().mapToLong(pair -> pair[0]).sorted().toArray();
    long[] remote = pairs.stream().mapToLong(pair -> pair[1]).sorted().toArray();
    System.out.printf(
        "Queries %s, in ms: median %.2f here, %.2f to another instance; p99 %.2f%n",
        when, local[300] / 1e6, remote[300] / 1e6, remote[594] / 1e6);
  }

  private long timeOfGet(RunningStreams instance, String key) {
    long atLeast = seen.get(key);
    long beganNs = System.nanoTime();
    long answer = await(instance.get(counts, key)).orElseThrow();
    long tookNs = System.nanoTime() - beganNs;
    assertTrue(answer >= atLeast, () -> key + " is " + answer + ", after " + atLeast + " was seen");
    return tookNs;
  }

  @Test
  void applicationWithDotsInItsNameFiresWallClockTimersExpiresRowsAndIsReset() {
    describe("com.example.shop");
    app.onFailure(FailurePolicy.skip().retries(0)); // Records without a key only raise the time.
    Table<String, String> rows = app.table(orders, Duration.ofMinutes(1));
    app.streamWithTombstones(names)
        .process(
            "delay",
            Codec.int64(),
            new Processor<String, Optional<String>, Long, Long>() {
              @Override
              public void onRecord(Optional<String> name, KeyContext<String, Long, Long> key) {
                key.setWallClockTimer("soon", Duration.ofMillis(50));
              }

              @Override
              public void onTimer(String name, KeyContext<String, Long, Long> key) {
                key.emit(1L);
              }
            })
        .to(output);
    send(Stream.of(names.tombstone("gone")));
    send(KEYS.stream().map(key -> orders.record(key, "old").timestamp(thisHour.minus(1, HOURS))));
    send(IntStream.range(0, PARTITIONS).mapToObj(i -> orders.record("keyless").partition(i)));
    send(Stream.of(orders.record("new", "row").timestamp(thisHour.plus(1, HOURS))));
    RunningStreams instance = start();

    Await.until("the timer has fired", () -> seen.containsKey("gone") && seen.containsKey("new"));
    Await.until(
        "the old rows have expired",
        () -> all(instance.scan(rows)).equals(List.of(Map.entry("new", "row"))));

    clients.remove(1).close();
    await(await(app.on(kafka).planReset()).apply());
    Await.until(
        "the internal topics are gone",
        () ->
            await(kafka.admin().topics()).stream()
                .noneMatch(topic -> topic.name().startsWith("com.example.shop.")));
  }

  private void assertAllIsAnswered(RunningStreams instance) {
    assertEquals(Optional.empty(), await(instance.get(counts, "nobody")));
    assertEquals(Optional.of("first customer"), await(instance.get(global, "c1")));
    assertEquals(
        KEYS.stream().collect(Collectors.toMap(key -> key, key -> 2L)),
        await(instance.scan(counts).collect().asMap(Map.Entry::getKey, Map.Entry::getValue)));
    assertEquals(
        List.of("c2", "c3", "c4"),
        all(instance.scan(counts, "c2", "c5")).stream().map(Map.Entry::getKey).sorted().toList());
    for (String key : KEYS) {
      assertEquals(Optional.of("new"), await(instance.get(last, key)));
      assertEquals(
          List.of(thisHour.minus(1, HOURS), thisHour),
          all(
              instance
                  .windows(hourly, key, thisHour.minus(5, HOURS), thisHour.plus(1, HOURS))
                  .map(Window::start)));
    }
  }

  private void describe(String name) {
    orders = Topic.ofStrings(name + "-orders");
    names = Topic.ofStrings(name + "-names");
    output = Topic.of(name + "-counts", Codec.string(), Codec.int64());
    for (String topic : List.of(orders.name(), names.name(), output.name())) {
      await(kafka.admin().ensureTopic(topic, PARTITIONS));
    }
    app = Streams.named(name);
    KeyedStream<String, String> stream = app.stream(orders).grace(Duration.ZERO);
    counts = stream.aggregate("counts", Aggregate.count());
    counts.to(output);
    last = stream.aggregate("last", Aggregate.last());
    Windows hours = Windows.tumbling(Duration.ofHours(1)).keep(Duration.ofDays(1));
    hourly = stream.aggregate("hourly", hours, Aggregate.count());
    global = app.globalTable(names);
    kafka
        .read(output, Position.earliest())
        .subscribe()
        .with(record -> onOutput(record.partition(), record.key(), record.value()), closed -> {});
  }

  private void onOutput(int partition, String key, long count) {
    long nowNs = System.nanoTime();
    Long beforeNs = lastOutput.put(partition, nowNs);
    longestPause.merge(partition, beforeNs == null ? 0 : nowNs - beforeNs, Math::max);
    seen.put(key, count);
  }

  private void awaitOutput(long count) {
    Await.until(
        () -> "each key is counted " + count + " times: " + seen,
        () -> KEYS.stream().allMatch(key -> seen.getOrDefault(key, 0L) >= count));
  }

  private long seenInAll() {
    return seen.values().stream().mapToLong(count -> count).sum();
  }

  private RunningStreams start() {
    clients.add(Gofka.connect(FIXTURE.bootstrap()));
    return app.on(clients.get(clients.size() - 1)).start();
  }

  private static long running(RunningStreams instance) {
    return instance.status().tasks().stream()
        .filter(task -> task.phase() == StreamsStatus.Phase.RUNNING)
        .count();
  }

  private void send(Stream<NewRecord> records) {
    await(kafka.sendAll(Multi.createFrom().items(records)).collect().last());
  }

  private static <T> List<T> all(Multi<T> items) {
    return await(items.collect().asList());
  }
}
