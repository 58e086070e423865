package io.gofka.system.streams;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.Windows.tumbling;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LIMIT_MS;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.InstanceBuilder;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.Table;
import io.gofka.streams.task.TaskStatus;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An instance in a process of its own. It prints its tasks whenever they change, and closes at
 * SIGTERM. Except for {@link Sales}, the names of its topics begin with that of the application and
 * a dash.
 */
final class InstanceProcess implements AutoCloseable {

  /** Less than the default, so that tasks move soon after a kill. */
  static final int TIMEOUT_MS = 4_000;

  private static final long LOOK_EVERY_NANOS = 20_000_000;

  enum Program {
    /** The first program of the guide. */
    WORDS,
    /** Its next version, which also counts by first letters. */
    WORDS_AND_LETTERS,
    /** Counts the events of each value and hour. */
    HOURLY,
    /** Joins by a foreign key, and behind a {@code keyBy}; see {@link ReleaseUpgradeIT}. */
    SHOP,
    /** The writer or the reader of {@link Sales}, by the application's name. */
    SALES
  }

  private final ForkedProcess process;

  /**
   * @param options such as {@code standbys=1}
   */
  InstanceProcess(String bootstrap, Program program, String application, String... options) {
    this(
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
        bootstrap,
        program,
        application,
        options);
  }

  InstanceProcess(
      String classPath, String bootstrap, Program program, String application, String... options) {
    List<String> args = new ArrayList<>(List.of(bootstrap, program.name(), application));
    args.addAll(List.of(options));
    process =
        ForkedProcess.start(
            Java.onClassPath(classPath, "192m", InstanceProcess.class.getName(), args));
  }

  static Topic<String, String> topic(String application, String name) {
    return Topic.ofStrings(application + "-" + name);
  }

  void awaitReady() {
    await("it is ready", () -> process.out().contains("ready\n"));
  }

  void await(String what, Callable<Boolean> condition) {
    Await.until(() -> what + "\n" + this, condition);
  }

  /** Those that have this phase now, such as {@code words-0}. */
  List<String> tasks(StreamsStatus.Phase phase) {
    List<List<String>> all = history(phase);
    return all.isEmpty() ? List.of() : all.get(all.size() - 1);
  }

  /** The same after each change. */
  List<List<String>> history(StreamsStatus.Phase phase) {
    return process
        .out()
        .lines()
        .filter(line -> line.startsWith("tasks ") && line.endsWith("."))
        .map(
            line ->
                Stream.of(line.split(" "))
                    .filter(task -> task.startsWith(phase + ":"))
                    .map(task -> task.substring(task.indexOf(':') + 1))
                    .toList())
        .toList();
  }

  String log() {
    return process.out() + process.err();
  }

  void kill() {
    process.kill();
  }

  /** Waits until it has closed. */
  void stop() {
    process.terminate();
    process.await(LIMIT);
  }

  @Override
  public void close() {
    process.close();
  }

  @Override
  public String toString() {
    return log();
  }

  public static void main(String[] args) {
    Map<String, String> options = new HashMap<>();
    Stream.of(args).skip(3).map(each -> each.split("=")).forEach(o -> options.put(o[0], o[1]));
    Streams app = describe(Program.valueOf(args[1]), args[2]);
    if (options.containsKey("idleAfter")) {
      app.idleAfter(Duration.parse(options.get("idleAfter")));
    }
    // No test kills this program, and a repeated transaction would repeat its log lines.
    int timeoutMs = Program.valueOf(args[1]) == Program.HOURLY ? LIMIT_MS : TIMEOUT_MS;
    Gofka.Builder client = Gofka.builder(args[0]);
    if (options.containsKey("password")) {
      client = client.login(args[2], options.get("password"));
    }
    Gofka kafka =
        client
            .properties(
                Map.of("session.timeout.ms", timeoutMs, "transaction.timeout.ms", timeoutMs))
            .connect();
    InstanceBuilder instance =
        app.on(kafka).standbys(Integer.parseInt(options.getOrDefault("standbys", "0")));
    if (options.containsKey("folder")) {
      instance = instance.stateIn(Path.of(options.get("folder")), 16 << 20);
    }
    if (options.containsKey("id")) {
      instance = instance.instanceId(options.get("id"));
    }
    RunningStreams running = instance.start();
    Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
    running.ready().subscribe().with(ready -> System.out.println("ready"), stopped -> {});
    CompletableFuture<Void> closed = running.closed().subscribeAsCompletionStage();
    for (String before = ""; !closed.isDone(); LockSupport.parkNanos(LOOK_EVERY_NANOS)) {
      String line =
          running.status().tasks().stream()
              .map(task -> task.phase() + ":" + ((TaskStatus) task).id())
              .collect(Collectors.joining(" ", "tasks ", " ."));
      if (!line.equals(before)) {
        System.out.println(line);
      }
      before = line;
    }
    kafka.close();
  }

  private static Streams describe(Program program, String name) {
    Streams app = Streams.named(name);
    if (program == Program.SALES) {
      Sales.describe(app, name);
      return app;
    }
    if (program == Program.SHOP) {
      describeShop(app, name);
      return app;
    }
    if (program == Program.HOURLY) {
      app.stream(topic(name, "events"))
          .grace(Duration.ZERO)
          .keyBy("by-value", value -> value, Codec.string())
          .aggregate("hourly", tumbling(Duration.ofHours(1)), count())
          .results()
          .map(window -> window.start() + " " + window.value())
          .to(topic(name, "hours"));
      return app;
    }
    KeyedStream<String, String> words =
        app.stream(topic(name, "lines"))
            .flatMap(line -> List.of(line.split(" ")))
            .withCodec(Codec.string());
    countBy(words.keyBy("words", word -> word, Codec.string()), "counts", name);
    if (program == Program.WORDS_AND_LETTERS) {
      countBy(
          words.keyBy("letters", word -> word.substring(0, 1), Codec.string()), "initials", name);
    }
    return app;
  }

  static void describeShop(Streams app, String name) {
    Table<String, String> labels =
        app.table(topic(name, "items"))
            .join(
                "labels",
                app.table(topic(name, "brands")),
                brand -> brand,
                (brand, label) -> label,
                Codec.string());
    labels.to(topic(name, "labels"));
    KeyedStream<String, String> orders =
        app.stream(topic(name, "orders"))
            .grace(Duration.ZERO)
            .keyBy("by-item", InstanceProcess::itemOf, Codec.string());
    orders.join(labels, (order, label) -> label).to(topic(name, "sold"));
    orders
        .sorted("in-order")
        .aggregate("hourly", tumbling(Duration.ofHours(1)), count())
        .results()
        .map(window -> window.value().toString())
        .to(topic(name, "hours"));
  }

  /** An order is an item and a path. Its task is stuck as long as that file exists. */
  private static String itemOf(String order) {
    String[] parts = order.split(" ", 2);
    if (Files.exists(Path.of(parts[1]))) {
      throw new IllegalStateException("the test blocks this order");
    }
    return parts[0];
  }

  private static void countBy(KeyedStream<String, String> words, String state, String name) {
    words
        .aggregate(state, count())
        .changes()
        .map(change -> change.after().toString())
        .to(topic(name, state));
  }
}
