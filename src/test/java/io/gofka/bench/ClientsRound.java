package io.gofka.bench;

import io.gofka.system.process.Broker;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What a broker costs its clients and its machine: start, memory, processor time, latency. Both
 * kinds run at once and are loaded in turn, pass by pass, so that whatever else the machine does
 * for a while meets both.
 */
final class ClientsRound {
  private static final Measure START =
      Measure.atMost("Time from exec to first answered Metadata request", "ms", 0.35);
  private static final Measure IDLE_MEMORY = Measure.atMost("Resident memory, idle", "MB", 0.6);
  private static final Measure CONSUME = Measure.atMost("Broker CPU per GB consumed", "s", 0.6);
  private static final Measure REQUEST =
      Measure.atMost(
          "Broker CPU per produce request, 100-byte records, linger 0, 64 connections", "µs", 0.5);
  private static final Measure LATENCY_ACKS_1 =
      Measure.atMost("End-to-end p99 at 1,000 records/s, acks=1", "ms", 0.8);
  private static final Measure LATENCY_ACKS_ALL =
      Measure.atMost("End-to-end p99 at 1,000 records/s, acks=all", "ms", 0.4);

  private static final long MIB = 1024 * 1024;
  private static final double GB = 1e9;
  private static final int SMALL_BATCH = 16_384;
  private static final int LARGE_BATCH = 262_144;
  private static final long PASS_BYTES = Scale.of(400 * MIB);
  private static final double PASS_GB = PASS_BYTES / GB;
  private static final int PASS_REQUESTS = Scale.of(200_000);

  /** Until both brokers' compilers have little left to do. */
  private static final int WARM_UP_PASSES = 12;

  private static final int PASSES = 5;

  /** Neither should be judged by a compiler that happens to run, or by a single pause. */
  private static final int LATENCY_WARM_UP_SECONDS = Scale.of(30);

  private static final int LATENCY_SECONDS = Scale.of(30);

  private final List<Side> sides;

  private ClientsRound(List<Side> sides) {
    this.sides = sides;
  }

  static Table runAll(int rounds) throws Exception {
    return compare(rounds, ClientsRound::run);
  }

  /** The produce path of this build against that of the jar in {@code GOFKA_BENCH_JAR}. */
  static Table runTwoJars(int rounds) throws Exception {
    if (Comparison.OTHER_JAR.isEmpty()) {
      throw new IllegalArgumentException("set GOFKA_BENCH_JAR");
    }
    return compare(rounds, ClientsRound::produceOnly);
  }

  private interface Steps {
    void run(ClientsRound round) throws Exception;
  }

  private static Table compare(int rounds, Steps steps) throws Exception {
    var comparison = Comparison.asChosen();
    List<Comparison.Side> kinds = comparison.sides(Launch.CHOSEN);
    for (int i = 1; i <= rounds; i++) {
      try (var ours = new Side(kinds.get(0));
          var other = kinds.size() > 1 ? new Side(kinds.get(1)) : null) {
        steps.run(new ClientsRound(other == null ? List.of(ours) : List.of(ours, other)));
      }
    }
    return comparison.table();
  }

  /** Only the latency with {@code acks=all}, of a broker that has done nothing else. */
  static Map<Measure, Double> runLatency(Broker fresh) throws Exception {
    try (Broker broker = fresh) {
      PageCache.empty(); // The disk may still be busy with what an earlier round has deleted.
      StartRound.launchMs(List.of(broker));
      var load = new Load(broker.bootstrap());
      load.createTopic("latency");
      long[] took = load.latencies("latency", "all", LATENCY_WARM_UP_SECONDS, LATENCY_SECONDS);
      String title = "From producer to consumer at 1,000 records/s, acks=all: ";
      var results = new LinkedHashMap<Measure, Double>();
      results.put(Measure.forInformation(title + "median", "ms"), Load.quantileMs(took, 0.5));
      results.put(Measure.atMost(title + "p99", "ms", 0.4), Load.p99Ms(took));
      results.put(Measure.forInformation(title + "p99.9", "ms"), Load.quantileMs(took, 0.999));
      return results;
    }
  }

  /** Start and idle memory of this build and of another jar, for tiered storage's goal. */
  static void startTwoJars(Path jar, Contender ours, Contender others) throws Exception {
    var start = Measure.atMost("Start without a bucket, beside another jar", START.unit(), 1.02);
    var memory =
        Measure.atMost(
            "Idle memory without a bucket, beside another jar", IDLE_MEMORY.unit(), 1.02);
    for (int pass = 0; pass < 2 * PASSES; pass++) {
      boolean isOurs = pass % 2 == 0;
      Broker node =
          isOurs
              ? Launch.JAR.ofThisBuild().apply(Comparison.GOFKA)
              : Launch.JAR.of(jar).apply(Comparison.OTHER);
      try (var side = new Side(isOurs ? "Gofka" : "Other", node, isOurs ? ours : others)) {
        side.start(start, memory);
      }
    }
  }

  private void produceOnly() throws Exception {
    for (Side side : sides) {
      side.start();
    }
    requests();
    produce("none", SMALL_BATCH, "16 KB", 0.4);
  }

  private void run() throws Exception {
    for (Side side : sides) {
      side.start();
    }
    requests(); // First: so many requests leave little uncompiled of what all others run.
    for (String codec : new String[] {"none", "lz4", "zstd"}) {
      produce(codec, SMALL_BATCH, "16 KB", 0.4);
      produce(codec, LARGE_BATCH, "256 KB", 0.6);
    }
    consume();
    latency();
  }

  private void produce(String codec, int batchBytes, String size, double target) throws Exception {
    var measure =
        Measure.atMost(
            "Broker CPU per GB produced, 1 KB records, " + size + " batches, " + codec,
            "s",
            target);
    String topic = "produce-" + codec + "-" + batchBytes;
    for (Side side : sides) {
      side.load().createTopic(topic);
    }
    inTurn(
        measure,
        1 / PASS_GB,
        side -> {
          PageCache.empty();
          side.load().produce(topic, PASS_BYTES, batchBytes, codec);
        });
    for (Side side : sides) {
      side.load().checkStored(topic, (WARM_UP_PASSES + PASSES) * Load.recordsOf(PASS_BYTES));
      side.load().deleteTopic(topic);
    }
  }

  private void consume() throws Exception {
    for (Side side : sides) {
      Load load = side.load();
      load.createTopic("consume");
      load.produce("consume", PASS_BYTES, LARGE_BATCH, "none");
      load.produce("consume", PASS_BYTES, SMALL_BATCH, "none");
      // So few large requests would leave most of what answers them to the interpreter.
      load.consumeBitByBit("consume", 2 * PASS_BYTES);
    }
    inTurn(CONSUME, 0.5 / PASS_GB, side -> side.load().consume("consume", 2 * PASS_BYTES));
  }

  private void requests() throws Exception {
    for (Side side : sides) {
      side.openRequests();
    }
    inTurn(REQUEST, 1e6 / PASS_REQUESTS, side -> side.requests().send(PASS_REQUESTS));
    for (Side side : sides) {
      side.requests().close();
    }
  }

  /**
   * Adds the processor seconds of each warm pass, times the factor. A broker runs for months: what
   * its JVM compiles at first is no part of the price.
   */
  private void inTurn(Measure measure, double factor, Consumer<Side> pass) {
    for (int i = 0; i < WARM_UP_PASSES + PASSES; i++) {
      for (Side side : sides) {
        CpuTime cpu = side.cpuTime(pass).times(factor);
        if (i >= WARM_UP_PASSES) {
          cpu.as(measure).forEach(side::add);
        }
      }
    }
  }

  private void latency() throws Exception {
    for (Side side : sides) {
      side.load().createTopic("latency");
    }
    for (Side side : sides) {
      side.add(LATENCY_ACKS_1, p99(side.load(), "1"));
    }
    for (Side side : sides) {
      side.add(LATENCY_ACKS_ALL, p99(side.load(), "all"));
    }
  }

  private static double p99(Load load, String acks) throws Exception {
    return Load.p99Ms(load.latencies("latency", acks, LATENCY_WARM_UP_SECONDS, LATENCY_SECONDS));
  }

  /** One of the two brokers, and where its values go. */
  private static final class Side implements AutoCloseable {
    private final String name;
    private final Broker broker;
    private final Contender contender;
    private Load load;
    private SmallRequests requests;

    Side(Comparison.Side kind) {
      this(kind.name(), kind.process().apply(kind.settings()), kind.values());
    }

    Side(String name, Broker broker, Contender contender) {
      this.name = name;
      this.broker = broker;
      this.contender = contender;
    }

    void start() throws InterruptedException {
      start(START, IDLE_MEMORY);
    }

    void start(Measure time, Measure memory) throws InterruptedException {
      add(time, StartRound.launchMs(List.of(broker)));
      add(memory, StartRound.idleMb(broker));
      load = new Load(broker.bootstrap());
    }

    void openRequests() throws Exception {
      load.createTopic("requests");
      requests = new SmallRequests(broker.bootstrap(), "requests");
    }

    Load load() {
      return load;
    }

    SmallRequests requests() {
      return requests;
    }

    CpuTime cpuTime(Consumer<Side> pass) {
      CpuTime before = CpuTime.of(broker);
      pass.accept(this);
      return CpuTime.of(broker).minus(before);
    }

    void add(Measure measure, double value) {
      contender.add(measure, value);
      if (measure.hasRow()) {
        System.err.println(name + ": " + measure.title() + ": " + Comparison.value(measure, value));
      }
    }

    @Override
    public void close() {
      broker.close();
    }
  }
}
