package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.list;
import static io.gofka.streams.task.OwnedTask.offset;
import static io.gofka.streams.task.OwnedTask.output;
import static io.gofka.streams.task.OwnedTask.recordsTo;
import static io.gofka.streams.task.OwnedTask.text;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.Window;
import io.gofka.streams.Windows;
import io.gofka.streams.task.TaskEffect.Call;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code mapAsync}: its order, its bounds, and how a batch ends while calls are open. */
class CallQueueTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");
  private final List<String> called = new ArrayList<>();

  private Uni<String> call(String value) {
    called.add(value);
    return switch (value) {
      case "bad" -> Uni.createFrom().failure(new IOException("no"));
      case "none" -> Uni.createFrom().nullItem();
      case "no-uni" -> null;
      default -> Uni.createFrom().item(value);
    };
  }

  private OwnedTask calling(int concurrency, String... records) {
    app.stream(IN).mapAsync(concurrency, this::call).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", records);
    task.run();
    return task;
  }

  private static List<Call> calls(OwnedTask task) {
    return task.take(Call.class);
  }

  @Test
  void resultsGoOnInTheOrderOfTheirRecordsAndNoBatchEndsBefore() {
    var task = calling(4, "a=1@1", "b=2@2", "null=3@3", "null=4@4");
    List<Call> calls = calls(task);
    List.of(3, 2, 1).forEach(number -> task.answer(calls.get(number)));
    task.run();
    assertFalse(task.task.canSeal());

    task.answer(calls.get(0));

    assertEquals(list("a=1@1 b=2@2 null=3@3 null=4@4"), task.output());
  }

  @Test
  void callsOfOneKeyRunOneAfterTheOther() {
    var task = calling(4, "a=1@1", "a=2@2", "b=3@3", "a=4@4");

    for (String round : List.of("1 3", "2", "4")) {
      called.clear();
      calls(task).forEach(task::answer);
      assertEquals(list(round), called);
    }
    assertEquals(list("a=1@1 a=2@2 b=3@3 a=4@4"), task.output());
  }

  @Test
  void resultOfACallSeesTheRowsOfEarlierResultsThatWaitInAnotherCall() {
    assertEquals(
        list("a=1+null@1 a=2+1@2 a=3+2@3"),
        joinedWithOwnCount(app.stream(IN).mapAsync(4, this::call)));
  }

  @Test
  void sortedRecordSeesTheRowsOfEarlierRecordsThatWaitInACall() {
    assertEquals(
        list("a=1+null@1 a=2+1@2 a=3+2@3"),
        joinedWithOwnCount(app.stream(IN).grace(Duration.ofSeconds(1)).sorted("sorted")));
  }

  @Test
  void resultOfACallStaysBehindATimerThatWaitsForAnotherCall() {
    var silence =
        new Processor<String, String, Long, String>() {
          @Override
          public void onRecord(String value, KeyContext<String, Long, String> key) {
            key.setTimer("silent", key.timestamp().plusMillis(10));
          }

          @Override
          public void onTimer(String name, KeyContext<String, Long, String> key) {
            key.emit(name);
          }
        };
    var silent = app.stream(IN).mapAsync(4, this::call).process("p", Codec.int64(), silence);
    silent
        .mapAsync(4, this::call)
        .join(silent.aggregate("n", Aggregate.count()), (value, count) -> value)
        .to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1", "b=2@2", "b=3@20");
    task.run();
    for (List<Call> open = calls(task); !open.isEmpty(); open = calls(task)) {
      open.forEach(task::answer);
    }
    task.runWithCalls(Task.Mode.ALL);

    assertEquals(list("a=silent@11 b=silent@12"), task.output());
  }

  @Test
  void changeOfARowStaysBehindADeletionThatWaitsForACall() {
    var rows = app.table(Topic.ofStrings("rows"), ofMillis(10));
    app.stream(IN).mapAsync(4, this::call).join(rows, (value, row) -> row);
    rows.changes().map(change -> String.valueOf(change.after())).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("rows", "a=1@1", "b=2@20");
    task.fetch("in", "a=x@5");
    task.runWithCalls(Task.Mode.ALL);

    assertEquals(list("a=1@1 a=null@11 b=2@20"), task.output());
  }

  /** Answers all open calls before each turn, so that results are ready at the same time. */
  private List<String> joinedWithOwnCount(KeyedStream<String, String> stream) {
    var counts = stream.mapAsync(4, this::call).aggregate("n", Aggregate.count());
    stream.leftJoin(counts, (value, count) -> value + "+" + count).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=1@1", "a=2@2", "a=3@3", "b=4@900000");
    task.run();
    for (List<Call> open = calls(task); !open.isEmpty(); open = calls(task)) {
      open.forEach(task::answer);
    }
    task.runWithCalls(Task.Mode.ALL);
    return task.output().stream().filter(record -> record.startsWith("a=")).toList();
  }

  @Test
  void callWithoutAResultDropsItsRecord() {
    var task = calling(4, "a=none@1", "a=no-uni@2", "a=3@3");

    task.runWithCalls(Task.Mode.ALL);

    assertEquals(list("a=3@3"), task.output());
  }

  private static String[] records(int count) {
    return IntStream.range(0, count).mapToObj(i -> i + "=v@" + i).toArray(String[]::new);
  }

  @Test
  void queueTakesFourRecordsForEachCallThatMayRun() {
    var task = calling(2, records(20));
    List<Call> calls = calls(task);
    assertEquals(8, calls.size());

    calls.subList(1, 8).forEach(task::answer);
    task.run();

    assertEquals(8, task.status().processed());
  }

  @Test
  void drainingTakesNoInputAndTheBatchHasTheOffsetOfWhatIsDone() {
    var task = calling(1, records(20));

    task.runWithCalls(Task.Mode.DRAIN);

    SealedBatch batch = task.seal();
    assertEquals(4, output(batch).size());
    assertEquals(4, offset("in", batch));
  }

  @Test
  void limitCountsTheCallsOfAllTasks() {
    var one = calling(2, records(2));
    var other = new OwnedTask(app);
    other.fetch("in", records(2));
    other.run();
    List<Call> calls = Stream.concat(calls(one).stream(), calls(other).stream()).toList();
    var limits = new CallLimits();

    assertEquals(List.of(true, true, false, false), calls.stream().map(limits::admits).toList());
    limits.removeWaiting(calls.get(2)::equals);
    assertEquals(Optional.of(calls.get(3)), limits.onEnded(calls.get(0)));
    assertEquals(Optional.empty(), limits.onEnded(calls.get(1)));
    assertEquals(List.of(true, false), calls.subList(0, 2).stream().map(limits::admits).toList());
  }

  @Test
  void failedCallIsMadeAgainAfterAPauseAndThenIsADeadLetter() {
    app.onFailure(FailurePolicy.deadLetter("dead").retries(1));
    var task = calling(4, "a=bad@1", "a=2@2", "b=3@3");
    task.runWithCalls(Task.Mode.ALL);
    assertEquals(list("bad 3"), called);
    assertEquals(200, task.task.wakeAtMs());
    assertEquals(
        Optional.of("mapAsync 4 fails at offset 0 of in-0: java.io.IOException: no"),
        task.status().problem());

    task.pass(200);
    task.runWithCalls(Task.Mode.DRAIN);

    SealedBatch batch = task.seal();
    assertEquals(list("bad 3 bad 2"), called);
    assertEquals(list("a=2@2 b=3@3"), output(batch));
    assertEquals(
        list("bad"), recordsTo("dead", batch).map(letter -> text(letter.value())).toList());
  }

  @Test
  void callThatFailsWithStopKeepsItsRecordUncommitted() {
    app.onFailure(FailurePolicy.stop().retries(0));
    var task = calling(4, "a=bad@1", "a=2@2");

    task.runWithCalls(Task.Mode.ALL);

    assertEquals(1, task.take(TaskEffect.Stopped.class).size());
    assertEquals(list("bad"), called);
    assertFalse(task.task.canSeal());
  }

  @Test
  void failureBehindTheCallDoesNotMakeItAgain() {
    app.onFailure(FailurePolicy.skip().retries(1));
    app.stream(IN).mapAsync(1, this::call).map(value -> "" + Integer.parseInt(value)).to(OUT);
    var task = new OwnedTask(app);
    task.fetch("in", "a=x@1", "a=2@2");
    task.runWithCalls(Task.Mode.ALL);
    task.pass(200);

    assertEquals(list("a=2@2"), task.output());
    assertEquals(list("x 2"), called);
  }

  @Test
  void callWithoutAnAnswerShowsAsStuckAfterAMinute() {
    var task = calling(1, "a=1@1");
    task.pass(59_999);
    assertEquals(Optional.empty(), task.status().problem());

    task.pass(1);

    assertEquals(
        Optional.of("mapAsync 1 has had no answer for offset 0 of in-0 for a minute"),
        task.status().problem());
  }

  /** Two calls, with timers and windows between them and behind them. */
  private static Streams withTime(
      BiFunction<KeyedStream<String, String>, Integer, KeyedStream<String, String>> call) {
    Streams app = Streams.named("app");
    KeyedStream<String, String> in = app.stream(IN).grace(ofMillis(3));
    KeyedStream<String, String> first = call.apply(in, 2).withCodec(Codec.string());
    KeyedStream<String, String> timers =
        first.process(
            "timers",
            Codec.string(),
            new Processor<String, String, String, String>() {
              @Override
              public void onRecord(String value, KeyContext<String, String, String> key) {
                key.emit(key.state() + value);
                key.setState(value);
                key.setTimer("t", key.timestamp().plusMillis(4));
              }

              @Override
              public void onTimer(String name, KeyContext<String, String, String> key) {
                key.emit(name + key.state());
              }
            });
    var sessions =
        call.apply(timers, 1)
            .withCodec(Codec.string())
            .aggregate("sessions", Windows.session(ofMillis(3)), Aggregate.reduce(String::concat));
    sessions.results().map(Window::value).to(OUT);
    sessions.late().to(OUT);
    return app;
  }

  @Test
  void outputIsThatOfMapHoweverAnswersBatchesAndRestartsFall() {
    Seeds.of(1, 40, 3)
        .forEach(
            seed -> {
              var random = new Random(seed * 0x9e3779b97f4a7c15L);
              List<String> input = new ArrayList<>();
              for (int i = 0; i < 80; i++) {
                input.add(random.nextInt(5) + "=v" + i + "@" + (100 + i - random.nextInt(12)));
              }
              input.add("z=end@9999");
              var plain = new OwnedTask(withTime((stream, concurrency) -> stream));
              plain.fetch("in", input.toArray(String[]::new));

              var task =
                  new OwnedTask(
                      withTime((stream, concurrency) -> stream.mapAsync(concurrency, this::call)));

              assertEquals(plain.output(), runAtRandom(task, input, random));
            });
  }

  private static List<String> runAtRandom(OwnedTask task, List<String> input, Random random) {
    List<String> output = new ArrayList<>();
    List<Call> open = new ArrayList<>();
    SealedBatch sealed = null;
    for (int turn = 0; turn < 1_500; turn++) {
      int position = (int) task.position("in");
      int what = random.nextInt(100);
      open.addAll(calls(task));
      if (what < 5) {
        int end = Math.min(input.size(), position + random.nextInt(12));
        task.fetch("in", input.subList(position, end).toArray(String[]::new));
      } else if (what < 45) {
        task.run(1 + random.nextInt(4), turn / 40 % 2 == 0 ? Task.Mode.ALL : Task.Mode.DRAIN);
      } else if (what < 80 && !open.isEmpty()) {
        task.answer(open.remove(random.nextInt(open.size())));
      } else if (what < 95 && task.task.canSeal()) {
        sealed = task.seal();
      } else if (what < 99 && what >= 95 && sealed != null) {
        output.addAll(output(task.commit(sealed)));
        sealed = null;
      } else if (what == 99) {
        task.openAgain();
        open.clear();
        sealed = null;
      }
    }
    task.openAgain();
    task.fetch("in", input.subList((int) task.position("in"), input.size()).toArray(String[]::new));
    task.runWithCalls(Task.Mode.ALL);
    output.addAll(task.output());
    return output;
  }
}
