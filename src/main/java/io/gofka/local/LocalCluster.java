package io.gofka.local;

import io.gofka.common.TopicPartition;
import io.gofka.node.StartException;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.Mistake;
import io.gofka.node.config.SettingCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * A running cluster whose nodes are in this process. Each method returns when its effect can be
 * seen, and may be called from any thread. What doesn't happen in time fails with an {@link
 * AssertionError}.
 */
public final class LocalCluster implements AutoCloseable {

  private static final String NEEDS_KAFKA_NAME =
      " is a name of Gofka's files, but setting takes Kafka's names: see docs/settings.md";

  private final ClusterNodes nodes;
  private final OwnClient client;
  private volatile boolean closed;

  private LocalCluster(ClusterNodes nodes, OwnClient client) {
    this.nodes = nodes;
    this.client = client;
  }

  static LocalCluster start(ClusterPlan plan, Optional<Path> clusterFile) {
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
    private Optional<OwnClient> client = Optional.empty();
    private boolean finished;

    Unfinished(ClusterNodes nodes) {
      this.nodes = nodes;
    }

    LocalCluster finish(Map<String, Integer> topics, Optional<TestClusterFile> file) {
      CompletableFuture<Void> started = nodes.start();
      OwnClient own =
          new OwnClient(nodes.ownClient(), nodes::running); // Loads its classes meanwhile.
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
        client.ifPresent(OwnClient::close);
        nodes.close();
      }
    }
  }

  public String bootstrap() {
    return nodes.bootstrap();
  }

  /** The address for clients of each node, by its number. */
  public SortedMap<Integer, String> addresses() {
    return nodes.addresses();
  }

  /** Empty without {@link LocalClusterBuilder#httpPort}. */
  public Optional<URI> dashboard() {
    return nodes.dashboard();
  }

  /** Sentences about settings that have no effect. */
  public Set<String> notes() {
    return nodes.notes();
  }

  /** The numbers of the nodes that are neither killed nor stopped. */
  public List<Integer> running() {
    return nodes().running();
  }

  /**
   * @param user empty for the first user, if there are users
   */
  public Map<String, String> clientSettings(Optional<String> user) {
    return nodes.clientSettings(user);
  }

  public synchronized String registryUrl() {
    try {
      return nodes().openRegistries();
    } catch (IOException failure) {
      throw new UncheckedIOException("There is no free port for the schema registry", failure);
    }
  }

  public synchronized void kill(int node) {
    Waiting.finish(nodes().broker(node).kill());
  }

  /** Stops a node as SIGTERM does: it hands its partitions over first. */
  public synchronized void stop(int node) {
    Waiting.finish(nodes().broker(node).stop());
  }

  /** Does nothing if the node is running. */
  public synchronized void start(int node) {
    if (!nodes().broker(node).isServing()) {
      restart(node);
    }
  }

  /** Kills the node first if it is running. */
  public synchronized void restart(int node) {
    ClusterNode broker = nodes().broker(node);
    Waiting.finish(broker.kill());
    Waiting.await(broker.start(), Waiting.LIMIT, () -> "Node " + node + " doesn't start again");
  }

  public synchronized void loseDisk(int node) {
    try {
      nodes().loseDisk(node);
    } catch (IOException failure) {
      throw new UncheckedIOException("The files of node " + node + " can't be deleted", failure);
    }
  }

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

  public void advance(Duration duration) {
    Waiting.await(
        nodes().advance(duration), Waiting.LIMIT, () -> "The nodes don't see the new time");
  }

  /** For the names of parameterized tests, and for debuggers. */
  @Override
  public String toString() {
    return "Gofka cluster at " + bootstrap() + (closed ? " (closed)" : "");
  }

  public OwnClient client() {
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
