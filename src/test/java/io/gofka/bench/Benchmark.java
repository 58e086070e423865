package io.gofka.bench;

import io.gofka.bench.Report.Section;
import io.gofka.bench.ThroughputRound.Mode;
import io.gofka.system.process.GofkaProcess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** The benchmarks by name. */
public final class Benchmark {
  private static final int ROUNDS = 3;

  private Benchmark() {}

  /** Measures and prints. */
  private interface Program {
    void run(int number) throws Exception;
  }

  /** A program, what its number counts, and the default of that. */
  private record Entry(Program program, String counted, int number) {}

  private static Measurement inTurn(Round round) {
    return inTurn(Launch.CHOSEN, round);
  }

  private static Measurement inTurn(Launch launch, Round round) {
    return rounds -> Comparison.asChosen().run(rounds, launch, round).table();
  }

  private static Measurement alone(Round round) {
    return rounds -> Comparison.alone().run(rounds, Launch.CHOSEN, round).table();
  }

  private static Measurement inOneTable(Measurement... parts) {
    return rounds -> {
      var tables = new ArrayList<Table>();
      for (Measurement part : parts) {
        tables.add(part.measure(rounds));
      }
      return Table.join(tables);
    };
  }

  /** A round of this build alone takes about a minute, or three minutes at most. */
  private static Map<String, Measurement> shortBenchmarks() {
    var all = new LinkedHashMap<String, Measurement>();
    all.put("start", inTurn(Launch.JAR, new StartRound(Launch.JAR)));
    all.put("start-script", inTurn(Launch.SCRIPT, new StartRound(Launch.SCRIPT)));
    all.put("command", CommandRound::runAll);
    all.put("csv", CsvRound::runAll);
    all.put("test-clusters", TestClusters::runAll);
    all.put("requests-1mb", inTurn(new RequestsRound("1 MB", 1_000, 0.5)));
    all.put("requests-16kb", inTurn(new RequestsRound("16 KB", 16, 0.3)));
    all.put("cold-fetch", inTurn(new ColdFetchRound()));
    all.put("first-records", withFiles(Round.of(ScaleRound::runWithoutRestarts)));
    all.put("deletion", withFiles(ScaleRound::runWithDeletion));
    all.put("latency", inTurn(Round.of(ClientsRound::runLatency)));
    all.put("fan-out", inTurn(Round.of(FanOutRound::run)));
    all.put("transactions-short", inTurn(TransactionsRound::runRates));
    all.put("many-groups", inTurn(Round.of(GroupsRound::runMany)));
    all.put("tls-short", withCipher(TlsRound::runShort));
    all.put("tls-records", withCipher(TlsRound::runRecords));
    all.put("scrape", inTurn(Round.of(ScrapeRound::run)));
    all.put("scrape-alone", alone(Round.of(ScrapeRound::run)));
    all.put("fresh", inTurn(FreshClusterRound.DEFAULT_BATCHES));
    all.put("fresh-256kb", inTurn(FreshClusterRound.LARGE_BATCHES));
    all.put("round-trip-2ms", inTurn(FreshClusterRound.BETWEEN_ZONES));
    all.put("round-trip-70ms", inTurn(FreshClusterRound.BETWEEN_REGIONS));
    all.put("replication-16kb", throughput(Batching.DEFAULT, Mode.PLAIN));
    all.put("replication-256kb", throughput(Batching.LARGE, Mode.PLAIN));
    all.put("replication-tls", throughput(Batching.LARGE, Mode.TLS));
    all.put("replication-fsync", throughput(Batching.LARGE, Mode.FSYNC));
    all.put("replication-warm", throughput(Batching.LARGE, Mode.UNTIL_WARM));
    all.put("low-rate", inTurn(new LowRateRound()));
    all.put("killed-leader", inTurn(FailoverRound::runShort));
    all.put("restart", inTurn(restartWith(5_000)));
    all.put("library-short", LibraryRound::runShort);
    all.put(
        "streams-short", streams("TUMBLING-rocksdb|LATENCY-KEY_BY|LATENCY-EQUAL_INTERVALS", 50));
    all.put("mirror-short", inTurn(new MirrorRound(Comparison.gigabytes(1), Scale.of(10))));
    var small = new TieredRound.Size(Comparison.gigabytes(1), 0.4 * Comparison.gigabytes(1), 4);
    all.put("tiered-short", rounds -> TieredRound.runAll(small, rounds));
    all.put("queue-short", inTurn(new QueueRound(Scale.of(1_000_000))));
    return all;
  }

  private static Measurement withFiles(Round round) {
    return inTurn(round.withLimits(ScaleRound::limits));
  }

  private static Measurement withCipher(Round round) {
    return inTurn(round.withLimits(TlsRound::limits));
  }

  private static Measurement throughput(Batching batching, Mode mode) {
    return inTurn(new ThroughputRound(batching, mode));
  }

  private static Round restartWith(int partitions) {
    return new ManyLeadersRound(new ManyTopics(Scale.hundreds(partitions)))::runRestart;
  }

  private static Measurement streams(String parts, int percent) {
    return rounds -> StreamsRound.runAll(StreamsRound.Choice.of(parts, percent), rounds);
  }

  private static Map<String, Measurement> longOnes() {
    var all = new LinkedHashMap<String, Measurement>();
    all.put("clients", ClientsRound::runAll);
    all.put("scale", withFiles(Round.of(ScaleRound::run)));
    all.put("fsync", inTurn(Round.of(FsyncRound::run)));
    DurableRound.byName().forEach((name, round) -> all.put(name, inTurn(round)));
    all.put("recovery", inTurn(Round.of(RecoveryRound::run)));
    all.put("controllers", inTurn(ControllersRound::run));
    all.put("metadata", inTurn(ControllersRound::runMany));
    all.put("failover", inTurn(FailoverRound::run));
    all.put(
        "replication",
        inOneTable(
            throughput(Batching.DEFAULT, Mode.PLAIN),
            throughput(Batching.LARGE, Mode.PLAIN),
            inTurn(ReplicationRound::runLatency)));
    all.put("rolling", inTurn(ReplicationRound::runRolling));
    all.put("leaders", inTurn(new ManyLeadersRound(new ManyTopics(Scale.hundreds(5_000)))));
    all.put("transactions", inTurn(TransactionsRound::run));
    all.put("groups", inTurn(GroupsRound::run));
    all.put("queue", inTurn(new QueueRound(Scale.of(3_000_000))));
    all.put("tls", withCipher(TlsRound::run));
    all.put("mirror", inTurn(new MirrorRound(Comparison.gigabytes(5), Scale.of(30))));
    var large = TieredRound.Size.of(Comparison.gigabytes(10));
    all.put("tiered", rounds -> TieredRound.runAll(large, rounds));
    all.put("validation", alone(Round.of(ValidationRound::run)));
    all.put("jars", ClientsRound::runTwoJars);
    all.put("library", LibraryRound::runAll);
    all.put("streams", streams(".*", 100));
    // Kafka maps two index files for each partition; Linux's default allows 65,530 mappings.
    all.put("restart-50000", alone(restartWith(50_000)));
    return all;
  }

  /** What {@code docs/performance.md} shows. Rows with a narrow margin get several rounds. */
  private static List<Section> page(int rounds) {
    return List.of(
        new Section(
            "Three nodes", rounds, "replication-256kb", "replication-tls", "replication-fsync"),
        new Section("Three nodes", 1, "fresh", "round-trip-70ms", "killed-leader"),
        new Section("One node", rounds, "latency", "fan-out", "first-records"),
        new Section(
            "One node",
            1,
            "start-script",
            "requests-16kb",
            "cold-fetch",
            "transactions-short",
            "many-groups"),
        new Section("Client", rounds, "library-short"),
        new Section("Streams", rounds, "streams-short"),
        new Section("Mirror", 1, "mirror-short"),
        new Section("Tiered storage", 1, "tiered-short"),
        new Section("Ten times the usual", 1, "restart-50000"),
        new Section("The command", 1, "command"),
        new Section("The command", 1, "csv"),
        new Section("Clusters inside a test", 1, "test-clusters"));
  }

  private static List<Section> table(int rounds) {
    return List.of(
        new Section(
            "One node",
            rounds,
            "start",
            "start-script",
            "requests-1mb",
            "requests-16kb",
            "first-records",
            "latency",
            "tls-short"),
        new Section("Three nodes", rounds, "fresh", "killed-leader"));
  }

  /** Ten times the usual, for this build alone. */
  private static Map<String, Entry> tenfold() {
    var all = new LinkedHashMap<String, Entry>();
    all.put(
        "tenfold-partitions",
        once("partitions", 50_000, n -> new ManyLeadersRound(new ManyTopics(n))));
    all.put(
        "tenfold-connections",
        once("connections", 10_000, n -> Round.of(new ManyConnectionsRound(n))));
    all.put("tenfold-shards", once("processors", 8, MixedLoadRound::withProcessors));
    all.put("tenfold-everything", new Entry(EverythingRound::run, "minutes", 60));
    return all;
  }

  private static Entry once(String counted, int byDefault, IntFunction<Round> round) {
    Program program = size -> Comparison.alone().run(1, Launch.CHOSEN, round.apply(size)).print();
    return new Entry(program, counted, byDefault);
  }

  private static Entry report(IntFunction<List<Section>> sections, int byDefault) {
    Program program =
        rounds -> {
          var benchmarks = new LinkedHashMap<>(shortBenchmarks());
          benchmarks.putAll(longOnes());
          benchmarks.replaceAll((name, benchmark) -> Leftovers.removedAfterFailure(benchmark));
          System.out.println(Comparison.method());
          Report.print(sections.apply(rounds), benchmarks, System.out, System.err);
        };
    return new Entry(program, "rounds", byDefault);
  }

  private static Entry printing(Measurement measurement, int byDefault) {
    return new Entry(rounds -> measurement.measure(rounds).print(), "rounds", byDefault);
  }

  /** {@code NAME [number]}. */
  public static void main(String[] args) {
    System.setProperty(GofkaProcess.NO_TEST_ARCHIVE, "true"); // Users don't have it.
    var all = new LinkedHashMap<String, Entry>();
    all.put("all", report(Benchmark::page, ROUNDS));
    all.put("table", report(Benchmark::table, 1));
    shortBenchmarks().forEach((name, measurement) -> all.put(name, printing(measurement, 1)));
    longOnes().forEach((name, measurement) -> all.put(name, printing(measurement, ROUNDS)));
    all.putAll(tenfold());
    Entry entry = args.length == 1 || args.length == 2 ? all.get(args[0]) : null;
    if (entry == null || (args.length == 2 && !args[1].matches("[1-9]\\d{0,8}"))) {
      System.err.println("Usage: bench/compare.sh BENCHMARK [number]; these, with their defaults:");
      all.forEach(
          (name, it) -> System.err.printf("  %-30s%s: %d%n", name, it.counted(), it.number()));
      System.exit(2);
    }
    try {
      TestHosts.checkOwnHost();
      HostMemory.keep();
      entry.program().run(args.length == 2 ? Integer.parseInt(args[1]) : entry.number());
    } catch (Exception | AssertionError failure) {
      Leftovers.removeAfter(failure);
      failure.printStackTrace();
      System.exit(1); // A failed benchmark may have left threads behind.
    }
  }
}
