package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Three fresh nodes get 1,000 records per second from a producer with default settings. At that
 * rate the compilers would work for many minutes, so requests of the same size come at full speed
 * before the warm windows.
 */
final class LowRateRound implements Round {
  private static final int WINDOW_SECONDS = Scale.of(15);
  private static final int WINDOW_RECORDS = WINDOW_SECONDS * SteadyProducer.RECORDS_PER_SECOND;
  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(45);

  /**
   * Each leader's partition gets a record every 3 ms, and a batch waits for the default {@code
   * linger.ms} of 5.
   */
  private static final int RECORDS_PER_REQUEST = 2;

  private static final int RUSH_BATCH_BYTES = RECORDS_PER_REQUEST * Load.RECORD_BYTES + 256;
  private static final long RUSH_WINDOW_BYTES = Scale.of(40_000_000L);
  private static final Duration RUSH_LIMIT = Duration.ofSeconds(75);

  private static final String TITLE = "Three nodes at 1,000 records/s, ";
  private static final String COST = ": CPU of all per record";
  private static final Measure FRESH =
      Measure.atMost(TITLE + "their first " + WINDOW_SECONDS + " s" + COST, "µs", 0.4);
  private static final Measure WARM = Measure.forInformation(TITLE + "warm" + COST, "µs");

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    try (var cluster = TestHosts.cluster(settings, process)) {
      cluster.start();
      var topic = ReplicatedTopic.create(cluster, "steady");
      topic.awaitWhole();
      WarmUp.Window first = steady(cluster, topic, load -> WarmUp.run(() -> true, 1, load)).last();
      var rush = ReplicatedTopic.create(cluster, "rush");
      rush.awaitWhole();
      WarmUp.run(RUSH_LIMIT, 1, () -> rush(cluster, rush));
      var later = ReplicatedTopic.create(cluster, "later");
      later.awaitWhole();
      WarmUp warmUp = steady(cluster, later, load -> WarmUp.run(WARM_UP_LIMIT, 1, load));
      var results = new LinkedHashMap<>(first.cpu().per(first.records() / 1e6).as(FRESH));
      results.putAll(warmUp.cpuAs(WARM, warmUp.last().records() / 1e6));
      return results;
    }
  }

  /** Decides how many windows of a load there are. */
  private interface Windows {
    WarmUp of(Callable<WarmUp.Window> load) throws Exception;
  }

  private static WarmUp steady(Cluster cluster, ReplicatedTopic topic, Windows windows)
      throws Exception {
    WarmUp measured;
    var producer = new SteadyProducer(cluster.bootstrap(), topic.name());
    try (producer) {
      measured = windows.of(() -> window(cluster, producer));
    }
    topic.check(producer.acknowledged());
    return measured;
  }

  private static WarmUp.Window rush(Cluster cluster, ReplicatedTopic topic) {
    CpuTime before = CpuTime.of(cluster.nodes());
    long begin = System.nanoTime();
    long records =
        new Load(cluster.bootstrap())
            .produce(topic.name(), RUSH_WINDOW_BYTES, RUSH_BATCH_BYTES, "none");
    return new WarmUp.Window(
        records, Figures.sinceMs(begin) / 1e3, CpuTime.of(cluster.nodes()).minus(before));
  }

  /** Waits while the producer sends the records of one window. */
  static WarmUp.Window window(Cluster cluster, SteadyProducer producer) {
    CpuTime before = CpuTime.of(cluster.nodes());
    int first = producer.sent();
    long begin = System.nanoTime();
    producer.awaitSent(first + WINDOW_RECORDS);
    return new WarmUp.Window(
        producer.sent() - first,
        Figures.sinceMs(begin) / 1e3,
        CpuTime.of(cluster.nodes()).minus(before));
  }

  @Override
  public Map<Measure, Double> limits() throws Exception {
    int requests = Scale.of(1_500);
    int requestBytes = RECORDS_PER_REQUEST * SteadyProducer.RECORD_BYTES;
    BareCost bare;
    try (var nodes = BareProduce.replicated(BareServer.Job.APPEND, 1, requestBytes)) {
      bare = nodes.atIntervals(requests, RECORDS_PER_REQUEST * SteadyProducer.INTERVAL_NANOS);
    }
    double micros = bare.serverCpuSeconds() * 1e6 / requests / RECORDS_PER_REQUEST;
    return Map.of(FRESH, micros, WARM, micros);
  }
}
