package io.gofka.bench;

import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * What it costs that an acknowledged record is on disk: keyed records, offset commits and
 * transactions, with the writes that reach the device.
 *
 * @param onVolumes whether each node has a {@link Volume}, in place of the machine's disk
 * @param kafkaSyncs whether Apache Kafka has {@code flush.messages=1}, in place of its defaults
 */
record DurableRound(int nodes, boolean onVolumes, boolean kafkaSyncs) implements Round {
  private static final List<Integer> PARTITIONS = List.of(1, 100, 1_000, 5_000);
  private static final int RECORDS_PER_SECOND = 2_000;

  /** Longer than the kernel keeps written pages, so that their write-back counts. */
  private static final int STEADY_SECONDS = Scale.of(40);

  private static final Duration RUSH = Scale.of(Duration.ofSeconds(10));
  private static final long MAX_RUSH_RECORDS = Scale.of(300_000L);
  private static final int ROUND_TRIPS = Scale.of(2_000);

  /** {@code durable}, with any of {@code -three}, {@code -volume} and {@code -flush}. */
  static Map<String, DurableRound> byName() {
    var all = new LinkedHashMap<String, DurableRound>();
    for (String three : List.of("", "-three")) {
      for (String volume : List.of("", "-volume")) {
        for (String flush : List.of("", "-flush")) {
          int nodes = three.isEmpty() ? 1 : ReplicatedTopic.NODES;
          all.put(
              "durable" + three + volume + flush,
              new DurableRound(nodes, !volume.isEmpty(), !flush.isEmpty()));
        }
      }
    }
    return all;
  }

  @Override
  public Map<Measure, Double> run(BrokerSettings plain, Function<BrokerSettings, Broker> process)
      throws Exception {
    boolean isKafka = plain.equals(Comparison.OTHER) && Comparison.OTHER_JAR.isEmpty();
    BrokerSettings settings =
        isKafka && kafkaSyncs ? plain.with("log.flush.interval.messages", "1") : plain;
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

  private String title(String load) {
    return "%s on %s%s, %s: "
        .formatted(
            nodes == 1 ? "One node" : "Three nodes",
            onVolumes ? Volume.TITLE : "the machine's disk",
            kafkaSyncs ? ", Kafka with `flush.messages=1`" : "",
            load);
  }

  private static final class Clients {
    private final DurableRound round;
    private final List<Broker> brokers;
    private final String bootstrap;
    private final Set<String> devices = new TreeSet<>();
    private final Map<Measure, Double> results = new LinkedHashMap<>();

    Clients(DurableRound round, List<Broker> brokers, String bootstrap) throws IOException {
      this.round = round;
      this.brokers = brokers;
      this.bootstrap = bootstrap;
      for (Broker broker : brokers) {
        devices.add(Volume.deviceOf(broker.dataDir()));
      }
    }

    Map<Measure, Double> measureAll() throws Exception {
      createTopic("small", 3);
      commitOffsets();
      commitTransactions();
      for (int partitions : PARTITIONS) {
        produce(partitions);
      }
      return results;
    }

    private void produce(int partitions) throws Exception {
      String topic = "keyed-" + partitions;
      String title = round.title("keyed records, partitions: " + partitions);
      createTopic(topic, partitions);
      try (var load = new KeyedLoad(bootstrap, topic)) {
        var unusedRate = load.atFullSpeed(RUSH, MAX_RUSH_RECORDS);
        var unusedTimes = load.nanosAtRate(RECORDS_PER_SECOND, STEADY_SECONDS);
        steady(title + "2,000 a second, ", load);
        results.put(
            Measure.atLeast(title + "full speed", "records/s", round.kafkaSyncs ? 5 : 1),
            load.atFullSpeed(RUSH, MAX_RUSH_RECORDS));
        new Load(bootstrap).checkStored(topic, load.sent());
      }
    }

    private void steady(String title, KeyedLoad load) throws Exception {
      CpuTime cpu = CpuTime.of(brokers);
      double writes = writesPerNode();
      long begin = System.nanoTime();
      long[] nanos = load.nanosAtRate(RECORDS_PER_SECOND, STEADY_SECONDS);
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
              producer.commitTransaction();
            });
      }
    }

    private void oneAfterAnother(String load, Runnable call) throws IOException {
      var unusedWarmUp = millisecondsOf(call);
      double writes = writesPerNode();
      String title = round.title(load + ", one after another");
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
