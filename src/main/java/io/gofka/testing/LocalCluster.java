package io.gofka.testing;

import io.gofka.common.TopicPartition;
import io.gofka.node.StartException;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.Mistake;
import io.gofka.node.config.SettingCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** A {@link GofkaCluster}: passes each call to its nodes or to its client. */
final class LocalCluster implements GofkaCluster {

  private static final String NEEDS_KAFKA_NAME =
      " is a name of Gofka's files, but setting takes Kafka's names: see docs/settings.md";

  private static final String NO_HEADERS = "headers must not be null; Map.of() stands for none";

  private final ClusterNodes nodes;
  private final ClusterClient client;
  private final AtomicInteger nextTopic = new AtomicInteger(1);
  private volatile boolean closed;

  private LocalCluster(ClusterNodes nodes, ClusterClient client) {
    this.nodes = nodes;
    this.client = client;
  }

  static GofkaCluster start(ClusterPlan plan, Optional<Path> clusterFile) {
    LoggerFactory.getILoggerFactory(); // It warns when several threads need it first.
    Optional<TestClusterFile> file =
        clusterFile.isEmpty()
            ? Optional.empty()
            : Optional.of(new TestClusterFile(clusterFile.get(), plan.nodes()));
    try (Unfinished start = new Unfinished(ClusterNodes.prepare(plan))) {
      return start.finish(plan.topics(), file);
    } catch (ConfigMistakesException wrong) {
      throw new IllegalArgumentException(byKafkaNames(wrong), wrong);
    } catch (StartException | IOException refused) {
      throw new IllegalStateException("The cluster can't start: " + refused.getMessage(), refused);
    }
  }

  /** As the user has written them. */
  private static String byKafkaNames(ConfigMistakesException wrong) {
    return wrong.mistakes().stream()
        .map(LocalCluster::byKafkaName)
        .collect(Collectors.joining("; "));
  }

  private static String byKafkaName(Mistake mistake) {
    String name = withoutPrefix(mistake.key());
    boolean isNodeSetting =
        SettingCheck.allowed(mistake.key()).isEmpty() && SettingCheck.allowed(name).isPresent();
    return isNodeSetting ? name + NEEDS_KAFKA_NAME : withoutPrefix(mistake.problem());
  }

  private static String withoutPrefix(String setting) {
    return setting.replaceFirst("^kafka\\.", "");
  }

  /** A cluster that is closed again unless it can be used. */
  private static final class Unfinished implements AutoCloseable {
    private final ClusterNodes nodes;
    private Optional<ClusterClient> client = Optional.empty();
    private boolean finished;

    Unfinished(ClusterNodes nodes) {
      this.nodes = nodes;
    }

    GofkaCluster finish(Map<String, Integer> topics, Optional<TestClusterFile> file) {
      CompletableFuture<Void> started = nodes.start();
      ClusterClient own =
          new ClusterClient(nodes.ownClient(), nodes::running); // Loads its classes meanwhile.
      client = Optional.of(own);
      Waiting.await(started, Waiting.START_LIMIT, () -> "The cluster doesn't start");
      if (file.isPresent()) {
        file.get().apply(own, nodes.broker(1).registry());
      }
      topics.forEach((name, partitions) -> own.create(name, partitions, Map.of()));
      finished = true;
      return new LocalCluster(nodes, own);
    }

    @Override
    public void close() throws IOException {
      if (!finished) {
        client.ifPresent(ClusterClient::close);
        nodes.close();
      }
    }
  }

  @Override
  public String bootstrap() {
    return nodes.bootstrap();
  }

  @Override
  public Map<String, String> clientSettings() {
    return nodes.clientSettings(Optional.empty());
  }

  @Override
  public Map<String, String> clientSettings(String user) {
    return nodes.clientSettings(Optional.of(user));
  }

  @Override
  public synchronized String registryUrl() {
    try {
      return nodes().openRegistries();
    } catch (IOException failure) {
      throw new UncheckedIOException("There is no free port for the schema registry", failure);
    }
  }

  @Override
  public String createTopic(int partitions) {
    Set<String> taken = client().topics(); // Of an earlier run, if the folder is kept.
    String name;
    do {
      name = "topic-" + nextTopic.getAndIncrement();
    } while (taken.contains(name));
    client().create(name, partitions, Map.of());
    return name;
  }

  @Override
  public void createTopic(String name, int partitions, Map<String, String> settings) {
    client().createTopic(name, partitions, settings);
  }

  @Override
  public void send(String topic, String key, String value) {
    send(topic, key, value, Map.of());
  }

  @Override
  public void send(String topic, String key, String value, Map<String, String> headers) {
    Map<String, byte[]> encoded = new LinkedHashMap<>();
    Objects.requireNonNull(headers, NO_HEADERS)
        .forEach((name, text) -> encoded.put(name, bytes(text)));
    sendBytes(topic, bytes(key), bytes(value), encoded);
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void sendBytes(String topic, byte[] key, byte[] value, Map<String, byte[]> headers) {
    client().send(topic, key, value, Objects.requireNonNull(headers, NO_HEADERS));
  }

  @Override
  public List<StoredRecord> records(String topic) {
    return client().records(topic);
  }

  @Override
  public List<StoredRecord> awaitRecords(String topic, int count) {
    return awaitRecords(topic, count, Waiting.LIMIT);
  }

  @Override
  public List<StoredRecord> awaitRecords(String topic, int count, Duration limit) {
    return client().awaitRecords(topic, count, limit);
  }

  @Override
  public void awaitConsumed(String group, String topic) {
    client().awaitConsumed(group, topic);
  }

  @Override
  public int leader(String topic, int partition) {
    return client().leader(topic, partition);
  }

  @Override
  public synchronized void kill(int node) {
    Waiting.finish(nodes().broker(node).kill());
  }

  @Override
  public synchronized void restart(int node) {
    ClusterNode broker = nodes().broker(node);
    Waiting.finish(broker.kill());
    Waiting.await(broker.start(), Waiting.LIMIT, () -> "Node " + node + " doesn't start again");
  }

  @Override
  public synchronized void loseDisk(int node) {
    try {
      nodes().loseDisk(node);
    } catch (IOException failure) {
      throw new UncheckedIOException("The files of node " + node + " can't be deleted", failure);
    }
  }

  @Override
  public synchronized void damageRecord(int node, String topic, int partition, long offset) {
    ClusterNode broker = nodes().broker(node);
    if (!broker.isRunning()) {
      throw new IllegalStateException("Node " + node + " is killed. Restart it first");
    }
    var name = new TopicPartition(topic, partition);
    if (!Waiting.await(
        broker.damageRecord(name, offset),
        Waiting.LIMIT,
        () -> "Node " + node + " doesn't answer")) {
      throw new IllegalArgumentException(
          "Node " + node + " has no intact record at offset " + offset + " of " + name);
    }
  }

  @Override
  public void awaitReplicated() {
    if (nodes().running().isEmpty()) {
      throw new IllegalStateException("All nodes are killed. Restart them first");
    }
    client().awaitReplicated();
  }

  @Override
  public void advance(Duration duration) {
    Waiting.await(
        nodes().advance(duration), Waiting.LIMIT, () -> "The nodes don't see the new time");
  }

  /** For the names of parameterized tests, and for debuggers. */
  @Override
  public String toString() {
    return "Gofka cluster at " + bootstrap() + (closed ? " (closed)" : "");
  }

  private ClusterClient client() {
    requireOpen();
    return client;
  }

  private ClusterNodes nodes() {
    requireOpen();
    return nodes;
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("The cluster is closed");
    }
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    client.close();
    try {
      nodes.close();
    } catch (IOException failure) {
      throw new UncheckedIOException("A port can't be given back", failure);
    }
  }
}
