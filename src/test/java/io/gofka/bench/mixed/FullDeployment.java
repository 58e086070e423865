package io.gofka.bench.mixed;

import io.gofka.bench.mixed.Security.User;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;

/**
 * Three secured nodes with a bucket, a fourth node as the source of their mirror, and an
 * application of Gofka Streams.
 */
public final class FullDeployment implements AutoCloseable {
  static final int NODES = 3;

  /** Small limits, so that caches are full and old data is removed within the first minutes. */
  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("auto.create.topics.enable", "false"),
          Map.entry("group.initial.rebalance.delay.ms", "0"),
          Map.entry("log.retention.check.interval.ms", "2000"),
          Map.entry("log.segment.delete.delay.ms", "5000"),
          Map.entry("metadata.log.max.record.bytes.between.snapshots", "262144"),
          Map.entry("gofka.remote.cache.bytes", "8388608"),
          Map.entry("gofka.remote.delete.delay.ms", "60000"),
          Map.entry("offsets.topic.num.partitions", "6"),
          Map.entry("offsets.topic.segment.bytes", "262144"),
          Map.entry("transaction.state.log.num.partitions", "6"),
          Map.entry("transaction.state.log.segment.bytes", "262144"),
          Map.entry("share.coordinator.state.topic.num.partitions", "6"),
          Map.entry("share.coordinator.state.topic.segment.bytes", "262144"));

  private final Security security;
  private final S3Server bucket;
  private final Broker source;
  private final Cluster cluster;
  private final TotalsProcess streams;

  /**
   * Starts only the bucket.
   *
   * @param settings of the three nodes
   */
  public FullDeployment(BrokerSettings settings) throws IOException {
    security = new Security();
    bucket = S3Server.seaweedFs();
    source = node(BrokerSettings.plain("bench-source", "256m").withJvmOption("-Xms256m"));
    BrokerSettings replicated =
        settings.with("default.replication.factor", "3").with("min.insync.replicas", "2");
    cluster = Cluster.combined(NODES, replicated, this::node);
    streams = new TotalsProcess(cluster.bootstrap(), security.clientProperties(User.SHOP));
  }

  private Broker node(BrokerSettings own) {
    // With all of the heap resident from the start, only memory outside the heap can grow.
    BrokerSettings all =
        own.withJvmOption("-XX:+AlwaysPreTouch").withJvmOption("-Daws.disableEc2Metadata=true");
    for (var more : List.of(SETTINGS, security.brokerSettings(), bucket.settings())) {
      for (var setting : more.entrySet()) {
        all = all.with(setting.getKey(), setting.getValue());
      }
    }
    var variables = new HashMap<>(bucket.environment());
    variables.putAll(security.nodeVariables());
    return new GofkaProcess(all, variables);
  }

  /**
   * Starts the processes and their load.
   *
   * @param rate of each kind of work, in records per second
   */
  public MixedLoad start(int rate) throws IOException {
    source.launch();
    cluster.start();
    source.awaitReady();
    try (var admin = new AdminCalls(clients(User.ADMIN), NODES)) {
      admin.createAcls(Security.acls());
      // A node that serves a later topic has the ACLs, too.
      Written later = admin.createTopic("after-the-acls", Map.of());
      admin.offsets(later.partitions(), OffsetSpec.latest());
      admin.deleteTopic(later.topic());
    }
    return FullLoad.start(this, rate);
  }

  public Cluster cluster() {
    return cluster;
  }

  public Broker source() {
    return source;
  }

  public TotalsProcess streams() {
    return streams;
  }

  /** Waits until every node is in the ISR of every partition. */
  public void awaitInSync() {
    try (var admin = new AdminCalls(clients(User.ADMIN), NODES)) {
      admin.awaitInSync();
    }
  }

  Clients clients(User user) {
    return new Clients(cluster.bootstrap(), security.clientSettings(user));
  }

  Clients clientsOfSource() {
    return new Clients(source.bootstrap(), security.clientSettings(User.ADMIN));
  }

  void createMirror(String topic) throws IOException {
    String login = security.clientProperties(User.ADMIN).toString();
    command(
        "mirror",
        "create",
        "old",
        "--topics",
        topic,
        "--source",
        source.bootstrap(),
        "--source-config",
        login);
  }

  void registerSchema(String subject, String jsonSchema) throws IOException {
    Path folder = TestFolders.create("schema");
    Path file = Files.writeString(folder.resolve("schema.json"), jsonSchema);
    command("schemas", "register", subject, file.toString(), "--type", "JSON", "--registry-login");
    TestFolders.delete(folder);
  }

  private void command(String... words) throws IOException {
    List<String> command =
        Java.command(
            "200m", List.of("-XX:TieredStopAtLevel=1", "-jar", GofkaProcess.jar().toString()));
    command.addAll(List.of(words));
    command.addAll(List.of("--bootstrap", cluster.bootstrap()));
    command.addAll(List.of("--command-config", security.clientProperties(User.ADMIN).toString()));
    command.addAll(List.of("--timeout", Long.toString(Clients.LIMIT.toSeconds())));
    ForkedProcess.Result result = ForkedProcess.run(command, Clients.LIMIT);
    if (result.exitCode() != 0) {
      throw new AssertionError("gofka " + String.join(" ", words) + " has failed: " + result.all());
    }
  }

  /** Fails if a process has logged an error. */
  @Override
  public void close() throws IOException {
    try (security;
        bucket;
        source;
        cluster) {
      streams.close();
    }
  }
}
