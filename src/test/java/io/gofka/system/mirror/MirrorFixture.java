package io.gofka.system.mirror;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A source and a target that run, and {@code gofka mirror} at the target. */
public final class MirrorFixture implements AutoCloseable {
  public static final BrokerSettings SOURCE = BrokerSettings.named("mirror-source");
  public static final BrokerSettings TARGET = BrokerSettings.named("mirror-target");

  public final Side source;
  public final Side target;

  /** One broker of Apache Kafka and one of Gofka. */
  public MirrorFixture() {
    this(new Side(new ApacheKafkaProcess(SOURCE)), new Side(new GofkaProcess(TARGET)));
  }

  /** Starts the brokers of both sides. */
  public MirrorFixture(Side source, Side target) {
    this.source = source;
    this.target = target;
    List<Broker> all = Stream.concat(target.nodes().stream(), source.nodes().stream()).toList();
    try {
      all.forEach(Broker::prepare);
      all.forEach(Broker::launch);
      all.forEach(Broker::awaitReady);
    } catch (RuntimeException | AssertionError notStarted) {
      all.stream().filter(Broker::isRunning).forEach(Broker::kill);
      throw notStarted;
    }
  }

  /** Runs {@code gofka mirror WORDS} to its end, whatever that is. */
  public ForkedProcess.Result run(String... words) {
    var command = new ArrayList<>(GofkaProcess.shortLived("200m", List.of(), "mirror"));
    command.addAll(List.of(words));
    command.addAll(List.of("--bootstrap", target.bootstrap()));
    return ForkedProcess.run(command, LONG_LIMIT);
  }

  /** Runs a command that has to succeed, and returns what it has printed. */
  String mirror(String... words) {
    ForkedProcess.Result result = run(words);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  /** Creates a mirror of the source. */
  String create(String name, String... options) {
    Stream<String> start = Stream.of("create", name, "--source", source.bootstrap());
    return mirror(Stream.concat(start, Stream.of(options)).toArray(String[]::new));
  }

  /** Waits until one status of a mirror has all these patterns. */
  String awaitStatus(String name, String... patterns) {
    var last = new AtomicReference<String>();
    Await.slowlyUntil(
        () -> "the status has " + List.of(patterns) + ":\n" + last.get(),
        () -> {
          last.set(run(name).all());
          return Stream.of(patterns).allMatch(p -> Pattern.compile(p).matcher(last.get()).find());
        });
    return last.get();
  }

  /**
   * Waits until Kafka's consumer reads the same from both sides, at both isolation levels.
   *
   * @return the committed records
   */
  List<Side.Seen> awaitSame(String topic) {
    var here = new AtomicReference<List<Side.Seen>>(List.of());
    for (String isolation : List.of("read_uncommitted", "read_committed")) {
      Await.slowlyUntil(
          () -> "%s is as at the source, with %s:%n%s".formatted(topic, isolation, run().all()),
          () -> {
            here.set(target.read(topic, isolation));
            return here.get().equals(source.read(topic, isolation));
          });
    }
    return here.get();
  }

  @Override
  public void close() {
    try (source) {
      target.close();
    }
  }
}
