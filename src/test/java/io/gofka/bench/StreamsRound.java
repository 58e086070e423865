package io.gofka.bench;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.bench.streams.Application;
import io.gofka.bench.streams.Auctions;
import io.gofka.bench.streams.Event;
import io.gofka.bench.streams.Results;
import io.gofka.bench.streams.Testbed;
import io.gofka.bench.streams.Workload;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.ProcessStats;
import io.gofka.system.process.TestFolders;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares Gofka Streams with Kafka Streams, both against the same Gofka broker. A time counts only
 * if the output is that of plain loops. The environment variable {@code BENCH_ONLY} is a regular
 * expression that chooses among names such as {@code COUNT-heap}; {@code BENCH_PERCENT} makes the
 * backlogs smaller or larger.
 */
final class StreamsRound {
  /**
   * @param parts a regular expression
   * @param percent of the usual backlogs
   */
  record Choice(String parts, int percent) {
    /** Unless the environment says otherwise. */
    static Choice of(String parts, int percent) {
      Map<String, String> variables = System.getenv();
      return new Choice(
          variables.getOrDefault("BENCH_ONLY", parts),
          Integer.parseInt(variables.getOrDefault("BENCH_PERCENT", "" + Scale.of(percent))));
    }
  }

  private static final String HEAP = "1g";
  private static final long INTERVAL_NANOS = 10_000_000;

  /** Two threads that wait for each call manage 200 in a second. */
  private static final int BLOCKING_CALLS = 1_200;

  /**
   * @param rate the goal, ours to theirs
   * @param cost the same for processor time; 0 for none
   */
  private record Pass(Workload workload, String title, int events, double rate, double cost) {
    List<String> stores() {
      return workload == Workload.CONVERT || workload == Workload.CALLS
          ? List.of("heap")
          : List.of("heap", "rocksdb");
    }
  }

  private static final List<Pass> PASSES =
      List.of(
          new Pass(Workload.CONVERT, "Convert and filter", 4_000_000, 1.2, 0.8),
          new Pass(Workload.COUNT, "Count, a million keys", 2_000_000, 1.5, 0.5),
          new Pass(Workload.COUNT_FEW, "Count, 10,000 keys", 2_000_000, 1.5, 0.5),
          new Pass(Workload.TUMBLING, "Tumbling windows", 1_000_000, 1.5, 0.5),
          new Pass(Workload.TABLE_JOIN, "Join with a table of 100,000 rows", 2_000_000, 1.5, 0.5),
          new Pass(Workload.FOREIGN_KEY, "Join by foreign key", 400_000, 1.5, 0.7),
          new Pass(Workload.HOPPING, "Hopping windows", 600_000, 2, 0.5),
          new Pass(Workload.SESSIONS, "Sessions", 600_000, 2, 0.5),
          new Pass(Workload.JOIN, "Join of streams", 600_000, 1.2, 0.8),
          new Pass(Workload.CALLS, "A call of 10 ms", 100_000, 50, 0));

  private static final Measure RESTORE =
      Measure.atMost("Start without that state, output of all tasks", "s", 1);
  private static final List<Map.Entry<Workload, String>> LATENCIES =
      List.of(
          Map.entry(Workload.COPY, "no keyBy"),
          Map.entry(Workload.KEY_BY, "one keyBy"),
          Map.entry(Workload.KEY_BY_TWICE, "two keyBy"),
          Map.entry(Workload.KEY_BY_AND_JOIN, "keyBy and join"));

  private final int percent;
  private final Testbed testbed;
  private final String library;
  private final Contender contender;
  private final String name;

  private interface Part {
    void run(StreamsRound round) throws Exception;
  }

  private StreamsRound(
      int percent, Testbed testbed, String library, Contender contender, String name) {
    this.percent = percent;
    this.testbed = testbed;
    this.library = library;
    this.contender = contender;
    this.name = name;
  }

  static Table runAll(Choice choice, int rounds) throws Exception {
    List<Map.Entry<String, Part>> parts = new ArrayList<>();
    for (Pass pass : PASSES) {
      for (String store : pass.stores()) {
        parts.add(Map.entry(pass.workload() + "-" + store, round -> round.throughput(pass, store)));
      }
    }
    parts.add(Map.entry("RESTART", StreamsRound::restart));
    for (var way : LATENCIES) {
      parts.add(
          Map.entry(
              "LATENCY-" + way.getKey(), round -> round.latency(way.getKey(), way.getValue())));
    }
    parts.add(Map.entry("LATENCY-EQUAL_INTERVALS", StreamsRound::latencyAtEqualIntervals));
    parts.removeIf(part -> !part.getKey().matches(choice.parts()));
    if (parts.isEmpty()) {
      throw new IllegalArgumentException("no part of the benchmark matches " + choice.parts());
    }

    Map<String, Contender> contenders = Map.of("gofka", new Contender(), "kafka", new Contender());
    // Long enough for both threads of Kafka Streams to join the first generation.
    try (Broker broker =
        new GofkaProcess(Comparison.GOFKA.with("group.initial.rebalance.delay.ms", "500"))) {
      broker.start();
      for (int i = 0; i < rounds; i++) {
        for (var part : parts) {
          for (String library : List.of("gofka", "kafka")) {
            try (var testbed = new Testbed(broker)) {
              String name = library + "-" + part.getKey() + "-" + i;
              part.getValue()
                  .run(
                      new StreamsRound(
                          choice.percent(), testbed, library, contenders.get(library), name));
            }
          }
        }
      }
    }
    String other = "Kafka Streams " + Comparison.KAFKA_VERSION;
    return Table.of(
        "Gofka Streams", contenders.get("gofka"), other, contenders.get("kafka"), new Contender());
  }

  private void add(Measure measure, double value) {
    contender.add(measure, value);
    if (measure.hasRow()) {
      System.err.println(library + ": " + measure.title() + " " + Comparison.value(measure, value));
    }
  }

  /**
   * One process works through the same backlog twice, as two applications; the first warms it up.
   * Counts from the first record of the second until its last result has been read.
   */
  private void throughput(Pass pass, String store) throws Exception {
    Workload workload = pass.workload();
    int events =
        (workload == Workload.CALLS && library.equals("kafka") ? BLOCKING_CALLS : pass.events())
            / 100
            * percent;
    String input = name + "-in";
    String[] names = {name + "-warm", name + "-measured"};
    Results.Sum expected = testbed.fill(workload, events, input);
    testbed.createTopics(names);
    try (ForkedProcess process = testbed.start(library, workload, store, HEAP, input, names);
        var warm = testbed.read(names[0]);
        var measured = testbed.read(names[1])) {
      warm.until(expected, workload.results(), process);
      Files.createFile(testbed.folder().resolve(names[0] + ".done"));
      double brokerBeforeMs = testbed.brokerCpuMs();
      Results results = workload.results();
      measured.until(expected, results, process);
      long endMs = System.currentTimeMillis();
      double brokerMs = testbed.brokerCpuMs() - brokerBeforeMs;
      double cpuMs = ProcessStats.cpuSeconds(process.pid()) * 1e3;
      Files.createFile(testbed.folder().resolve(names[1] + ".done"));
      String out = process.await(LIMIT).out();
      measured.requireNoMore(results);

      String[] begin = out.substring(out.indexOf(names[1])).split("\\s");
      String title = pass.title() + (pass.stores().size() > 1 ? ", " + store : "");
      add(
          Measure.atLeast(title + ": rate", "records/s", pass.rate()),
          events * 1e3 / (endMs - Long.parseLong(begin[1])));
      if (pass.cost() > 0) {
        add(
            Measure.atMost(title + ": CPU per record", "µs", pass.cost()),
            (cpuMs - Long.parseLong(begin[2])) * 1e3 / events);
        add(
            Measure.atMost(title + ": the broker's CPU per record", "µs", 1),
            brokerMs * 1e3 / events);
      }
    }
  }

  /** Both times count from the start of the process. */
  private void restart() throws Exception {
    int stateMb = 10 * percent;
    String title = "Restart after kill -9 with " + stateMb + " MB of state, first output";
    Results.Sum expected = testbed.fill(Workload.LAST_VALUE, stateMb * 1_000, name + "-in");
    testbed.createTopics(name);
    try (var output = testbed.read(name)) {
      try (ForkedProcess process = startWithState()) {
        output.until(expected, Workload.LAST_VALUE.results(), process);
      }
      add(Measure.atMost(title, "s", 0.2), secondsUntilAnswers(output, 1).get(0));
      TestFolders.delete(testbed.folder().resolve(name));
      add(RESTORE, Collections.max(secondsUntilAnswers(output, 2)));
    }
  }

  private ForkedProcess startWithState() {
    return testbed.start(library, Workload.LAST_VALUE, "rocksdb", HEAP, name + "-in", name);
  }

  /** Starts the application with one new record for each task, and kills it after their output. */
  private List<Double> secondsUntilAnswers(Testbed.Output output, long price) {
    Set<Long> open = new HashSet<>(Auctions.otherKeys());
    for (long key : open) {
      testbed.send(name + "-in", key, new Event(key, 0, price, ""), System.currentTimeMillis());
    }
    List<Double> seconds = new ArrayList<>();
    long begunNanos = System.nanoTime();
    try (ForkedProcess process = startWithState()) {
      output.until(
          open::isEmpty,
          () -> "no output for the keys " + open,
          process,
          record -> {
            if (!open.remove(record.key())) {
              throw new AssertionError("output for the key " + record.key() + " came again");
            }
            seconds.add((System.nanoTime() - begunNanos) / 1e9);
          });
    }
    return seconds;
  }

  private void latencyAtEqualIntervals() throws Exception {
    testbed.setVariable(Application.FIXED_INTERVAL, "true");
    latency(Workload.KEY_BY, "one keyBy, both commit every 100 ms");
  }

  /** A bid's price is the time at which it was due. The first half warms the process up. */
  private void latency(Workload workload, String way) throws Exception {
    // With fewer records, the first half would end before the application has started.
    int records = Math.max(20 * percent, Scale.of(2_000));
    String input = name + "-in";
    testbed.createTopics(input, Auctions.persons(input), name);
    List<Long> tookNanos = new ArrayList<>();
    List<CpuTime> brokerCpu = new ArrayList<>();
    var isOver = new AtomicBoolean();
    var sender =
        new Thread(
            () -> {
              long dueNanos = System.nanoTime();
              for (long i = 0; !isOver.get(); i++, dueNanos += INTERVAL_NANOS) {
                while (System.nanoTime() < dueNanos) {
                  LockSupport.parkNanos(dueNanos - System.nanoTime());
                }
                testbed.send(input, i, new Event(i, -i, dueNanos, ""), System.currentTimeMillis());
              }
            });
    try (ForkedProcess process = testbed.start(library, workload, "heap", HEAP, input, name);
        var output = testbed.read(name)) {
      sender.start();
      output.until(
          () -> tookNanos.size() == records / 2,
          () -> "only " + tookNanos.size() + " records have come",
          process,
          record -> {
            Event bid = Event.decode(record.value());
            if (bid.auction() >= records / 2 && bid.auction() < records) {
              tookNanos.add(System.nanoTime() - bid.price());
              if (tookNanos.size() == 1 || tookNanos.size() == records / 2) {
                brokerCpu.add(CpuTime.of(testbed.brokerPid()));
              }
            }
          });
    } finally {
      isOver.set(true);
      sender.join();
    }
    Collections.sort(tookNanos);
    String title = "100 records/s, " + way;
    add(
        Measure.atMost(title + ": input to committed output, median", "ms", 1),
        tookNanos.get(tookNanos.size() / 2) / 1e6);
    add(
        Measure.atMost(title + ": input to committed output, p99", "ms", 1),
        tookNanos.get((int) (tookNanos.size() * 0.99)) / 1e6);
    CpuTime perRecordMs = brokerCpu.get(1).minus(brokerCpu.get(0)).per(tookNanos.size() / 1e3);
    perRecordMs
        .as(Measure.forInformation(title + ": the broker's CPU per record", "ms"))
        .forEach(this::add);
  }
}
