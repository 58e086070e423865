package io.gofka.bench;

import io.gofka.bench.BareServer.Job;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * One producer writes records of 1 KB to three fresh nodes on the {@link TestHosts}, as fast as it
 * can. The third GB counts, so the rows with and without TLS or fsync have the same load.
 */
record ThroughputRound(Batching batching, Mode mode) implements Round {
  enum Mode {
    /** Then a consumer reads all records. */
    PLAIN("Plain"),
    /** For clients and between nodes. Then a consumer reads all records. */
    TLS("TLS"),
    FSYNC("`flush.messages=1`"),
    /** The last GB of a {@link WarmUp} counts, in place of the third GB. */
    UNTIL_WARM("Plain");

    private final String title;

    Mode(String title) {
      this.title = title;
    }

    boolean hasConsumer() {
      return this == PLAIN || this == TLS;
    }
  }

  private static final String THIRD = "the third GB";
  private static final String WARM = "warm";
  private static final String READ = "one consumer reads these 3 GB";

  private static final long PASS_BYTES = Scale.of(200_000_000L);
  private static final int PASSES_PER_GB = 5;
  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(135);

  /** Of one replica of all partitions. Retention keeps the disk below about 12 GB. */
  private static final long SEGMENTS_BYTES = 18 * PASS_BYTES;

  private static final long MIN_SEGMENT_BYTES = 1 << 20;
  private static final long MAX_SEGMENT_BYTES = 1 << 30;

  /** The leader decrypts a record, and encrypts it for two followers, which decrypt it. */
  private static final int CIPHER_PASSES = 5;

  private static final int BARE_PASSES = 2;

  private String title(String phase) {
    return mode.title + ", " + (phase.equals(READ) ? "" : batching.title() + ", ") + phase + ": ";
  }

  private Measure rate(String phase) {
    return Measure.atLeast(title(phase) + "rate", "records/s", phase.equals(READ) ? 1.2 : 2);
  }

  private Measure cost(String phase) {
    return Measure.atMost(title(phase) + "CPU per GB", "s", phase.equals(READ) ? 0.7 : 0.5);
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings plain, Function<BrokerSettings, Broker> process)
      throws Exception {
    BrokerSettings settings = plain.with("log.retention.check.interval.ms", "5000");
    var client = new HashMap<String, Object>(Map.of("linger.ms", Batching.LINGER_MS));
    if (mode == Mode.TLS) {
      var tls = TlsSettings.forHosts(TestHosts.addresses());
      settings = tls.forClientsAndNodes(settings);
      client.putAll(tls.ofClient());
    }
    try (var cluster = TestHosts.cluster(settings, process)) {
      cluster.start();
      if (mode == Mode.TLS) {
        cluster.nodes().forEach(TlsSettings::checkPortForNodes);
      }
      var load = new Load(cluster.bootstrap(), client);
      var topic =
          ReplicatedTopic.create(cluster, load, "replicated", batching.partitions(), configs());
      topic.awaitWhole();
      var clients = new Clients(cluster, topic, load);
      return mode == Mode.UNTIL_WARM ? measureWarm(clients) : measure(clients);
    }
  }

  private Map<Measure, Double> measure(Clients clients) throws Exception {
    clients.produce();
    clients.produce();
    var results = new LinkedHashMap<>(figures(THIRD, clients.produce()));
    if (mode.hasConsumer()) {
      clients.load.warmUpFetches();
      PageCache.empty();
      clients.consume(); // For the page cache and the compilers.
      Load.awaitExpiryOfVerifications();
      results.putAll(figures(READ, clients.consume()));
    }
    return results;
  }

  private Map<Measure, Double> measureWarm(Clients clients) throws Exception {
    WarmUp warmUp = WarmUp.run(WARM_UP_LIMIT, 1, clients::produce);
    Map<Measure, Double> results = figures(WARM, warmUp.last());
    results.putAll(warmUp.cpuAs(cost(WARM), gigabytes(warmUp.last())));
    return results;
  }

  private Map<Measure, Double> figures(String phase, WarmUp.Window window) {
    var results = new LinkedHashMap<Measure, Double>();
    results.put(rate(phase), window.records() / window.seconds());
    results.putAll(window.cpu().per(gigabytes(window)).as(cost(phase)));
    return results;
  }

  private Map<Measure, Double> figures(String phase, BareCost bare) {
    return Map.of(
        rate(phase),
        bare.megabytesPerSecond() * 1e6 / Load.RECORD_BYTES,
        cost(phase),
        bare.serverCpuPerGb());
  }

  private static double gigabytes(WarmUp.Window window) {
    return window.records() * Load.RECORD_BYTES / 1e9;
  }

  private long segmentBytes() {
    return Math.max(
        MIN_SEGMENT_BYTES, Math.min(MAX_SEGMENT_BYTES, SEGMENTS_BYTES / batching.partitions()));
  }

  private Map<String, String> configs() {
    return switch (mode) {
      case PLAIN, TLS -> Map.of();
      case FSYNC -> Map.of("flush.messages", "1");
      case UNTIL_WARM ->
          Map.of(
              "segment.bytes", Long.toString(segmentBytes()),
              "retention.bytes", Long.toString(segmentBytes() / 16),
              "file.delete.delay.ms", "0");
    };
  }

  @Override
  public Map<Measure, Double> limits() throws IOException {
    double cipher = mode == Mode.TLS ? BareCipher.cpuSecondsPerGb() : 0;
    var limits = new HashMap<Measure, Double>();
    try (var bare = batching.bare(mode == Mode.FSYNC ? Job.PIPELINE_AND_SYNC : Job.PIPELINE)) {
      BareCost produce = bare.atFullRate(BARE_PASSES, PASS_BYTES).withCipher(cipher, CIPHER_PASSES);
      limits.putAll(figures(mode == Mode.UNTIL_WARM ? WARM : THIRD, produce));
    }
    if (mode.hasConsumer()) {
      try (var file = new BareFetch(TestHosts.network(), PASSES_PER_GB * PASS_BYTES)) {
        limits.putAll(figures(READ, file.fromPageCache().withCipher(cipher, 1)));
      }
    }
    return limits;
  }

  private final class Clients {
    private final Cluster cluster;
    private final ReplicatedTopic topic;
    private final Load load;
    private long records;

    Clients(Cluster cluster, ReplicatedTopic topic, Load load) {
      this.cluster = cluster;
      this.topic = topic;
      this.load = load;
    }

    /** 1 GB. The processor time includes the pauses between passes, in which compilers go on. */
    WarmUp.Window produce() throws Exception {
      CpuTime before = CpuTime.of(cluster.nodes());
      long written = 0;
      double ms = 0;
      for (int pass = 0; pass < PASSES_PER_GB; pass++) {
        PageCache.empty();
        long begin = System.nanoTime();
        written += load.produce(topic.name(), PASS_BYTES, batching.bytes(), "none");
        ms += Figures.sinceMs(begin);
      }
      CpuTime cpu = CpuTime.of(cluster.nodes()).minus(before);
      records += written;
      topic.check(records);
      return new WarmUp.Window(written, ms / 1e3, cpu);
    }

    /** All records that were produced. */
    WarmUp.Window consume() {
      CpuTime before = CpuTime.of(cluster.nodes());
      double ms = load.consume(topic.name(), records * Load.RECORD_BYTES);
      return new WarmUp.Window(records, ms / 1e3, CpuTime.of(cluster.nodes()).minus(before));
    }
  }
}
