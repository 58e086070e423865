package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ProcessStats;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What TLS costs a broker: processor time per GB, and many new connections beside the heartbeats of
 * a group member. Both brokers have the same certificate. The clients offer only the cipher suite
 * of the limit.
 */
final class TlsRound {
  private static final Measure PRODUCE = Measure.atMost("TLS: CPU per GB produced", "s", 0.5);
  private static final Measure CONSUME = Measure.atMost("TLS: CPU per GB consumed", "s", 0.7);

  /** Of each phase of new connections. */
  private static final Duration PHASE =
      Duration.ofSeconds(Long.getLong("gofka.bench.seconds", Scale.of(11)));

  private static final long PASS_BYTES = Scale.of(100L << 20);
  private static final int PRODUCE_PASSES = 30;
  private static final int CONSUME_PASSES = 10;
  private static final int BATCH_BYTES = 262_144;
  private static final double GB = 1e9;

  private enum Extent {
    ALL,
    PRODUCE_AND_FULL_HANDSHAKES,
    PRODUCE_AND_CONSUME
  }

  private final Broker broker;
  private final Map<String, Object> client;
  private final Map<Measure, Double> results = new LinkedHashMap<>();

  private TlsRound(Broker broker, Map<String, Object> client) {
    this.broker = broker;
    this.client = client;
  }

  static Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    return run(settings, process, Extent.ALL);
  }

  static Map<Measure, Double> runShort(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    return run(settings, process, Extent.PRODUCE_AND_FULL_HANDSHAKES);
  }

  static Map<Measure, Double> runRecords(
      BrokerSettings settings, Function<BrokerSettings, Broker> process) throws Exception {
    return run(settings, process, Extent.PRODUCE_AND_CONSUME);
  }

  /** The cipher, and the socket and the file without it. */
  static Map<Measure, Double> limits() throws Exception {
    double cipher = BareCipher.cpuSecondsPerGb();
    double produce = BareProduce.toOneNode(BATCH_BYTES, PASS_BYTES).serverCpuPerGb();
    try (var file = new BareFetch(PASS_BYTES)) {
      return Map.of(
          PRODUCE, cipher + produce, CONSUME, cipher + file.fromPageCache().serverCpuPerGb());
    }
  }

  private static Map<Measure, Double> run(
      BrokerSettings settings, Function<BrokerSettings, Broker> process, Extent extent)
      throws Exception {
    var tls = TlsSettings.forHosts(List.of("127.0.0.1"));
    BrokerSettings secured =
        tls.forClients(settings)
            .with("socket.listen.backlog.size", "1024")
            .with("group.initial.rebalance.delay.ms", "0")
            .with("offsets.topic.num.partitions", "1");
    try (Broker broker = process.apply(secured)) {
      broker.start();
      var client = new HashMap<String, Object>(tls.ofClient());
      client.put("bootstrap.servers", broker.bootstrap());
      return new TlsRound(broker, client).measure(extent);
    }
  }

  private Map<Measure, Double> measure(Extent extent) throws Exception {
    var load = new Load(broker.bootstrap(), client);
    load.createTopic("tls");
    passes(
        PRODUCE,
        PRODUCE_PASSES,
        PASS_BYTES,
        () -> load.produce("tls", PASS_BYTES, BATCH_BYTES, "none"));
    load.checkStored("tls", PRODUCE_PASSES * Load.recordsOf(PASS_BYTES));
    if (extent != Extent.PRODUCE_AND_FULL_HANDSHAKES) {
      long bytes = 4 * PASS_BYTES;
      passes(CONSUME, CONSUME_PASSES, bytes, () -> load.consume("tls", bytes));
    }
    if (extent == Extent.PRODUCE_AND_CONSUME) {
      return results;
    }
    load.createTopic("idle");
    var connections = new NewConnections(client, broker.port(), "idle");
    connections.run(PHASE, false); // For the compilers.
    connect(connections, "full handshakes", false);
    if (extent == Extent.ALL) {
      connect(connections, "resumed sessions", true);
    }
    return results;
  }

  /** Only the second half of the passes counts. */
  private void passes(Measure measure, int passes, long passBytes, Runnable pass) {
    int cold = passes / 2;
    CpuTime before = CpuTime.NONE;
    for (int i = 0; i < passes; i++) {
      if (i == cold) {
        before = CpuTime.of(broker);
      }
      pass.run();
    }
    double gigabytes = passBytes * (passes - cold) / GB;
    results.putAll(CpuTime.of(broker).minus(before).per(gigabytes).as(measure));
  }

  private void connect(NewConnections connections, String kind, boolean resume) throws Exception {
    double before = ProcessStats.cpuSeconds(broker.pid());
    NewConnections.Result result = connections.run(PHASE, resume);
    double cpuMs = (ProcessStats.cpuSeconds(broker.pid()) - before) * 1_000;
    results.put(
        Measure.forInformation("TLS: new connections of 1,000 offered, " + kind, "per s"),
        result.connections() / (double) PHASE.toSeconds());
    results.put(
        Measure.forInformation("TLS: CPU per connection, " + kind, "ms"),
        cpuMs / result.connections());
    results.put(
        Measure.forInformation("TLS: slowest heartbeat meanwhile, " + kind, "ms"),
        result.slowestHeartbeatMs());
  }
}
