package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.bytes;
import static io.gofka.streams.task.OwnedTask.list;
import static io.gofka.streams.task.OwnedTask.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.CodecContext;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.value.Codecs;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.TestDriver;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Uni;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A stream that joins its own aggregate. */
class DelayedStreamTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");

  private record Order(int id, String item) {
    @Override
    public String toString() {
      return id + item;
    }
  }

  /** Writes the topic before the text, as a registry's codec writes an id, and needs a header. */
  private static final class ContextCodec implements Codec<String> {
    @Override
    public byte[] encode(String value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String decode(byte[] bytes) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] encodeFor(CodecContext context, String value) {
      return bytes(context.topic() + value);
    }

    @Override
    public String decodeFrom(CodecContext context, byte[] bytes) {
      assertEquals(1, context.headers().size());
      assertTrue(text(bytes).startsWith(context.topic()));
      return text(bytes).substring(context.topic().length());
    }
  }

  /** Reports a key that has had no record for 10 ms. */
  private static final class SilentKeys implements Processor<String, String, Long, String> {
    @Override
    public void onRecord(String value, KeyContext<String, Long, String> key) {
      key.setTimer("silent", key.timestamp().plusMillis(10));
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.emit(name);
    }
  }

  private OwnedTask join(KeyedStream<String, String> branch, KeyedStream<String, String> counted) {
    var counts = counted.repartition("moved").aggregate("n", Aggregate.count());
    branch.leftJoin(counts, (value, count) -> value).to(Topic.ofStrings("out"));
    var owner = new OwnedTask(app);
    owner.fetch("app.moved.repartition");
    return owner;
  }

  /** The records wait across a reopening, until the sender has caught up. */
  private static List<String> outputAfterWaiting(OwnedTask owner) {
    assertEquals(List.of(), OwnedTask.output(owner.runAndCommit()));
    assertTrue(owner.hasWaitingRecords());
    owner.openAgain();
    owner.fetch("in");
    owner.fetch("app.moved.repartition");
    owner.learnThatSendersHaveCaughtUp();
    List<String> output = OwnedTask.output(owner.runAndCommit());
    assertFalse(owner.hasWaitingRecords());
    return output;
  }

  private static void fetchWithHeader(OwnedTask owner, String value) {
    var record =
        new StoredRecord(
            "in",
            0,
            0,
            5,
            bytes("k"),
            value == null ? null : bytes(value),
            List.of(new Header("type", bytes("text"))));
    owner.skipOffsets("in", 1);
    owner.task.onFetched(
        new Fetched(new TopicPartition("in", 0), List.of(record), 1, 1, 1, owner.now()));
  }

  @Test
  void inputIsDecodedWithItsTopicAndHeadersAfterWaiting() {
    var input = app.stream(Topic.of("in", TEXT, new ContextCodec()));
    OwnedTask owner = join(input, input.withCodec(TEXT));
    fetchWithHeader(owner, "inA");

    assertEquals(list("k=A@5"), outputAfterWaiting(owner));
  }

  @Test
  void tombstonesWaitLikeOtherInput() {
    Codec<String> readOnly =
        Codecs.of(
            bytes -> text(bytes).equals("deleted") ? null : text(bytes),
            value -> {
              throw new UnsupportedOperationException();
            });
    var input = app.streamWithTombstones(Topic.of("in", TEXT, readOnly));
    OwnedTask owner =
        join(input.map(value -> value.orElse("none")), input.map(value -> "").withCodec(TEXT));
    fetchWithHeader(owner, null);
    owner.fetch("in", "k=a@6", "k=deleted@7");

    assertEquals(list("k=none@5 k=a@6 k=none@7"), outputAfterWaiting(owner));
  }

  @Test
  void computedValueIsDecodedWithItsHeadersAfterWaiting() {
    var mapped =
        app.stream(Topic.ofStrings("in")).map(value -> value + "B").withCodec(new ContextCodec());
    OwnedTask owner = join(mapped, mapped);
    fetchWithHeader(owner, "A");

    assertEquals(list("k=AB@5"), outputAfterWaiting(owner));
  }

  @Test
  void mergedValuesAreNotStoredWithTheCodecOfTheOtherStream() {
    Codec<String> lowerCase =
        Codecs.of(TEXT::decode, value -> bytes(value.toLowerCase(Locale.ROOT)));
    var input = app.stream(Topic.of("in", TEXT, lowerCase));
    OwnedTask owner =
        join(input.merge(input.map(value -> "B")).filter(value -> !value.equals("a")), input);
    owner.fetch("in", "k=a@5");

    assertEquals(list("k=B@5"), outputAfterWaiting(owner));
    assertEquals(List.of(), owner.take(TaskEffect.Warning.class));
  }

  @Test
  void timerThatTheResultOfACallSetsWaitsForARowInAnotherCall() {
    var input = app.stream(Topic.ofStrings("in"));
    var rows =
        input
            .filter("row"::equals)
            .repartition("moved")
            .mapAsync(4, Uni.createFrom()::item)
            .withCodec(TEXT)
            .aggregate("rows", Aggregate.last());
    input
        .filter("event"::equals)
        .withCodec(TEXT)
        .mapAsync(4, Uni.createFrom()::item)
        .process("p", Codec.int64(), new SilentKeys())
        .leftJoin(rows, (value, row) -> value + ":" + row)
        .to(Topic.ofStrings("out"));
    var owner = new OwnedTask(app);
    var moved = new TopicPartition("app.moved.repartition", 0);
    owner.fetch(moved.topic());
    owner.fetch("in", "k=event@1", "k=row@5", "j=event@20");
    SealedBatch sent = owner.runAndCommit();
    owner.fetchFrom(sent, moved.topic());
    owner.run();
    var layout = new Layout(Description.of(app).finish(), Map.of("in", 1));
    Map<TopicPartition, Long> ends =
        Map.of(new TopicPartition("in", 0), 3L, moved, owner.position(moved.topic()));
    owner.task.onBacklog(new Backlog(layout.topology()).onCheck(layout, sent.offsets(), ends, 0));
    owner.run();
    List<TaskEffect.Call> ofRows = new ArrayList<>();
    for (var calls = owner.take(TaskEffect.Call.class);
        !calls.isEmpty();
        calls = owner.take(TaskEffect.Call.class)) {
      for (TaskEffect.Call call : calls) {
        if (call.uni().await().indefinitely().equals("row")) {
          ofRows.add(call);
        } else {
          owner.answer(call);
        }
      }
      owner.run();
    }
    assertEquals(1, ofRows.size());
    owner.answer(ofRows.get(0));
    owner.runWithCalls(Task.Mode.ALL);

    assertEquals(list("k=silent:row@11"), owner.output());
  }

  @Test
  void javaRecordWaitsWithoutACodecAndIsComputedOnce() {
    var ids = new AtomicInteger();
    var orders =
        app.stream(Topic.ofStrings("in")).map(item -> new Order(ids.incrementAndGet(), item));
    OwnedTask owner = joinOwnCount(orders);
    owner.fetch("in", "k=a@5", "k=b@6");

    assertEquals(list("k=1a@5 k=2b@6"), outputAfterWaiting(owner));
    assertEquals(List.of(), owner.take(TaskEffect.Warning.class));
  }

  /** Tells a task that is its own only sender what it has written to its repartition topic. */
  private static List<String> outputAfterRounds(OwnedTask owner, int rounds) {
    List<String> output = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      owner.run();
      SealedBatch batch = owner.commit(owner.seal());
      output.addAll(OwnedTask.output(batch));
      owner.fetchFrom(batch, "app.moved.repartition");
    }
    return output;
  }

  private static void assertStops(Executable action, String cause) {
    String message = assertThrows(StoreException.class, action).getMessage();
    assertTrue(message.contains(cause), message);
    assertTrue(message.contains("Add .withCodec(…) between map"), message);
  }

  private static KeyedStream<String, String> withCounts(KeyedStream<String, ?> computed, int hops) {
    var moved = computed.map(value -> "").withCodec(TEXT).repartition("moved");
    var counts = (hops == 1 ? moved : moved.repartition("again")).aggregate("n", Aggregate.count());
    return computed.leftJoin(counts, (value, count) -> value + ":" + count);
  }

  private static Streams counting(
      Function<KeyedStream<String, String>, KeyedStream<String, ?>> compute, int hops) {
    Streams version = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
    withCounts(compute.apply(version.stream(IN)), hops).to(OUT);
    return version;
  }

  private static OwnedTask started(Streams version) {
    var owner = new OwnedTask(version);
    owner.fetch("app.moved.repartition");
    return owner;
  }

  @Test
  void inputWaitsInPlaceOfAValueThatIsNotPlainAndIsLoggedWithARemedy() {
    OwnedTask owner = started(counting(in -> in.map(DelayedStreamTest::mixed), 1));
    owner.fetch("in", "k=a@5", "k=b@6", "k=X@7", "k=X@8");

    assertEquals(list("k=a:null@5 k=b:1@6 k=X:2@7 k=X:3@8"), outputAfterRounds(owner, 3));
    String warnings = owner.take(TaskEffect.Warning.class).toString();
    assertTrue(warnings.contains("AtomicReference is not a plain value"), warnings);
    assertTrue(warnings.contains("Add .withCodec(…) between map and leftJoin n"), warnings);
  }

  @Test
  void inputWaitsInPlaceOfAValueThatIsTooLargeForTheChangelog() {
    String large = "x".repeat(OwnedTask.MAX_RECORD_BYTES / 2);
    OwnedTask owner = started(counting(in -> in.map(item -> large), 1));
    owner.fetch("in", "k=a@5", "k=b@6");

    assertEquals(
        List.of("k=" + large + ":null@5", "k=" + large + ":1@6"), outputAfterRounds(owner, 3));
  }

  @Test
  void resultsOfOneRecordStayInOrderIfOnlySomeArePlain() {
    OwnedTask owner =
        started(counting(in -> in.flatMap(item -> List.of("a", mixed(item), "b")), 1));
    owner.fetch("in", "k=X@5");

    assertEquals(list("k=a:null@5 k=X:null@5 k=b:null@5"), outputAfterRounds(owner, 2));
  }

  @Test
  void heldRecordOutlastsAnOutage() {
    OwnedTask owner = started(counting(in -> in.map(DelayedStreamTest::mixed), 1));
    owner.fetch("in", "k=a@5", "k=X@6");
    owner.run();
    owner.pass(10 * HeldRecord.MAX_STANDSTILL_MS);

    assertEquals(list("k=a:null@5 k=X:1@6"), outputAfterRounds(owner, 3));
  }

  private static final class Bean {
    String item;

    static Bean of(String item) {
      var bean = new Bean();
      bean.item = item;
      return bean;
    }

    @Override
    public String toString() {
      return item;
    }
  }

  @Test
  void beanFromACallIsStored() {
    OwnedTask owner =
        started(counting(in -> in.mapAsync(1, item -> Uni.createFrom().item(Bean.of(item))), 1));
    owner.fetch("in", "k=a@5");
    owner.runWithCalls(Task.Mode.ALL);

    assertEquals(list("k=a:null@5"), outputAfterRounds(owner, 2));
  }

  @Test
  void recordHeldBehindALaterRecordStopsTheTaskAndACodecContinuesTheQueue() {
    OwnedTask owner = started(counting(in -> in.map(DelayedStreamTest::mixed), 1));
    owner.fetch("in", "k=a@7", "k=X@6");
    SealedBatch first = owner.runAndCommit();
    owner.pass(HeldRecord.MAX_STANDSTILL_MS - 1);
    assertEquals(List.of(), owner.output());
    owner.pass(1);
    assertStops(owner::run, "offset 1 of in-0");

    Codec<Object> asText = Codecs.of(TEXT::decode, value -> bytes(value.toString()));
    Streams fixed = counting(in -> in.map(DelayedStreamTest::mixed).withCodec(asText), 1);
    owner.upgradeTo(fixed);
    owner.fetch("app.moved.repartition");
    owner.fetch("in", "k=X@6");
    SealedBatch second = owner.runAndCommit();
    assertEquals(List.of(), OwnedTask.output(second));
    owner.upgradeTo(fixed);
    owner.fetch("in");
    owner.fetchFrom(first, "app.moved.repartition");
    owner.fetchFrom(second, "app.moved.repartition");

    assertEquals(list("k=a:null@7 k=X:null@6"), owner.output());
  }

  @Test
  void resultOfACallThatIsNotPlainStopsTheTaskIfItsInputCannotWait() {
    OwnedTask owner = started(withTwoInputsToHold());
    owner.fetch("other");
    owner.fetch("in", "k=X@5");

    assertStops(() -> owner.runWithCalls(Task.Mode.ALL), "AtomicReference");
  }

  private static Streams withTwoInputsToHold() {
    Streams version = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
    var in = calling(version.stream(IN));
    var other = version.stream(Topic.ofStrings("other")).map(DelayedStreamTest::mixed);
    var moved = in.merge(other).map(value -> "").withCodec(TEXT).repartition("moved");
    var counts = moved.aggregate("n", Aggregate.count());
    List.of(in, other)
        .forEach(each -> each.leftJoin(counts, (value, count) -> value + ":" + count).to(OUT));
    return version;
  }

  private static KeyedStream<String, Object> calling(KeyedStream<String, String> input) {
    return input.mapAsync(1, item -> Uni.createFrom().item(mixed(item)));
  }

  @Test
  void testDriverStopsWhereAnInstanceWould() {
    var driver = TestDriver.start(withTwoInputsToHold(), Instant.EPOCH);
    driver.send(IN.record("k", "a"));

    assertStops(() -> driver.send(IN.record("k", "X")), "AtomicReference");
    assertEquals(List.of("a:null"), driver.take(OUT).stream().map(StreamRecord::value).toList());
  }

  @Test
  void testDriverGoesOnWhereAnInstanceWouldHoldTheInput() {
    for (Streams version :
        List.of(
            counting(DelayedStreamTest::calling, 2),
            counting(in -> in.map(DelayedStreamTest::mixed), 1))) {
      var driver = TestDriver.start(version, Instant.EPOCH);
      driver.send(IN.record("k", "X"));
      driver.send(IN.record("k", "X"));

      assertEquals(list("X:null X:1"), driver.take(OUT).stream().map(StreamRecord::value).toList());
    }
  }

  /** As with {@code java Program.java}, the thread's class loader doesn't know the program. */
  @Test
  void javaRecordOfAProgramWithItsOwnClassLoaderWaitsAcrossARestart(@TempDir Path folder)
      throws Exception {
    Path source = folder.resolve("Program.java");
    Files.writeString(
        source,
        """
        import io.gofka.client.Topic;
        import io.gofka.streams.*;

        public class Program {
          record Order(String item) {
            public String toString() { return item; }
          }

          public static Streams app = Streams.named("app");
          public static KeyedStream<String, ?> orders =
              app.stream(Topic.ofStrings("in")).map(Order::new);
        }
        """);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-proc:none", source.toString()));
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      Class<?> program = loader.loadClass("Program");
      @SuppressWarnings("unchecked") // The source above declares the type.
      var orders = (KeyedStream<String, ?>) program.getField("orders").get(null);
      withOwnCount(orders, "moved").to(Topic.ofStrings("out"));
      var owner = new OwnedTask((Streams) program.getField("app").get(null));
      owner.fetch("app.moved.repartition");
      owner.fetch("in", "k=a@5");

      assertEquals(list("k=a@5"), outputAfterWaiting(owner));
    }
  }

  private static KeyedStream<String, String> withOwnCount(
      KeyedStream<String, ?> computed, String repartition) {
    var moved = computed.map(value -> "").withCodec(TEXT).repartition(repartition);
    var counts = moved.aggregate(repartition + "-count", Aggregate.count());
    return computed.leftJoin(counts, (value, count) -> value.toString());
  }

  private static Object mixed(String item) {
    return item.equals("X") ? new AtomicReference<>(item) : item;
  }

  private OwnedTask joinOwnCount(KeyedStream<String, ?> computed) {
    withOwnCount(computed, "moved").to(Topic.ofStrings("out"));
    var owner = new OwnedTask(app);
    owner.fetch("app.moved.repartition");
    return owner;
  }
}
