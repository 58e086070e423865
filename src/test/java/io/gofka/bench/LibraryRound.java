package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares the jar {@code gofka-client} with kafka-clients, both against the same Gofka broker. The
 * environment variable {@code BENCH_ONLY} is a regular expression that chooses among names such as
 * {@code lz4-100}, {@code none-1024} and {@code latency}.
 */
final class LibraryRound {
  private static final String ONLY = System.getenv().getOrDefault("BENCH_ONLY", ".*");
  private static final String TOPIC = "records";
  private static final int WARM_UP_LIMIT_MS = Scale.of(15_000);
  private static final long BARE_BYTES = Scale.of(50_000_000L);

  private static final Map<String, String> ONLY_THE_NEWEST =
      Map.of("segment.bytes", Integer.toString(128 << 20), "retention.bytes", "1");

  private static final Measure LATENCY =
      Measure.atMost("End-to-end p99 at 1,000 records/s", "ms", 0.7);
  private static final Records LATENCY_RECORDS = new Records("none", 1_024, Scale.of(60_000));

  /**
   * @param perPass of a producer; a consumer is faster, and each of its passes reads several times
   *     as many
   */
  private record Records(String codec, int bytes, int perPass) {
    String name() {
      return codec + "-" + bytes;
    }

    int perConsumerPass() {
      return perPass * LibraryLoad.PASSES;
    }

    String title(String role) {
      String size = bytes == 1_024 ? "1 KB" : bytes + " B";
      return role + ", " + size + ", " + (codec.equals("none") ? "uncompressed" : codec) + ": ";
    }

    Measure producerCost() {
      return Measure.atMost(title("Producer") + "CPU per record", "µs", 0.9);
    }

    Measure consumerCost() {
      return Measure.atMost(title("Consumer") + "CPU per record", "µs", 0.8);
    }

    Measure rate(String role) {
      return Measure.atLeast(title(role) + "rate", "records/s", 1);
    }
  }

  private static final List<Records> RECORDS =
      List.of(
          new Records("none", 100, Scale.of(400_000)),
          new Records("lz4", 100, Scale.of(400_000)),
          new Records("none", 1_024, Scale.of(80_000)),
          new Records("lz4", 1_024, Scale.of(80_000)));

  /**
   * @param library as {@link Library#open} names it
   */
  private record Client(String title, String library, String classPath, Contender values) {}

  private final Broker broker;
  private final Load load;
  private final List<Client> clients;
  private final Contender limits = new Contender();
  private int topics;

  private LibraryRound(Broker broker, List<Client> clients) {
    this.broker = broker;
    this.load = new Load(broker.bootstrap());
    this.clients = clients;
  }

  static Table runAll(int rounds) throws Exception {
    return run(rounds, ONLY);
  }

  static Table runShort(int rounds) throws Exception {
    return run(rounds, "(?!latency|lz4-100)(?:" + ONLY + ")");
  }

  private static Table run(int rounds, String chosen) throws Exception {
    List<Records> kinds = RECORDS.stream().filter(it -> it.name().matches(chosen)).toList();
    boolean hasLatency = "latency".matches(chosen);
    if (kinds.isEmpty() && !hasLatency) {
      throw new IllegalArgumentException(
          "BENCH_ONLY matches none of " + RECORDS.stream().map(Records::name).toList());
    }
    List<Client> clients = clients();
    try (Broker broker =
        new GofkaProcess(
            Comparison.GOFKA
                .with("log.segment.delete.delay.ms", "0")
                .with("log.retention.check.interval.ms", "200"))) {
      broker.start();
      FsyncLoad.createTopic(
          broker.bootstrap(), LibraryLoad.WARM_UP_TOPIC, LibraryLoad.PARTITIONS, ONLY_THE_NEWEST);
      var round = new LibraryRound(broker, clients);
      for (int i = 0; i < rounds; i++) {
        for (Records records : kinds) {
          round.produceAndConsume(records);
        }
        round.addLimits(kinds);
        if (hasLatency) {
          round.latency();
        }
      }
      Client ours = clients.get(0);
      Client other = clients.get(clients.size() - 1);
      Contender others = clients.size() > 1 ? other.values() : new Contender();
      return Table.of(ours.title(), ours.values(), other.title(), others, round.limits);
    }
  }

  private static List<Client> clients() throws IOException {
    Client ours = gofkaClient("`gofka-client`", GofkaProcess.jar());
    if (Comparison.IS_ALONE) {
      return List.of(ours);
    }
    if (Comparison.OTHER_JAR.isPresent()) {
      Path other = Comparison.OTHER_JAR.get();
      return List.of(ours, gofkaClient(other.getParent().toString(), other));
    }
    String title = "kafka-clients " + Comparison.KAFKA_VERSION;
    return List.of(ours, new Client(title, "kafka", Java.testClassPath(), new Contender()));
  }

  /** The client in the node's jar would have the node's codecs and transport, which users don't. */
  private static Client gofkaClient(String title, Path nodeJar) throws IOException {
    try (var files = Files.list(nodeJar.getParent())) {
      List<Path> jars =
          files
              .filter(it -> it.toString().matches(".*/gofka-client-[\\d.]+(-SNAPSHOT)?\\.jar"))
              .toList();
      if (jars.size() != 1) {
        throw new IllegalStateException(
            "exactly one gofka-client-VERSION.jar must be beside %s, but there are %s; run ./mvnw -DskipTests clean install"
                .formatted(nodeJar, jars));
      }
      String classPath = jars.get(0) + File.pathSeparator + Java.testClassPath();
      return new Client(title, "gofka", classPath, new Contender());
    }
  }

  /** All consumers read the last producer's topic, so that they get the same batches. */
  private void produceAndConsume(Records records) throws Exception {
    var written = new ArrayList<String>();
    for (Client client : clients) {
      String topic = freshTopic();
      written.add(topic);
      PageCache.empty();
      var cost = LibraryLoad.Cost.parse(fork(client, "produce", topic, records, records.perPass()));
      load.checkStored(topic, cost.records());
      add(client, records.rate("Producer"), records.producerCost(), cost);
    }
    for (Client client : clients) {
      String topic = written.get(written.size() - 1);
      String line = fork(client, "consume", topic, records, records.perConsumerPass());
      add(client, records.rate("Consumer"), records.consumerCost(), LibraryLoad.Cost.parse(line));
    }
    for (String topic : written) {
      load.deleteTopic(topic);
    }
  }

  private static void add(Client client, Measure rate, Measure cpu, LibraryLoad.Cost cost) {
    client.values().add(rate, cost.recordsPerSecond());
    cost.microsPerRecord().as(cpu).forEach(client.values()::add);
  }

  /** The limit of uncompressed records is the socket alone. With lz4, it is the codec alone. */
  private void addLimits(List<Records> kinds) throws Exception {
    double send = BareProduce.toOneNode(KafkaLibrary.BATCH_BYTES, BARE_BYTES).clientCpuPerGb();
    double receive;
    try (var file = new BareFetch(BARE_BYTES)) {
      receive = file.fromPageCache().clientCpuPerGb();
    }
    for (Records records : kinds) {
      if (records.codec().equals("none")) {
        addLimits(records, send, receive);
      } else {
        BareLz4 lz4 = BareLz4.of(Payloads.of(records.bytes()));
        addLimits(records, lz4.compressPerGb(), lz4.decompressPerGb());
      }
    }
  }

  private void addLimits(Records records, double producerPerGb, double consumerPerGb) {
    limits.add(records.producerCost(), producerPerGb * records.bytes() / 1e3);
    limits.add(records.consumerCost(), consumerPerGb * records.bytes() / 1e3);
  }

  private void latency() throws Exception {
    for (Client client : clients) {
      String topic = freshTopic();
      String p99 = fork(client, "latency", topic, LATENCY_RECORDS, LATENCY_RECORDS.perPass());
      load.checkStored(topic, LATENCY_RECORDS.perPass());
      client.values().add(LATENCY, Double.parseDouble(p99));
      load.deleteTopic(topic);
    }
  }

  private String freshTopic() throws Exception {
    String name = TOPIC + "-" + topics++;
    FsyncLoad.createTopic(broker.bootstrap(), name, LibraryLoad.PARTITIONS, Map.of());
    return name;
  }

  /** Returns the last line that {@link LibraryLoad} has printed. */
  private String fork(Client client, String task, String topic, Records records, int count) {
    List<String> command = Java.command("512m", List.of(CpuTime.KEEP_COMPILER_THREADS));
    command.addAll(List.of("-cp", client.classPath(), LibraryLoad.class.getName()));
    command.addAll(List.of(client.library(), broker.bootstrap(), task, topic, records.codec()));
    command.addAll(List.of(Integer.toString(records.bytes()), Integer.toString(count)));
    command.add(Integer.toString(WARM_UP_LIMIT_MS));
    ForkedProcess.Result result = ForkedProcess.run(command, LONG_LIMIT);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(client.title() + " has failed: " + result.all());
    }
    List<String> lines = result.out().strip().lines().toList();
    String last = lines.get(lines.size() - 1);
    System.err.println(client.title() + " " + task + " " + records.name() + ": " + last);
    return last;
  }
}
