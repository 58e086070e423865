package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ProcessStats;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * What many partitions cost: 5,000, made at once, with one record each.
 *
 * <p>A broker has them when it answers for the last offset of each.
 */
final class ScaleRound {
  private static final Measure CREATE =
      Measure.atMost("Creating 5,000 partitions in one burst", "ms", 0.2);
  private static final Measure FIRST_RATE =
      Measure.atLeast("First records to each of 5,000 partitions: rate", "records/s", 2);
  private static final Measure FIRST_CPU =
      Measure.forInformation("First records to each of 5,000 partitions: processor time", "s");
  private static final Measure MEMORY =
      Measure.atMost("Resident memory, 5,000 idle partitions with one record each", "MB", 0.4);
  private static final Measure STOP = Measure.atMost("Clean stop with them", "ms", 0.2);
  private static final Measure RESTART_CLEAN =
      Measure.atMost("Restart with them after a clean stop", "ms", 0.2);
  private static final Measure RESTART_KILLED =
      Measure.atMost("Restart with them after kill -9", "ms", 0.2);

  private static final ManyTopics TOPICS = new ManyTopics(5_000);
  private static final int IDLE_SECONDS = 10;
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

  private void create() throws Exception {
    broker.prepare();
    broker.launch();
    FirstAnswer.await(broker.port());
    try (Admin admin = admin()) {
      admin.describeCluster().nodes().get(); // The client's own start is no part of it.
      long begin = System.nanoTime();
      TOPICS.create(admin, 1, TOPICS.names().size());
      TOPICS.awaitEnds(admin, 0);
      results.put(CREATE, sinceMs(begin));
      double before = ProcessStats.cpuSeconds(broker.pid());
      results.put(FIRST_RATE, TOPICS.fill(broker.bootstrap()));
      results.put(FIRST_CPU, ProcessStats.cpuSeconds(broker.pid()) - before);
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
    results.put(STOP, sinceMs(begin));
  }

  private void restart() throws Exception {
    results.put(RESTART_CLEAN, launchMs());
    broker.kill();
    results.put(RESTART_KILLED, launchMs());
  }

  private double launchMs() throws Exception {
    long begin = System.nanoTime();
    broker.launch();
    FirstAnswer.await(broker.port());
    try (Admin admin = admin()) {
      TOPICS.awaitEnds(admin, 1);
    }
    return sinceMs(begin);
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

  private static double sinceMs(long begin) {
    return (System.nanoTime() - begin) / 1e6;
  }
}
