package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;
import static java.util.stream.Collectors.toMap;

import io.gofka.system.process.Await;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Tiered storage in SeaweedFS behind a proxy that delays each request: rates beside rclone's, and
 * times beside those of an untiered topic. Node 1 leads all partitions.
 */
final class TieredRound {
  /**
   * @param replicaGb of the partition that gets a new replica
   * @param rateGb of each topic that is uploaded and read
   */
  record Size(double replicaGb, double rateGb, int latencySeconds) {
    /** The other sizes and durations follow the size of the new replica. */
    static Size of(double replicaGb) {
      return new Size(replicaGb, replicaGb / 10, (int) Math.max(3, 1.5 * replicaGb));
    }

    long replicaBytes() {
      return (long) (replicaGb * 1e9);
    }

    long rateBytes() {
      return (long) (rateGb * 1e9);
    }

    /** Of 10 GB, half a piece: what waits for its upload on average. */
    long waitingBytes() {
      return replicaBytes() / 150;
    }
  }

  private static final Measure LATENCY =
      Measure.atMost(
          "Produce p99 at 1,000 records/s and 20 MB/s more, beside untiered", "ms", 1.25);

  private static final long DELAY_MS = 50;
  private static final long POLL_MS = 50;
  private static final long BYTES_PER_SECOND = 20_000_000;
  private static final int BATCH_BYTES = 262_144;
  private static final String TIERED = "remote.storage.enable";
  private static final String UPLOAD_MS = "gofka.remote.upload.ms";

  private final Size size;
  private final Contender ours;
  private final Contender others;
  private final List<String> rclone;
  private final String bootstrap;
  private final Admin admin;
  private final Load load;

  private TieredRound(
      Size size,
      Contender ours,
      Contender others,
      List<String> rclone,
      String bootstrap,
      Admin admin) {
    this.size = size;
    this.ours = ours;
    this.others = others;
    this.rclone = rclone;
    this.bootstrap = bootstrap;
    this.admin = admin;
    this.load = new Load(bootstrap);
  }

  static Table runAll(Size size, int rounds) throws Exception {
    var ours = new Contender();
    var others = new Contender();
    var settings = Comparison.GOFKA.with("log.retention.check.interval.ms", "1000");
    for (int i = 1; i <= rounds; i++) {
      try (var server = S3Server.seaweedFs();
          var proxy = new DelayingProxy(server.port(), DELAY_MS);
          var cluster =
              Cluster.combined(
                  2,
                  settings,
                  each -> server.node(each, Map.of("gofka.remote.endpoint", proxy.endpoint())))) {
        cluster.start();
        try (Admin admin = ReplicatedTopic.admin(cluster)) {
          new TieredRound(size, ours, others, rclone(server, proxy), cluster.bootstrap(), admin)
              .run();
        }
      }
      if (Comparison.OTHER_JAR.isPresent()) {
        ClientsRound.startTwoJars(Comparison.OTHER_JAR.get(), ours, others);
      }
    }
    return Table.of("Tiered", ours, "Baseline", others, new Contender());
  }

  /** With its default settings, static keys, and nothing of this machine's. */
  private static List<String> rclone(S3Server server, DelayingProxy proxy) {
    return List.of(
        "env",
        "-i",
        "PATH=" + System.getenv("PATH"),
        "AWS_EC2_METADATA_DISABLED=true",
        "rclone",
        "--config=",
        "--s3-provider=SeaweedFS",
        "--s3-region=us-east-1",
        "--s3-endpoint=" + proxy.endpoint(),
        "--s3-access-key-id=" + server.environment().get("AWS_ACCESS_KEY_ID"),
        "--s3-secret-access-key=" + server.environment().get("AWS_SECRET_ACCESS_KEY"));
  }

  private void run() throws Exception {
    uploadAndRead("warm-up", 4, size.rateBytes() / 2);
    rates("one", 1);
    rates("many", 100);
    latency();
    newReplica();
  }

  private record Seconds(double upload, double read) {}

  /** The upload counts until its last commit. The consumer has Kafka's default fetch sizes. */
  private Seconds uploadAndRead(String topic, int count, long bytes) throws Exception {
    List<TopicPartition> partitions = create(topic, count, Map.of());
    load.checkStored(topic, load.produce(topic, bytes, BATCH_BYTES, "none"));
    double upload = upload(partitions);
    set(topic, Map.of("local.retention.ms", "1"));
    awaitEnd(partitions, OffsetSpec.earliestLocal());
    PageCache.empty();
    return new Seconds(upload, load.consume(topic, bytes) / 1e3);
  }

  /** rclone downloads the topic's pieces, and uploads them to another folder. */
  private void rates(String topic, int count) throws Exception {
    Seconds gofka = uploadAndRead(topic, count, size.rateBytes());
    Path folder = TestFolders.create("rclone");
    String bucket = ":s3:" + S3Server.BUCKET;
    // The cluster's folder, and not the copies below rclone/, which are one level deeper.
    String pieces = "--include=/*/" + topic + "-*/*/*.log";
    PageCache.empty();
    double read = seconds(() -> rclone("copy", pieces, "--fast-list", bucket, folder.toString()));
    try (var files = Files.walk(folder)) {
      if (files.mapToLong(file -> file.toFile().length()).sum() < size.rateBytes()) {
        throw new IllegalStateException("rclone has not copied all of " + topic + " to " + folder);
      }
    }
    PageCache.empty();
    double upload =
        seconds(() -> rclone("copy", "--no-check-dest", folder.toString(), bucket + "/rclone"));
    TestFolders.delete(folder);
    double megabytes = size.rateBytes() / 1e6;
    String of = " of " + count + (count == 1 ? " partition" : " partitions") + ", beside rclone";
    add(Measure.atLeast("Upload" + of, "MB/s", 0.6), megabytes / gofka.upload, megabytes / upload);
    add(Measure.atLeast("Cold read" + of, "MB/s", 0.6), megabytes / gofka.read, megabytes / read);
  }

  private void rclone(String... arguments) {
    List<String> command = new ArrayList<>(rclone);
    command.addAll(List.of(arguments));
    ForkedProcess.Result result = ForkedProcess.run(command, LONG_LIMIT);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(result.all());
    }
  }

  private void latency() throws Exception {
    create("untiered", ReplicatedTopic.NODES, Map.of());
    var tiered = create("tiered", ReplicatedTopic.NODES, Map.of(TIERED, "true", UPLOAD_MS, "2000"));
    p99("untiered"); // Warms up.
    for (int pass = 0; pass < 2; pass++) {
      double untiered = p99("untiered");
      add(LATENCY, p99("tiered"), untiered);
      awaitUploaded(tiered);
    }
  }

  /** Leaves out the first second, in which the producer connects. */
  private double p99(String topic) throws Exception {
    PageCache.empty();
    var partitions =
        IntStream.range(0, ReplicatedTopic.NODES).mapToObj(i -> new TopicPartition(topic, i));
    long otherRecords = sum(partitions.toList(), OffsetSpec.latest());
    var producer = new SteadyProducer(bootstrap, topic, Map.of("linger.ms", 0));
    try (producer) {
      for (int second = 1; second <= size.latencySeconds(); second++) {
        otherRecords += load.produce(topic, BYTES_PER_SECOND, BATCH_BYTES, "none");
        producer.awaitSent(second * SteadyProducer.RECORDS_PER_SECOND);
      }
    }
    load.checkStored(topic, otherRecords + producer.acknowledged());
    return Load.p99Ms(producer.sortedSince(SteadyProducer.RECORDS_PER_SECOND));
  }

  /** The same partition gets a second replica before and after its upload. */
  private void newReplica() throws Exception {
    TopicPartition partition = create("large", 1, Map.of()).get(0);
    long records = load.produce("large", size.replicaBytes(), BATCH_BYTES, "none");
    double untiered = reassign(partition, List.of(1, 2));
    reassign(partition, List.of(1));
    upload(List.of(partition));
    set("large", Map.of(UPLOAD_MS, "3600000"));
    records += load.produce("large", size.waitingBytes(), BATCH_BYTES, "none");
    String title = "New replica of " + size.replicaGb() + " GB in sync, beside untiered";
    add(Measure.atMost(title, "s", 0.1), reassign(partition, List.of(1, 2)), untiered);
    load.checkStored("large", records);
  }

  private double reassign(TopicPartition partition, List<Integer> replicas) throws Exception {
    var target = Map.of(partition, Optional.of(new NewPartitionReassignment(replicas)));
    PageCache.empty();
    return seconds(
        () -> {
          admin.alterPartitionReassignments(target).all().get();
          Await.until(
              partition + " is in sync on " + replicas,
              LONG_LIMIT,
              () -> inSync(partition) == replicas.size());
        });
  }

  private int inSync(TopicPartition partition) throws Exception {
    var topics = admin.describeTopics(Set.of(partition.topic())).allTopicNames().get();
    return topics.get(partition.topic()).partitions().get(0).isr().size();
  }

  private List<TopicPartition> create(String topic, int count, Map<String, String> configs)
      throws Exception {
    var replicas = IntStream.range(0, count).boxed().collect(toMap(i -> i, i -> List.of(1)));
    admin.createTopics(List.of(new NewTopic(topic, replicas).configs(configs))).all().get();
    return IntStream.range(0, count).mapToObj(i -> new TopicPartition(topic, i)).toList();
  }

  private double upload(List<TopicPartition> partitions) throws Exception {
    PageCache.empty();
    return seconds(
        () -> {
          set(partitions.get(0).topic(), Map.of(TIERED, "true", UPLOAD_MS, "1000"));
          awaitUploaded(partitions);
        });
  }

  private void set(String topic, Map<String, String> configs) throws Exception {
    List<AlterConfigOp> changes =
        configs.entrySet().stream()
            .map(config -> new ConfigEntry(config.getKey(), config.getValue()))
            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
            .toList();
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
  }

  /** Until that offset is the end of the log in all partitions. */
  private void awaitEnd(List<TopicPartition> partitions, OffsetSpec spec) throws Exception {
    long end = sum(partitions, OffsetSpec.latest());
    Await.until(
        spec + " of " + partitions,
        LONG_LIMIT,
        () -> {
          Thread.sleep(POLL_MS); // Asking more often would slow the upload down.
          return sum(partitions, spec) == end;
        });
  }

  private void awaitUploaded(List<TopicPartition> partitions) throws Exception {
    long last = sum(partitions, OffsetSpec.latest()) - partitions.size();
    Await.until(
        partitions + " are uploaded",
        LONG_LIMIT,
        () -> sum(partitions, OffsetSpec.latestTiered()) == last);
  }

  private long sum(List<TopicPartition> partitions, OffsetSpec spec) throws Exception {
    var found = admin.listOffsets(partitions.stream().collect(toMap(it -> it, it -> spec)));
    return found.all().get().values().stream().mapToLong(each -> each.offset()).sum();
  }

  private interface Work {
    void run() throws Exception;
  }

  private static double seconds(Work work) throws Exception {
    long begin = System.nanoTime();
    work.run();
    return Figures.sinceMs(begin) / 1e3;
  }

  private void add(Measure measure, double our, double other) {
    ours.add(measure, our);
    others.add(measure, other);
    System.err.println(
        measure.title()
            + ": "
            + Comparison.value(measure, our)
            + "; "
            + Comparison.value(measure, other));
  }
}
