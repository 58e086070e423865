package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.bytes;
import static io.gofka.streams.task.OwnedTask.list;
import static io.gofka.streams.task.OwnedTask.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.CodecContext;
import io.gofka.client.Header;
import io.gofka.client.Topic;
import io.gofka.client.value.Codecs;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Uni;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stream that joins its own aggregate. */
class DelayedStreamTest {
  private static final Codec<String> TEXT = Codec.string();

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

  /** The records wait across a reopening, until an instance of 0.2.0 joins the group. */
  private static List<String> outputAfterWaiting(OwnedTask owner) {
    assertEquals(List.of(), OwnedTask.output(owner.runAndCommit()));
    assertTrue(owner.task.hasDeferredWork());
    owner.openAgain();
    owner.fetch("in");
    owner.fetch("app.moved.repartition");
    owner.task.setMayDefer(false);
    List<String> output = OwnedTask.output(owner.runAndCommit());
    assertFalse(owner.task.hasDeferredWork());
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
  void nothingWaitsBesideAnInstanceThatCannotReadTheQueue() {
    var input = app.stream(Topic.ofStrings("in"));
    OwnedTask owner = join(input, input);
    owner.task.setMayDefer(false);
    owner.fetch("in", "k=a@5");
    SealedBatch batch = owner.runAndCommit();

    assertEquals(list("k=a@5"), OwnedTask.output(batch));
    batch.offsets().values().forEach(offset -> assertEquals(List.of(), offset.waiting()));
  }

  @Test
  void timerFiresBeforeALaterRecordBesideAnInstanceThatCannotReadTheQueue() {
    var input = app.stream(Topic.ofStrings("in"));
    OwnedTask owner = join(input.process("p", Codec.int64(), new SilentKeys()), input);
    owner.task.setMayDefer(false);
    owner.fetch("in", "k=a@1", "k=b@20");

    assertEquals(list("k=silent@11"), owner.output());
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

  @Test
  void valueThatIsNotPlainDoesNotWaitAndIsLoggedWithARemedy() {
    OwnedTask owner = joinOwnCount(app.stream(Topic.ofStrings("in")).map(StringBuilder::new));
    owner.fetch("in", "k=a@5");
    owner.run();

    String warnings = owner.take(TaskEffect.Warning.class).toString();
    assertTrue(warnings.contains("java.lang.StringBuilder is not a plain value"), warnings);
    assertTrue(
        warnings.contains("add .withCodec(…) between map and leftJoin moved-count"), warnings);
    assertEquals(list("k=a@5"), owner.output());
  }

  @Test
  void valueThatIsTooLargeForTheChangelogDoesNotWait() {
    var large = app.stream(Topic.ofStrings("in")).map(item -> new byte[OwnedTask.MAX_RECORD_BYTES]);
    var counts = large.map(bytes -> "").withCodec(TEXT).repartition("moved");
    large
        .leftJoin(counts.aggregate("n", Aggregate.count()), (bytes, count) -> "seen")
        .to(Topic.ofStrings("out"));
    var owner = new OwnedTask(app);
    owner.fetch("app.moved.repartition");
    owner.fetch("in", "k=a@5");

    assertEquals(list("k=seen@5"), owner.output());
  }

  @Test
  void valueThatIsNotPlainFollowsTheRecordsThatWaitedBeforeARestart() {
    OwnedTask owner = joinOwnCount(app.stream(Topic.ofStrings("in")).map(DelayedStreamTest::mixed));
    owner.fetch("in", "k=a@7", "k=b@8");
    assertEquals(List.of(), OwnedTask.output(owner.runAndCommit()));
    owner.openAgain();
    owner.fetch("app.moved.repartition");
    owner.fetch("in", "k=c@9", "k=X@5", "k=d@10");

    assertEquals(list("k=a@7 k=b@8 k=c@9 k=X@5 k=d@10"), owner.output());
  }

  @Test
  void resultOfACallThatIsNotPlainFollowsTheRecordsThatWait() {
    var results =
        app.stream(Topic.ofStrings("in")).mapAsync(1, item -> Uni.createFrom().item(mixed(item)));
    OwnedTask owner = joinOwnCount(results);
    owner.fetch("in", "k=a@5", "k=b@6", "k=X@7", "k=c@8");
    owner.runWithCalls(Task.Mode.ALL);

    assertEquals(list("k=a@5 k=b@6 k=X@7 k=c@8"), owner.output());
  }

  @Test
  void resultOfAWallClockTimerThatIsNotPlainFollowsTheRecordsThatWait() {
    var reminding =
        new Processor<String, String, Long, Object>() {
          @Override
          public void onRecord(String value, KeyContext<String, Long, Object> key) {
            key.emit(value);
            key.setWallClockTimer("X", Duration.ofMillis(10));
          }

          @Override
          public void onTimer(String name, KeyContext<String, Long, Object> key) {
            key.emit(mixed(name));
          }
        };
    OwnedTask owner =
        joinOwnCount(app.stream(Topic.ofStrings("in")).process("p", Codec.int64(), reminding));
    owner.fetch("in", "k=a@5");
    assertEquals(List.of(), OwnedTask.output(owner.runAndCommit()));
    owner.pass(20);

    assertFalse(owner.run(100, Task.Mode.ALL));
    assertEquals(list("k=a k=X"), owner.output().stream().map(each -> each.split("@")[0]).toList());
  }

  @Test
  void fillGoesOnAfterARowWhoseResultIsNotPlain() {
    var owner = new OwnedTask(withJoinOfTables("old"));
    owner.task.setMayDefer(false);
    owner.fetch("app.moved.repartition");
    owner.fetch("left", "j=a@5", "k=X@5", "l=b@5");
    owner.fetch("right", "j=r@5", "k=r@5", "l=r@5");
    owner.runAndCommit();
    owner.existingInternalTopics.add("app.added.fillstate");
    owner.upgradeTo(withJoinOfTables("added"));

    assertFalse(owner.run(100, Task.Mode.ALL));
    assertEquals(list("j=a@5 k=X@5 l=b@5"), owner.output());
  }

  private static Streams withJoinOfTables(String name) {
    Streams version = Streams.named("app");
    var joined =
        version
            .table(Topic.ofStrings("left"))
            .join(name, version.table(Topic.ofStrings("right")), (left, right) -> left, TEXT);
    withOwnCount(joined.changes().map(change -> mixed(change.after())), "moved")
        .to(Topic.ofStrings("out"));
    return version;
  }

  @Test
  void batchCanEndBetweenOverdueRecordsThatMakeCalls() {
    withOwnCount(app.stream(Topic.ofStrings("in")).map(DelayedStreamTest::mixed), "moved")
        .mapAsync(1, Uni.createFrom()::item)
        .to(Topic.ofStrings("out"));
    var owner = new OwnedTask(app);
    owner.fetch("app.moved.repartition");
    owner.fetch("in", "k=a@1", "k=b@2", "k=c@3", "k=d@4", "k=e@5", "k=f@6", "k=X@7");
    owner.run();
    owner.runWithCalls(Task.Mode.DRAIN);
    assertEquals(list("k=a@1 k=b@2 k=c@3 k=d@4"), OwnedTask.output(owner.commit(owner.seal())));

    owner.openAgain();
    owner.fetch("app.moved.repartition");
    owner.fetch("in", "k=X@7");
    owner.runWithCalls(Task.Mode.ALL);
    assertEquals(list("k=e@5 k=f@6 k=X@7"), owner.output());
  }

  @Test
  void callWhoseResultIsNotPlainEndsBeforeASeal() {
    var results =
        app.stream(Topic.ofStrings("in")).mapAsync(1, item -> Uni.createFrom().item(mixed(item)));
    OwnedTask owner = joinOwnCount(results);
    owner.fetch("in", "k=a@5", "k=b@6");
    owner.runWithCalls(Task.Mode.ALL);
    owner.fetch("in", "k=X@7");
    owner.run();
    owner.take(TaskEffect.Call.class).forEach(owner::answer);

    assertFalse(owner.run(100, Task.Mode.DRAIN));
    assertEquals(list("k=a@5 k=b@6 k=X@7"), OwnedTask.output(owner.seal()));
  }

  @Test
  void overdueRecordsGoOnWhileTheCallsOfAnotherOverdueBranchAreFull() {
    var first = app.stream(Topic.ofStrings("in")).map(DelayedStreamTest::mixed);
    var second = app.stream(Topic.ofStrings("other")).map(DelayedStreamTest::mixed);
    withOwnCount(first, "moved")
        .merge(withOwnCount(second, "shifted").mapAsync(1, Uni.createFrom()::item))
        .to(Topic.ofStrings("out"));
    var owner = new OwnedTask(app);
    owner.fetch("app.moved.repartition");
    owner.fetch("app.shifted.repartition");
    owner.fetch("other", "j=c@1", "j=d@2", "j=e@3", "j=f@4", "j=g@5");
    owner.fetch("in", "k=a@6");
    owner.run();
    owner.fetch("other", "j=X@8");
    owner.run();
    owner.fetch("in", "k=X@7");

    assertFalse(owner.run(100, Task.Mode.ALL));
    owner.runWithCalls(Task.Mode.ALL);
    assertEquals(list("k=a@6 k=X@7 j=c@1 j=d@2 j=e@3 j=f@4 j=g@5 j=X@8"), owner.output());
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
