package io.gofka.local;

import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.MovableClock;
import io.gofka.node.Machine;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** All nodes of a cluster, with their ports. */
final class ClusterNodes {
  /** Where the files are, if they are in memory: this folder doesn't exist. */
  private static final Path NOWHERE = Path.of("/gofka");

  /** All files together may take this part of the heap; then the node finds its disk full. */
  private static final int PART_OF_HEAP = 2;

  /** A node of a test has little to do at the same time. */
  private static final int PROCESSORS = 1;

  private final ClusterPlan plan;
  private final MovableClock clock = new MovableClock();
  private final ClusterSecurity security;
  private final List<HeldPort> ports = new ArrayList<>();
  private final SortedMap<Integer, String> addresses = new TreeMap<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private Optional<URI> dashboard = Optional.empty();
  private final List<String> ownAddresses = new ArrayList<>();
  private final SortedMap<Integer, String> registries = new TreeMap<>();
  private Optional<ClusterNode> controller = Optional.empty();
  private final SortedMap<Integer, ClusterNode> brokers = new TreeMap<>();

  private ClusterNodes(ClusterPlan plan) {
    this.plan = plan;
    this.security = new ClusterSecurity(plan, Instant.ofEpochMilli(clock.timestampMs()));
  }

  /**
   * Chooses the ports, and checks the settings.
   *
   * @throws io.gofka.node.config.ConfigMistakesException when they are wrong
   */
  static ClusterNodes prepare(ClusterPlan plan) throws IOException {
    ClusterNodes nodes = new ClusterNodes(plan);
    boolean prepared = false;
    try {
      nodes.prepare();
      prepared = true;
      return nodes;
    } finally {
      if (!prepared) {
        nodes.close();
      }
    }
  }

  private void prepare() throws IOException {
    plan.folder().ifPresent(this::requireAllNodesOf);
    Path data = plan.folder().orElse(NOWHERE);
    // Wanted ports come first, so that no free port is a wanted port.
    int wantedHttpPort = plan.httpPort().orElse(0) > 0 ? port(plan.httpPort().getAsInt()) : 0;
    List<Integer> clientPorts = new ArrayList<>();
    for (int next = 0; next < plan.nodes(); next++) {
      clientPorts.add(port(plan.port().isPresent() ? plan.port().getAsInt() + next : 0));
    }
    if (clientPorts.contains(wantedHttpPort)) {
      throw new IllegalArgumentException(
          "the dashboard and a node can't share the port " + wantedHttpPort);
    }
    int controllerPort = plan.hasController() ? port() : 0;
    if (plan.hasController()) {
      Map<String, String> settings =
          plan.ofController(port(), controllerPort, data.resolve("controller"));
      security.superUsers().ifPresent(names -> settings.put("kafka.super.users", names));
      addHttp(settings, wantedHttpPort);
      controller = Optional.of(node(settings));
    }
    for (int id = 1; id <= plan.nodes(); id++) {
      int clientPort = clientPorts.get(id - 1);
      Path own = data.resolve("node-" + id);
      Map<String, String> settings =
          plan.hasController()
              ? plan.ofBroker(id, clientPort, port(), controllerPort, own)
              : plan.ofSingleNode(clientPort, own);
      int ownPort = security.isUsed() ? port() : clientPort;
      if (security.isUsed()) {
        settings.putAll(plan.ofSecuredBroker(security, clientPort, ownPort));
      }
      addHttp(settings, plan.hasController() ? 0 : wantedHttpPort);
      brokers.put(id, node(settings));
      ownAddresses.add("127.0.0.1:" + ownPort);
      addresses.put(id, "127.0.0.1:" + clientPort);
    }
  }

  /**
   * The first node has the cluster's dashboard. Of several nodes, that is the controller, which
   * can't be killed. Brokers need a server too, because commands ask a broker for its registry.
   *
   * @param wanted 0 for a free port
   */
  private void addHttp(Map<String, String> settings, int wanted) throws IOException {
    if (plan.httpPort().isPresent()) {
      int port = wanted > 0 ? wanted : port();
      settings.put("http.port", Integer.toString(port));
      if (dashboard.isEmpty()) {
        dashboard = Optional.of(URI.create("http://127.0.0.1:" + port + "/"));
      }
    }
  }

  /** Some of its partitions, or all, would have no leader. One node alone has its own metadata. */
  private void requireAllNodesOf(Path folder) {
    int before = 0;
    while (Files.exists(folder.resolve("node-" + (before + 1)))) {
      before++;
    }
    if (before == 1 ? plan.nodes() > 1 : plan.nodes() < before) {
      throw new IllegalStateException(
          folder
              + " has the data of a cluster with nodes("
              + before
              + "). Start it with as many, or choose another folder");
    }
  }

  private int port() throws IOException {
    return port(0);
  }

  private int port(int wanted) throws IOException {
    HeldPort port = HeldPort.take(wanted);
    ports.add(port);
    return port.number();
  }

  private ClusterNode node(Map<String, String> settings) {
    NodeConfig config = NodeConfigReader.read(settings);
    notes.addAll(config.notes());
    Machine machine =
        plan.folder().isPresent()
            ? Machine.inFolders(clock, PROCESSORS)
            : Machine.inMemory(
                clock, PROCESSORS, Runtime.getRuntime().maxMemory() / PART_OF_HEAP / plan.nodes());
    return new ClusterNode(config, machine);
  }

  String bootstrap() {
    return String.join(",", addresses.values());
  }

  SortedMap<Integer, String> addresses() {
    return Collections.unmodifiableSortedMap(addresses);
  }

  Optional<URI> dashboard() {
    return dashboard;
  }

  Set<String> notes() {
    return Collections.unmodifiableSet(notes);
  }

  Map<String, String> clientSettings(Optional<String> user) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("bootstrap.servers", bootstrap());
    all.putAll(security.ofClient(user));
    return all;
  }

  /** For the cluster's own client. */
  ClientBuilder ownClient() {
    ClientBuilder client = new ClientBuilder(String.join(",", ownAddresses));
    if (security.isUsed()) {
      client
          .login(ClusterSecurity.OWN_USER, security.ownPassword())
          .properties(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN"));
    }
    return client;
  }

  /** Returns their URLs. Not part of the start, which an HTTP server would make slower. */
  String openRegistries() throws IOException {
    for (int id : brokers.keySet()) {
      if (!registries.containsKey(id)) {
        int port = port();
        Waiting.await(
            brokers.get(id).openRegistry(port),
            Waiting.LIMIT,
            () -> "The schema registry of node " + id + " doesn't start");
        registries.put(id, "http://127.0.0.1:" + port);
      }
    }
    return String.join(",", registries.values());
  }

  /**
   * Begins to start them, and completes when all of them serve clients; fails as soon as one can't.
   * Waits for the controller itself, so that no broker looks for it in vain.
   */
  CompletableFuture<Void> start() {
    controller.ifPresent(
        node ->
            Waiting.await(node.start(), Waiting.START_LIMIT, () -> "The controller doesn't start"));
    CompletableFuture<Void> failed = new CompletableFuture<>();
    CompletableFuture<Void> all =
        each(
            brokers.values().stream(),
            node -> node.start().whenComplete((running, failure) -> failIf(failure, failed)));
    return CompletableFuture.anyOf(all, failed).thenApply(started -> null);
  }

  private static void failIf(Throwable failure, CompletableFuture<Void> failed) {
    if (failure != null) {
      failed.completeExceptionally(failure);
    }
  }

  /**
   * @throws IllegalArgumentException when there is no such node
   */
  ClusterNode broker(int id) {
    ClusterNode broker = brokers.get(id);
    if (broker == null) {
      throw new IllegalArgumentException(
          "There is no node " + id + ": they are numbered from 1 to " + brokers.size());
    }
    return broker;
  }

  /** Kills a broker, and deletes its files. */
  void loseDisk(int id) throws IOException {
    ClusterNode broker = broker(id);
    if (!plan.hasController()) {
      throw new IllegalStateException(
          "The only node has the metadata too, so it can't lose its disk. Use nodes(2) or more");
    }
    Waiting.finish(broker.kill());
    broker.loseDisk();
  }

  /** The numbers of those that are not killed. */
  List<Integer> running() {
    return brokers.keySet().stream().filter(id -> brokers.get(id).isRunning()).toList();
  }

  /** Completes when all of them have done what is due then. */
  CompletableFuture<Void> advance(Duration duration) {
    return clock.advance(duration).toCompletableFuture();
  }

  /** Ends all nodes and frees their ports. Data in a folder stays, and is complete. */
  void close() throws IOException {
    if (plan.folder().isPresent()) {
      // Brokers hand over their partitions by the controller.
      Waiting.finish(each(brokers.values().stream(), ClusterNode::stop));
      Waiting.finish(each(controller.stream(), ClusterNode::stop));
    } else {
      Waiting.finish(each(all(), ClusterNode::kill));
      all().forEach(ClusterNode::forget);
    }
    for (HeldPort port : ports) {
      port.close();
    }
  }

  private Stream<ClusterNode> all() {
    return Stream.concat(controller.stream(), brokers.values().stream());
  }

  private static CompletableFuture<Void> each(
      Stream<ClusterNode> nodes, Function<ClusterNode, CompletableFuture<?>> action) {
    return CompletableFuture.allOf(nodes.map(action).toArray(CompletableFuture<?>[]::new));
  }
}
