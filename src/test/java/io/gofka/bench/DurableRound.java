package io.gofka.bench;

import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * What it costs that an acknowledged record is on disk: keyed records, offset commits and
 * transactions, with the writes that reach the device. Apache Kafka is measured with its defaults,
 * and then with {@code flush.messages=1}. Gofka's figures stand beside both.
 *
 * @param onVolumes whether each node has a {@link Volume}, in place of the machine's disk
 */
record DurableRound(int nodes, boolean onVolumes) implements Round {
  private static final String ONLY = System.getenv().getOrDefault("BENCH_ONLY", ".*");
  private static final List<Integer> PARTITIONS =
      Stream.of(1, 100, 1_000, 5_000).filter(count -> topic(count).matches(ONLY)).toList();
  private static final int RECORDS_PER_SECOND = 2_000;

  private static final int WARM_UP_SECONDS = Scale.of(10);

  /** Longer than the kernel keeps written pages, so that their write-back counts. */
  private static final int STEADY_SECONDS = Scale.of(35);

  private static final Duration RUSH = Scale.of(Duration.ofSeconds(5));
  private static final long MAX_RUSH_RECORDS = Scale.of(300_000L);
  private static final int ROUND_TRIPS = Scale.of(300);
  private static final String WITH_FLUSH = "Kafka with `flush.messages=1`, ";

  static Map<String, DurableRound> byName() {
    var all = new LinkedHashMap<String, DurableRound>();
    all.put("durable", new DurableRound(1, false));
    all.put("durable-volume", new DurableRound(1, true));
    all.put("durable-three", new DurableRound(ReplicatedTopic.NODES, false));
    all.put("durable-three-volume", new DurableRound(ReplicatedTopic.NODES, true));
    return all;
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings settings, Function<BrokerSettings, Broker> process)
      throws Exception {
    if (nodes == 1) {
      try (Broker broker = process.apply(settings)) {
        return measure(List.of(broker), broker::start, broker.bootstrap());
      }
    }
    try (Cluster cluster = TestHosts.cluster(settings, process)) {
      return measure(List.copyOf(cluster.nodes()), cluster::start, cluster.bootstrap());
    }
  }

  private Map<Measure, Double> measure(List<Broker> brokers, Runnable start, String bootstrap)
      throws Exception {
    List<Volume> volumes = new ArrayList<>();
    try {
      for (Broker broker : brokers) {
        if (onVolumes) {
          volumes.add(new Volume(broker.dataDir()));
        }
        broker.prepare();
      }
      start.run();
      return new Clients(this, brokers, bootstrap).measureAll();
    } finally {
      brokers.stream().filter(Broker::isRunning).forEach(Broker::kill);
      for (Volume volume : volumes) {
        volume.close();
      }
    }
  }

  private static String topic(int partitions) {
    return "keyed-" + partitions;
  }

  private String title() {
    return "%s on %s, "
        .formatted(
            nodes == 1 ? "One node" : "Three nodes",
            onVolumes ? Volume.TITLE : "the machine's disk");
  }

  private interface Work {
    void run(int steadySeconds) throws Exception;
  }

  private static final class Clients {
    private final DurableRound round;
    private final List<Broker> brokers;
    private final String bootstrap;
    private final Set<String> devices = new TreeSet<>();
    private final Map<String, Long> sent = new HashMap<>();
    private final Map<Measure, Double> results = new LinkedHashMap<>();
    private final Map<Measure, Double> byDefault = new LinkedHashMap<>();
    private final Map<Measure, Double> withFlush = new LinkedHashMap<>();

    Clients(DurableRound round, List<Broker> brokers, String bootstrap) throws IOException {
      this.round = round;
      this.brokers = brokers;
      this.bootstrap = bootstrap;
      for (Broker broker : brokers) {
        devices.add(Volume.deviceOf(broker.dataDir()));
      }
    }

    Map<Measure, Double> measureAll() throws Exception {
      if ("commits".matches(ONLY)) {
        createTopic("small", 3);
        measure(
            _ -> {
              commitOffsets();
              commitTransactions();
            });
      }
      for (int partitions : PARTITIONS) {
        createTopic(topic(partitions), partitions);
        measure(steadySeconds -> produce(partitions, steadySeconds));
      }
      byDefault.putAll(withFlush);
      return byDefault;
    }

    private void measure(Work work) throws Exception {
      work.run(STEADY_SECONDS);
      copyResults(byDefault, "");
      if (brokers.getFirst() instanceof ApacheKafkaProcess) {
        alterFlush(AlterConfigOp.OpType.SET);
        work.run(WARM_UP_SECONDS); // No pages are left for a write-back.
        alterFlush(AlterConfigOp.OpType.DELETE);
      }
      copyResults(withFlush, WITH_FLUSH);
      results.clear();
    }

    private void copyResults(Map<Measure, Double> target, String peer) {
      results.forEach(
          (measure, value) -> {
            String title = round.title() + peer + measure.title();
            target.put(new Measure(title, measure.unit(), measure.goal(), measure.part()), value);
          });
    }

    private void alterFlush(AlterConfigOp.OpType how) throws Exception {
      var allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
      var change = new AlterConfigOp(new ConfigEntry("log.flush.interval.messages", "1"), how);
      try (Admin admin = new Load(bootstrap).admin()) {
        admin.incrementalAlterConfigs(Map.of(allBrokers, List.of(change))).all().get();
      }
    }

    private void produce(int partitions, int steadySeconds) throws Exception {
      String topic = topic(partitions);
      String title = "keyed records, partitions: " + partitions + ": ";
      try (var load = new KeyedLoad(bootstrap, topic)) {
        load.sendToEachPartition();
        var unusedRate = load.atFullSpeed(RUSH, MAX_RUSH_RECORDS);
        var unusedTimes = load.nanosAtRate(RECORDS_PER_SECOND, WARM_UP_SECONDS);
        steady(title + "2,000 a second, ", load, steadySeconds);
        results.put(
            Measure.atLeast(title + "full speed", "records/s", 1),
            load.atFullSpeed(RUSH, MAX_RUSH_RECORDS));
        new Load(bootstrap).checkStored(topic, sent.merge(topic, load.sent(), Long::sum));
      }
    }

    private void steady(String title, KeyedLoad load, int seconds) throws Exception {
      CpuTime cpu = CpuTime.of(brokers);
      double writes = writesPerNode();
      long begin = System.nanoTime();
      long[] nanos = load.nanosAtRate(RECORDS_PER_SECOND, seconds);
      note(title + "median", "ms", nanos[nanos.length / 2] / 1e6);
      note(title + "p99", "ms", nanos[nanos.length * 99 / 100] / 1e6);
      note(
          title + "each second, a node's device gets",
          "writes",
          (writesPerNode() - writes) * 1e3 / Figures.sinceMs(begin));
      results.putAll(
          CpuTime.of(brokers)
              .minus(cpu)
              .per(nanos.length / 1e6)
              .as(Measure.atMost(title + "CPU per record", "µs", 0.7)));
    }

    private void commitOffsets() throws Exception {
      Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "group.id", "commits");
      try (var consumer =
          new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
        var offsets = Map.of(new TopicPartition("small", 0), new OffsetAndMetadata(0));
        oneAfterAnother("offset commits", () -> consumer.commitSync(offsets));
      }
    }

    private void commitTransactions() throws Exception {
      Map<String, Object> settings =
          Map.of("bootstrap.servers", bootstrap, "transactional.id", "commits");
      try (var producer =
          new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
        producer.initTransactions();
        oneAfterAnother(
            "transactions of one record",
            () -> {
              producer.beginTransaction();
              producer.send(new ProducerRecord<>("small", new byte[Load.RECORD_BYTES]));
              producer.flush(); // On busy cores, the client's commit can overtake the record.
              producer.commitTransaction();
            });
      }
    }

    private void oneAfterAnother(String load, Runnable call) throws IOException {
      var unusedWarmUp = millisecondsOf(call);
      double writes = writesPerNode();
      String title = load + ", one after another: ";
      note(title + "median", "ms", Figures.median(millisecondsOf(call)));
      note(title + "a node's device gets", "writes", (writesPerNode() - writes) / ROUND_TRIPS);
    }

    private static double[] millisecondsOf(Runnable call) {
      double[] took = new double[ROUND_TRIPS];
      for (int i = 0; i < took.length; i++) {
        long begin = System.nanoTime();
        call.run();
        took[i] = Figures.sinceMs(begin);
      }
      return took;
    }

    private void createTopic(String name, int partitions) throws Exception {
      var topic =
          new NewTopic(name, partitions, (short) round.nodes)
              .configs(Map.of("min.insync.replicas", round.nodes == 1 ? "1" : "2"));
      try (Admin admin = new Load(bootstrap).admin()) {
        admin.createTopics(List.of(topic)).all().get();
      }
    }

    private double writesPerNode() throws IOException {
      double writes = 0;
      for (String device : devices) {
        writes += Volume.writesOf(device);
      }
      return writes / round.nodes;
    }

    private void note(String title, String unit, double value) {
      results.put(Measure.forInformation(title, unit), value);
    }
  }
}
