package io.gofka.bench;

import io.gofka.system.process.GofkaProcess;
import java.util.LinkedHashMap;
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

  private record Row(Launch launch, Round round) implements Program {
    Row(Round round) {
      this(Launch.CHOSEN, round);
    }

    @Override
    public void run(int rounds) throws Exception {
      Comparison.asChosen().run(rounds, launch, round).print();
    }
  }

  /** What takes a minute or two, in the order of the table. */
  private static Map<String, Row> rows() {
    var rows = new LinkedHashMap<String, Row>();
    rows.put("start", new Row(Launch.JAR, new StartRound(Launch.JAR)));
    rows.put("start-script", new Row(Launch.SCRIPT, new StartRound(Launch.SCRIPT)));
    rows.put("fresh", new Row(FreshClusterRound::run));
    rows.put("requests-1mb", new Row(Round.of(new RequestsRound("1 MB", 1_000, 0.5))));
    rows.put("requests-16kb", new Row(Round.of(new RequestsRound("16 KB", 16, 0.3))));
    rows.put("first-records", new Row(Round.of(ScaleRound::runWithoutRestarts)));
    rows.put("latency", new Row(Round.of(ClientsRound::runLatency)));
    rows.put("tls-short", new Row(TlsRound::runShort));
    rows.put("killed-leader", new Row(FailoverRound::runShort));
    return rows;
  }

  private static Map<String, Program> longOnes() {
    var all = new LinkedHashMap<String, Program>();
    all.put("clients", ClientsRound::runAll);
    all.put("scale", inTurn(Round.of(ScaleRound::run)));
    all.put("fsync", inTurn(Round.of(FsyncRound::run)));
    all.put("recovery", inTurn(Round.of(RecoveryRound::run)));
    all.put("controllers", inTurn(ControllersRound::run));
    all.put("metadata", inTurn(ControllersRound::runMany));
    all.put("failover", inTurn(FailoverRound::run));
    all.put("replication", inTurn(ReplicationRound::run));
    all.put("rolling", inTurn(ReplicationRound::runRolling));
    all.put("leaders", inTurn(new ManyLeadersRound(new ManyTopics(5_000))));
    all.put("transactions", inTurn(TransactionsRound::run));
    all.put("groups", inTurn(GroupsRound::run));
    all.put("queue", inTurn(QueueRound::run));
    all.put("tls", inTurn(TlsRound::run));
    all.put("mirror", inTurn(MirrorRound::run));
    all.put("tiered", TieredRound::runAll);
    all.put(
        "validation",
        rounds ->
            Comparison.alone().run(rounds, Launch.CHOSEN, Round.of(ValidationRound::run)).print());
    all.put("jars", ClientsRound::runTwoJars);
    all.put("library", LibraryRound::runAll);
    all.put("streams", StreamsRound::runAll);
    return all;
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

  private static Program inTurn(Round round) {
    return new Row(round);
  }

  /** A row that fails costs the others nothing: its failure is thrown after the table. */
  private static void table(int rounds) {
    var comparison = Comparison.asChosen();
    var failed = new IllegalStateException("the table is incomplete");
    for (Row row : rows().values()) {
      try {
        comparison.run(rounds, row.launch(), row.round());
      } catch (Exception | AssertionError failure) {
        failed.addSuppressed(failure);
      }
    }
    comparison.printWithoutGoals();
    if (failed.getSuppressed().length > 0) {
      throw failed;
    }
  }

  /** {@code NAME [number]}. */
  public static void main(String[] args) throws Exception {
    System.setProperty(GofkaProcess.NO_TEST_ARCHIVE, "true"); // Users don't have it.
    var all = new LinkedHashMap<String, Entry>();
    all.put("table", new Entry(Benchmark::table, "rounds", 1));
    rows().forEach((name, row) -> all.put(name, new Entry(row, "rounds", 1)));
    longOnes().forEach((name, program) -> all.put(name, new Entry(program, "rounds", ROUNDS)));
    all.putAll(tenfold());
    Entry entry = args.length == 1 || args.length == 2 ? all.get(args[0]) : null;
    if (entry == null || (args.length == 2 && !args[1].matches("[1-9]\\d{0,8}"))) {
      System.err.println("Usage: bench/compare.sh BENCHMARK [number]; these, with their defaults:");
      all.forEach(
          (name, it) -> System.err.printf("  %-22s%s: %d%n", name, it.counted(), it.number()));
      System.exit(2);
    }
    entry.program().run(args.length == 2 ? Integer.parseInt(args[1]) : entry.number());
  }
}
