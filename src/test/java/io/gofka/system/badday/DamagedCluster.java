package io.gofka.system.badday;

import static io.gofka.system.KafkaClients.get;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.system.KafkaClients;
import io.gofka.system.Step;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.S3Server;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Controller 1, brokers 101 and 102, a bucket, and a second cluster as the source of mirrors.
 * Commands and requests go to broker 101. Every partition has one replica and two records. There is
 * no authorizer, because the dashboard would then need a login.
 *
 * <ul>
 *   <li>The topics of {@link #SPLIT} have partition 0 on broker 101, and partition 1 on broker 102.
 *   <li>The topics of {@link #WHOLE} and {@link #TIERED} have one partition, on broker 101. The
 *       records of the tiered topics are only in the bucket.
 *   <li>Broker 102 has {@code _schemas} and {@code shop.streams}.
 *   <li>The groups of {@link #GROUPS} have read one record of each partition of {@code lone} and
 *       {@code archive}. Broker 102 coordinates {@code stranded}, and broker 101 the other groups.
 *   <li>The transactions {@code open} and {@code ended} are open in the topic {@code pending};
 *       broker 101 coordinates both.
 *   <li>The mirrors of {@link #MIRRORS} copy one topic each.
 *   <li>Broker 101 has an empty set-aside folder of {@code gone-0}.
 * </ul>
 */
final class DamagedCluster implements AutoCloseable {
  private static final List<String> SPLIT =
      List.of(
          "lone",
          "deleted",
          "grown",
          "trimmed",
          "written",
          "timed",
          "page-deleted",
          "page-grown",
          "page-trimmed");
  private static final List<String> WHOLE = List.of("fine", "speed", "pending", "page-emptied");
  private static final List<String> TIERED = List.of("archive", "archive-deleted");
  private static final List<String> GROUPS =
      List.of(
          "billing", "rewound", "unwanted", "page-moved", "page-unwanted", "reader", "stranded");
  private static final List<String> TRANSACTIONS = List.of("open", "ended");
  private static final List<String> MIRRORS = List.of("kept", "promoted", "removed");

  private static final int HEALTHY = Cluster.FIRST_BROKER_ID;
  private static final int DAMAGED = HEALTHY + 1;
  private static final String NEVER = String.valueOf(Hang.NEVER_MS);

  private final HttpClient http = HttpClient.newHttpClient();
  private final Situation situation;
  private final Path files;
  private final S3Server bucket;
  private final Cluster cluster;
  private final Broker source;
  private Runnable thaw = () -> {};

  /**
   * @param files an empty folder
   */
  DamagedCluster(Situation situation, Path files) throws IOException {
    this.situation = situation;
    this.files = files;
    this.bucket = S3Server.rclone();
    Map<String, String> variables = new HashMap<>(bucket.environment());
    variables.put("CHAOS_ENABLED", "true");
    this.cluster = Cluster.separate(1, 2, settings(), each -> new GofkaProcess(each, variables));
    this.source = new GofkaProcess(lenient(situation.word() + "-source"));
  }

  private static BrokerSettings lenient(String name) {
    return BrokerSettings.ofCluster(name, "256m")
        .with("group.initial.rebalance.delay.ms", "0")
        .allowingInLog("has been blocked for")
        .allowingInLog("VertxException: Thread blocked");
  }

  private BrokerSettings settings() {
    BrokerSettings settings =
        lenient(situation.word())
            .withJvmOption("-Daws.disableEc2Metadata=true")
            .withJvmOption("-Dgofka.dashboard.timeout.ms=" + timeout().toMillis())
            .with("broker.session.timeout.ms", NEVER) // A frozen broker stays a leader.
            .with("transaction.max.timeout.ms", NEVER)
            .with("default.replication.factor", "1")
            .with("min.insync.replicas", "1")
            .with("offsets.topic.replication.factor", "1")
            .with("transaction.state.log.replication.factor", "1")
            .with("transaction.state.log.min.isr", "1")
            .with("log.retention.check.interval.ms", "1000");
    if (situation == Situation.NO_BUCKET) {
      settings =
          settings.allowingInLog(
              "can't be read from the bucket.* (hasn't answered|haven't arrived) in time");
    }
    for (var setting : bucket.settings().entrySet()) {
      settings = settings.with(setting.getKey(), setting.getValue());
    }
    return settings;
  }

  /** Starts the nodes, fills the cluster, and causes the situation. */
  void start() throws Exception {
    Files.writeString(files.resolve("lines.txt"), "a\nb\n");
    Files.writeString(files.resolve("password.txt"), "a long password\n");
    Files.writeString(files.resolve("applied.yaml"), "topics:\n  applied:\n    partitions: 1\n");
    Files.writeString(files.resolve("order.avsc"), "\"string\"");
    source.prepare();
    source.launch();
    cluster.start();
    Files.createDirectory(
        cluster.node(HEALTHY).dataDir().resolve("logs/gone-0." + "0".repeat(31) + "1-stray"));
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()))) {
      createTopics(admin);
      write();
      commit(admin);
      prepare("gofka schemas take-over --yes");
      prepare("gofka schemas register order {files}/order.avsc");
      prepare("gofka schemas register outdated {files}/order.avsc");
      prepare("gofka schemas register page-outdated {files}/order.avsc");
      prepare("gofka users set leaving --new-password-file {files}/password.txt");
      prepare("gofka users set page-removed --new-password-file {files}/password.txt");
      prepare("gofka quotas set user=leaving producer_byte_rate=1MiB");
      createMirrors();
      for (String topic : TIERED) {
        var first = new TopicPartition(topic, 0);
        Await.until(
            topic + " is only in the bucket",
            () ->
                get(admin.listOffsets(Map.of(first, OffsetSpec.earliestLocal())).all())
                        .get(first)
                        .offset()
                    == 2);
      }
      damage(admin);
    }
  }

  private void createTopics(Admin admin) throws Exception {
    var split = Map.of(0, List.of(HEALTHY), 1, List.of(DAMAGED));
    var compact = Map.of("cleanup.policy", "compact");
    var onlyInTheBucket =
        Map.of(
            "remote.storage.enable", "true",
            "gofka.remote.upload.ms", "1",
            "local.retention.ms", "1",
            "retention.ms", "-1");
    List<NewTopic> topics = new ArrayList<>();
    SPLIT.forEach(name -> topics.add(new NewTopic(name, split)));
    WHOLE.forEach(name -> topics.add(on(HEALTHY, name)));
    TIERED.forEach(name -> topics.add(on(HEALTHY, name).configs(onlyInTheBucket)));
    topics.add(on(DAMAGED, "_schemas").configs(compact));
    topics.add(on(DAMAGED, "shop.streams").configs(compact));
    topics.add(placed("__consumer_offsets", GROUPS, "stranded").configs(compact));
    topics.add(placed("__transaction_state", TRANSACTIONS, "stranded").configs(compact));
    get(admin.createTopics(topics).all());
  }

  private static NewTopic on(int broker, String name) {
    return new NewTopic(name, Map.of(0, List.of(broker)));
  }

  /**
   * A coordinator's topic in which broker 102 has the partition of one key, and of no other key.
   */
  private static NewTopic placed(String name, List<String> keys, String onDamaged) {
    for (int count = 2; ; count++) {
      int partitions = count;
      int damaged = Math.abs(onDamaged.hashCode() % partitions);
      if (keys.stream()
          .filter(key -> !key.equals(onDamaged))
          .noneMatch(key -> Math.abs(key.hashCode() % partitions) == damaged)) {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
          replicas.put(partition, List.of(partition == damaged ? DAMAGED : HEALTHY));
        }
        return new NewTopic(name, replicas);
      }
    }
  }

  private void write() {
    List<TopicPartition> partitions = new ArrayList<>();
    List.of(SPLIT, WHOLE, TIERED)
        .forEach(names -> names.forEach(name -> partitions.add(new TopicPartition(name, 0))));
    SPLIT.forEach(name -> partitions.add(new TopicPartition(name, 1)));
    try (var producer = KafkaClients.producer(bootstrap(), Map.of())) {
      for (TopicPartition to : partitions) {
        for (String value : List.of("first of " + to, "second of " + to)) {
          var _ = producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value));
        }
      }
    }
    for (String id : TRANSACTIONS) {
      var settings = Map.of("transactional.id", id, "transaction.timeout.ms", NEVER);
      var producer = KafkaClients.producer(bootstrap(), settings);
      producer.initTransactions();
      producer.beginTransaction();
      var _ = producer.send(new ProducerRecord<>("pending", id));
      producer.flush();
      producer.close(Duration.ZERO); // Leaves the transaction open.
    }
  }

  private static void commit(Admin admin) throws Exception {
    var one = new OffsetAndMetadata(1);
    var offsets =
        Map.of(
            new TopicPartition("lone", 0), one,
            new TopicPartition("lone", 1), one,
            new TopicPartition("archive", 0), one);
    for (String group : GROUPS) {
      get(admin.alterConsumerGroupOffsets(group, offsets).all());
    }
  }

  /** Each mirrored topic has two partitions, so that each broker leads a partition. */
  private void createMirrors() throws Exception {
    source.awaitReady();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", source.bootstrap()))) {
      var topics = MIRRORS.stream().map(name -> new NewTopic("of-" + name, 2, (short) 1)).toList();
      get(admin.createTopics(topics).all());
    }
    for (String name : MIRRORS) {
      prepare("gofka mirror create " + name + " --source {source} --topics of-" + name);
    }
    MIRRORS.forEach(name -> prepare("gofka topics of-" + name));
  }

  private void damage(Admin admin) {
    switch (situation) {
      case OFFLINE -> {
        cluster.node(DAMAGED).stop();
        Await.until("broker 102 is fenced", () -> get(admin.describeCluster().nodes()).size() == 1);
      }
      case FROZEN -> {
        cluster.node(DAMAGED).pause();
        thaw = cluster.node(DAMAGED)::resume;
      }
      case NO_CONTROLLER -> cluster.node(1).kill();
      case NO_BUCKET -> {
        bucket.pause();
        thaw = bucket::resume;
      }
    }
  }

  private void prepare(String line) {
    String[] answer = {""};
    Await.slowlyUntil(
        () -> line + " succeeds: " + answer[0],
        () -> {
          answer[0] = run(line);
          return answer[0].startsWith("0 ");
        });
  }

  /** Only a silent node or bucket needs a timer to be recognized. */
  private Duration timeout() {
    return situation == Situation.OFFLINE
        ? Duration.ofMillis(Hang.NEVER_MS)
        : Hang.LIMIT.minusSeconds(30);
  }

  private String bootstrap() {
    return cluster.node(HEALTHY).bootstrap();
  }

  private String page() {
    return cluster.node(HEALTHY).httpAddress();
  }

  /**
   * Runs the line of a {@link Step}. It may contain {@code {files}}, {@code {source}}, {@code
   * {page}}, and {@code {reading}}: a timeout that is short if it is meant to expire.
   *
   * @return the exit code or status, a space, and the output
   */
  String run(String step) throws IOException, InterruptedException {
    String line =
        step.replace("{files}", files.toString())
            .replace("{source}", source.bootstrap())
            .replace("{page}", page())
            .replace(
                "{reading}", situation == Situation.NO_BUCKET ? "20" : "" + timeout().toSeconds());
    return line.startsWith("gofka ") ? command(line) : request(line);
  }

  private String command(String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.remove(0);
    if (!words.contains("--page")) {
      words.addAll(List.of("--bootstrap", bootstrap()));
    }
    if (!words.contains("--page") && !words.contains("--timeout")) {
      words.addAll(List.of("--timeout", String.valueOf(timeout().toSeconds())));
    }
    CommandLineCalls calls = new CommandLineCalls();
    return calls.run(words) + " " + calls.out + calls.err;
  }

  private String request(String line) throws IOException, InterruptedException {
    String[] parts = line.split(" ", 3);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(page() + "/api/v1" + parts[1]))
            .header("Content-Type", "application/json")
            .method(parts[0], BodyPublishers.ofString(parts.length > 2 ? parts[2] : "", UTF_8))
            .timeout(Hang.LIMIT)
            .build();
    var response = http.send(request, BodyHandlers.ofString(UTF_8));
    return response.statusCode() + " " + response.body();
  }

  /** The nodes are killed, because a clean stop would wait for what is missing. */
  @Override
  public void close() {
    try (bucket;
        source;
        cluster) {
      thaw.run();
      cluster.nodes().stream().filter(Broker::isRunning).forEach(Broker::kill);
    }
  }
}
