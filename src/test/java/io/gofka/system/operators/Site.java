package io.gofka.system.operators;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.cli.CommandLineCalls;
import io.gofka.system.operators.Step.Ending;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** One cluster as its operator reaches it: processes, Kafka's admin client and the command line. */
final class Site implements AutoCloseable {

  /** A dynamic setting whose exact value doesn't matter. */
  private static final String COUNTER = "max.connections";

  record Printed(int exitCode, String out, String err) {}

  final List<Broker> nodes;
  private Admin admin;
  private int counter = 1_000_000;

  Site(S3Server server, BrokerSettings settings, int size) {
    nodes =
        size == 1
            ? List.of(server.node(settings))
            : List.copyOf(Cluster.combined(size, settings, server::node).nodes());
  }

  /** Ids begin at 1, and wrap around. */
  Broker node(int id) {
    return nodes.get(Math.floorMod(id - 1, nodes.size()));
  }

  private List<Broker> running() {
    return nodes.stream().filter(Broker::isRunning).toList();
  }

  String bootstrap() {
    return running().stream().map(Broker::bootstrap).collect(Collectors.joining(","));
  }

  Admin admin() {
    if (admin == null) {
      admin =
          Admin.create(
              Map.of(
                  "bootstrap.servers",
                  bootstrap(),
                  "retry.backoff.ms",
                  "20",
                  "enable.metrics.push",
                  "false",
                  "default.api.timeout.ms",
                  "" + LIMIT.toMillis()));
    }
    return admin;
  }

  /** Starts the nodes that don't run. */
  void start() {
    launch(nodes);
    awaitMetadata();
    awaitReplicas();
  }

  /** Waits only until the nodes are ready. */
  static void launch(List<Broker> some) {
    List<Broker> stopped = some.stream().filter(node -> !node.isRunning()).toList();
    stopped.forEach(Broker::launch);
    stopped.forEach(Broker::awaitReady);
  }

  void end(Ending ending) {
    end(running(), ending);
  }

  void end(List<Broker> some, Ending ending) {
    if (admin != null) {
      admin.close(Duration.ZERO);
      admin = null;
    }
    if (ending == Ending.KILL) {
      some.forEach(Broker::kill);
    } else {
      some.forEach(Broker::terminate);
      some.forEach(Broker::stop);
    }
  }

  /**
   * Reads from the bucket fail, with an error in the log, until the leader has made the manifest.
   */
  void expectMissingManifest() {
    allowInLog("read from the bucket\\. The object \\S+\\.manifest is missing");
  }

  void allowInLog(String pattern) {
    nodes.forEach(node -> node.allowInLog(pattern));
  }

  /** Waits until each broker knows all changes so far: it shows a change that was made later. */
  void awaitMetadata() {
    String value = "" + ++counter;
    Await.until("a controller takes a change", () -> alter(broker(""), Map.of(COUNTER, value)));
    Await.until(
        "all brokers have the latest metadata",
        () -> {
          var brokers =
              admin().describeCluster().nodes().get().stream()
                  .map(it -> broker(it.idString()))
                  .toList();
          return brokers.size() == nodes.size()
              && admin().describeConfigs(brokers).all().get().values().stream()
                  .allMatch(it -> value.equals(it.get(COUNTER).value()));
        });
  }

  /**
   * Steps wait for this before they end nodes, because a topic may allow unclean elections. {@link
   * Step.Moment} has the cases with replicas that are behind.
   */
  void awaitReplicas() {
    Await.until(
        "all replicas are in sync",
        () ->
            admin()
                .describeTopics(
                    admin().listTopics(new ListTopicsOptions().listInternal(true)).names().get())
                .allTopicNames()
                .get()
                .values()
                .stream()
                .flatMap(it -> it.partitions().stream())
                .allMatch(it -> it.leader() != null && it.isr().size() == it.replicas().size()));
  }

  static ConfigResource broker(String id) {
    return new ConfigResource(ConfigResource.Type.BROKER, id);
  }

  static ConfigResource topic(String name) {
    return new ConfigResource(ConfigResource.Type.TOPIC, name);
  }

  /** Returns false if the cluster refuses the combination of settings. */
  boolean alter(ConfigResource resource, Map<String, String> settings) throws Exception {
    List<AlterConfigOp> changes = new ArrayList<>();
    settings.forEach(
        (name, value) ->
            changes.add(
                new AlterConfigOp(
                    new ConfigEntry(name, value),
                    value.equals(Step.DEFAULT)
                        ? AlterConfigOp.OpType.DELETE
                        : AlterConfigOp.OpType.SET)));
    return request(
        () -> admin().incrementalAlterConfigs(Map.of(resource, changes)).all(),
        InvalidConfigurationException.class,
        InvalidRequestException.class);
  }

  /** Like {@link #succeeds}, and repeats a request whose outcome is unknown, as in an election. */
  static boolean request(Supplier<Future<?>> request, Class<?>... errors) throws Exception {
    long start = System.nanoTime();
    while (true) {
      try {
        return succeeds(request.get(), errors);
      } catch (ExecutionException failed) {
        if (!(failed.getCause() instanceof RetriableException)
            || System.nanoTime() - start > LIMIT.toNanos()) {
          throw failed;
        }
      }
    }
  }

  /** Returns false after one of the given errors, and throws any other. */
  static boolean succeeds(Future<?> answer, Class<?>... errors) throws Exception {
    try {
      answer.get();
      return true;
    } catch (ExecutionException failed) {
      if (List.of(errors).contains(failed.getCause().getClass())) {
        return false;
      }
      throw failed;
    }
  }

  TopicSettings settings(String name) throws Exception {
    Map<String, String> values = new TreeMap<>();
    admin()
        .describeConfigs(List.of(topic(name)))
        .all()
        .get()
        .get(topic(name))
        .entries()
        .forEach(it -> values.put(it.name(), it.value()));
    return new TopicSettings(values);
  }

  /** The settings that were set on a topic, or for all brokers. */
  Map<String, String> ownSettings(ConfigResource resource) throws Exception {
    ConfigSource own =
        resource.type() == ConfigResource.Type.TOPIC
            ? ConfigSource.DYNAMIC_TOPIC_CONFIG
            : ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
    return admin().describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
        .filter(it -> it.source() == own && it.value() != null)
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  Map<String, Uuid> topicIds() throws Exception {
    return admin().listTopics().listings().get().stream()
        .collect(Collectors.toMap(TopicListing::name, TopicListing::topicId));
  }

  boolean hasVote(int id) {
    var quorum = admin().describeMetadataQuorum().quorumInfo().toCompletionStage();
    return quorum.toCompletableFuture().join().voters().stream()
        .anyMatch(it -> it.replicaId() == id);
  }

  /** Whether each partition keeps its minimum of in-sync replicas while the node is down. */
  @SuppressWarnings("ReferenceEquality") // Each node is one object.
  boolean acceptsWritesWithout(TopicModel topic, Broker down) throws Exception {
    long minIsr = topic.settings().number("min.insync.replicas");
    return partitions(topic.name).stream()
        .map(TopicPartitionInfo::replicas)
        .allMatch(
            all -> all.size() > minIsr || all.stream().noneMatch(it -> node(it.id()) == down));
  }

  List<TopicPartitionInfo> partitions(String topic) throws Exception {
    return admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }

  long offset(TopicPartition partition, OffsetSpec spec) throws Exception {
    return admin().listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
  }

  void awaitOffset(TopicPartition partition, OffsetSpec spec, long least) {
    Await.until(
        () ->
            "%s of %s reaches %s; %s"
                .formatted(
                    spec.getClass().getSimpleName(),
                    partition,
                    least,
                    attempt("tiered " + partition.topic())),
        () -> offset(partition, spec) >= least);
  }

  void createTopic(String name, int partitions, Map<String, String> settings) throws Exception {
    var topic = new NewTopic(name, partitions, (short) nodes.size()).configs(settings);
    // Here and below, a repeated request may find its work done.
    request(() -> admin().createTopics(List.of(topic)).all(), TopicExistsException.class);
    awaitMetadata();
  }

  void increasePartitions(String topic, int count) throws Exception {
    var more = Map.of(topic, NewPartitions.increaseTo(count));
    request(() -> admin().createPartitions(more).all(), InvalidPartitionsException.class);
    awaitMetadata();
  }

  void deleteTopic(String topic) throws Exception {
    if (nodes.size() == 1) {
      gofka("topics delete --yes " + topic);
    } else {
      request(
          () -> admin().deleteTopics(List.of(topic)).all(), UnknownTopicOrPartitionException.class);
    }
    awaitMetadata();
  }

  /** A tiered topic's folder in the bucket. */
  String folder(String topic) {
    return new JsonObject(gofka("tiered --json " + topic))
        .getJsonArray("topics")
        .getJsonObject(0)
        .getString("folder");
  }

  /** Runs a command that may fail. */
  Printed attempt(String line) {
    var calls = new CommandLineCalls();
    String options = " --bootstrap " + bootstrap() + " --timeout " + LIMIT.toSeconds();
    int exitCode = calls.run(List.of((line + options).split(" ")));
    return new Printed(exitCode, calls.out.toString(), calls.err.toString());
  }

  /** Runs a command that must succeed, and returns its output. */
  String gofka(String line) {
    Printed printed = attempt(line);
    Violation.unless(printed.exitCode == 0, Rule.COMMAND_FAILED, "gofka " + line + ": " + printed);
    return printed.out;
  }

  /** Runs a command that needs no running node, and must succeed. */
  static void offline(String... arguments) {
    var calls = new CommandLineCalls();
    int exitCode = calls.run(List.of(arguments));
    Violation.unless(exitCode == 0, Rule.COMMAND_FAILED, List.of(arguments) + ": " + calls.err);
  }

  /** Repeats a command until its result is as expected. */
  void awaitCommand(String line, Predicate<Printed> isExpected) {
    Printed[] last = {null};
    Await.slowlyUntil(
        () -> "another result of gofka " + line + " than " + last[0],
        () -> {
          last[0] = attempt(line);
          return isExpected.test(last[0]);
        });
  }

  /** Copies the data directories of the stopped nodes. */
  void saveDisks(Path folder) throws IOException {
    for (int i = 0; i < nodes.size(); i++) {
      replace(folder.resolve("node-" + i), nodes.get(i).dataDir());
    }
  }

  void loadDisks(Path folder) throws IOException {
    for (int i = 0; i < nodes.size(); i++) {
      replace(nodes.get(i).dataDir(), folder.resolve("node-" + i));
    }
  }

  static void replace(Path target, Path source) throws IOException {
    TestFolders.delete(target);
    TestFolders.copy(source, target);
  }

  /**
   * Examines the nodes' logs, and deletes their disks. The site can start again, as a new cluster.
   */
  @Override
  public void close() {
    end(Ending.KILL);
    nodes.forEach(Broker::close);
  }
}
