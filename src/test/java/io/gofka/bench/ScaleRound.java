package io.gofka.bench;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ProcessStats;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;

/**
 * What many partitions cost: 5,000, made at once, with one record each.
 *
 * <p>A broker has them when it answers for the last offset of each.
 */
final class ScaleRound {
  private static final ManyTopics TOPICS = new ManyTopics(Scale.hundreds(5_000));
  private static final String FIRST = "First records to each of " + TOPICS.inWords() + ": ";

  private static final Measure CREATE =
      Measure.atMost("Creating " + TOPICS.inWords() + " in one burst", "ms", 0.2);
  private static final Measure FIRST_RATE = Measure.atLeast(FIRST + "rate", "records/s", 1.5);
  private static final Measure FIRST_CPU = Measure.forInformation(FIRST + "CPU", "s");

  /** Kafka creates the files with the topic, and Gofka until the first records are written. */
  private static final Measure BOTH_CPU =
      Measure.forInformation(FIRST + "CPU, together with the creation", "s");

  private static final Measure MEMORY =
      Measure.atMost("Resident memory with these partitions", "MiB", 0.4);
  private static final Measure STOP = Measure.atMost("Clean stop with these partitions", "ms", 0.2);
  private static final Measure RESTART_CLEAN =
      Measure.atMost("Restart with them after a clean stop", "ms", 0.2);
  private static final Measure RESTART_KILLED =
      Measure.atMost("Restart with them after kill -9", "ms", 0.2);

  private static final Measure P99_BEFORE =
      Measure.forInformation("End-to-end p99 at 1,000 records/s beside " + TOPICS.inWords(), "ms");
  private static final Measure P99_AFTER =
      Measure.atMost("End-to-end p99 right after they were deleted", "ms", 0.5);

  private static final int IDLE_SECONDS = Scale.of(10);
  private static final int REHEARSALS = 2;
  private static final int LATENCY_WARM_UP_SECONDS = Scale.of(5);
  private static final int LATENCY_SECONDS = Scale.of(10);
  private static final double MIB = 1024 * 1024;

  private final Broker broker;
  private final Map<Measure, Double> results = new LinkedHashMap<>();

  private ScaleRound(Broker broker) {
    this.broker = broker;
  }

  static Map<Measure, Double> run(Broker fresh) throws Exception {
    try (Broker broker = fresh) {
      var round = new ScaleRound(broker);
      round.create();
      round.idle();
      round.stop();
      round.restart();
      return round.results;
    }
  }

  static Map<Measure, Double> runWithoutRestarts(Broker fresh) throws Exception {
    try (Broker broker = fresh) {
      var round = new ScaleRound(broker);
      round.create();
      round.idle();
      round.stop();
      return round.results;
    }
  }

  /** Both brokers delete the files after a second, and not after a minute, so that it counts. */
  static Map<Measure, Double> runWithDeletion(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    try (Broker broker = process.apply(settings.with("log.segment.delete.delay.ms", "1000"))) {
      var round = new ScaleRound(broker);
      round.create();
      round.idle();
      round.delete();
      return round.results;
    }
  }

  static Map<Measure, Double> limits() throws IOException {
    PageCache.empty();
    BareCost bare = BareFiles.create(TOPICS.partitions(), ManyTopics.RECORD_BYTES);
    return Map.of(
        FIRST_RATE, TOPICS.partitions() / bare.seconds(), FIRST_CPU, bare.serverCpuSeconds());
  }

  private void delete() throws Exception {
    var load = new Load(broker.bootstrap());
    load.createTopic("latency");
    PageCache.empty(); // Otherwise the kernel writes the new partitions out during the baseline.
    for (int i = 0; i < REHEARSALS; i++) {
      rehearse(load, "rehearsal-" + i);
    }
    results.put(
        P99_BEFORE,
        Load.p99Ms(load.latencies("latency", "all", LATENCY_WARM_UP_SECONDS, LATENCY_SECONDS)));
    try (Admin admin = admin()) {
      admin.deleteTopics(TOPICS.names()).all().get();
      // In the first second, the new producer connects.
      results.put(P99_AFTER, Load.p99Ms(load.latencies("latency", "all", 1, LATENCY_SECONDS)));
      Await.until(
          "only the topic latency is left",
          () -> admin.listTopics().names().get().equals(Set.of("latency")));
    }
  }

  /**
   * A deletion and new clients make this JVM compile the clients' code again, which takes one core
   * for seconds. Without a rehearsal, the broker that is measured first would be blamed for that.
   */
  private void rehearse(Load load, String topic) throws Exception {
    load.latencies("latency", "all", 0, LATENCY_WARM_UP_SECONDS);
    load.createTopic(topic);
    try (Admin admin = admin()) {
      admin.deleteTopics(Set.of(topic)).all().get();
    }
  }

  private void create() throws Exception {
    PageCache.empty(); // The disk may still be busy with what an earlier round has deleted.
    broker.prepare();
    broker.launch();
    FirstAnswer.await(broker);
    try (Admin admin = admin()) {
      admin.describeCluster().nodes().get(); // The client's own start is no part of it.
      CpuTime beforeCreation = CpuTime.of(broker);
      long begin = System.nanoTime();
      TOPICS.create(admin, 1, TOPICS.names().size());
      TOPICS.awaitEnds(admin, 0);
      results.put(CREATE, Figures.sinceMs(begin));
      CpuTime before = CpuTime.of(broker);
      results.put(FIRST_RATE, TOPICS.fill(broker.bootstrap()));
      CpuTime after = CpuTime.of(broker);
      results.putAll(after.minus(before).as(FIRST_CPU));
      results.putAll(after.minus(beforeCreation).as(BOTH_CPU));
      TOPICS.awaitEnds(admin, 1);
    }
  }

  private void idle() throws Exception {
    Thread.sleep(IDLE_SECONDS * 1_000L); // Idling is what is measured.
    results.put(MEMORY, ProcessStats.residentBytes(broker.pid()) / MIB);
  }

  private void stop() {
    long begin = System.nanoTime();
    broker.stop();
    results.put(STOP, Figures.sinceMs(begin));
  }

  private void restart() throws Exception {
    results.put(RESTART_CLEAN, launchMs());
    broker.kill();
    results.put(RESTART_KILLED, launchMs());
  }

  private double launchMs() throws Exception {
    long begin = System.nanoTime();
    broker.launch();
    FirstAnswer.await(broker);
    try (Admin admin = admin()) {
      TOPICS.awaitEnds(admin, 1);
    }
    return Figures.sinceMs(begin);
  }

  private Admin admin() {
    return Admin.create(
        Map.of(
            "bootstrap.servers",
            broker.bootstrap(),
            "reconnect.backoff.ms",
            10,
            "reconnect.backoff.max.ms",
            50,
            "retry.backoff.ms",
            10,
            "retry.backoff.max.ms",
            50));
  }
}
