package io.gofka.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.HostPort;
import io.gofka.common.MovableClock;
import io.gofka.node.GofkaNode;
import io.gofka.node.Machine;
import io.gofka.node.StartException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.Setting;
import io.gofka.node.config.file.FileSettings;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.MessageReader;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A node in the test's JVM, with Kafka's clients for it.
 *
 * <pre>
 * &#64;RegisterExtension final TestNode node = new TestNode().with("kafka.num.partitions", 3);
 * </pre>
 *
 * <p>A static field gives all tests of a class the same node, and an instance field gives each test
 * a new node. Without the annotation, the test calls {@link #start} and {@link #close}.
 *
 * <p>By default the node has a temporary folder, a plaintext listener whose port changes with each
 * start, and no HTTP server. Changed settings take effect at the next start. Take a port that must
 * be known in advance from {@code Ports.free()}.
 */
public final class TestNode
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        AutoCloseable {
  private static final int MEMORY_BYTES = 64 << 20;

  private final Machine machine;
  private final Map<String, String> settings =
      new TreeMap<>(Map.of("http.port", "-1", "kafka.listeners", "PLAINTEXT://127.0.0.1:0"));
  private final Deque<Runnable> clientClosers = new ArrayDeque<>();
  private String yaml = "";
  private Map<String, String> environment = Map.of();
  private boolean startedByTest;
  private boolean sharedByClass;
  private Optional<Path> folder = Optional.empty();
  private Optional<Future<GofkaNode>> launched = Optional.empty();
  private Optional<Admin> admin = Optional.empty();

  /** A node with the system's clock and real files, which can't be killed. */
  public TestNode() {
    this(Machine.real());
  }

  /** A node that closes this machine when it is closed. */
  public TestNode(Machine machine) {
    this.machine = machine;
  }

  /** A node with one log shard and 64 MiB for files in the heap. */
  public static TestNode inMemory() {
    return new TestNode(Machine.inMemory(new MovableClock(), 1, MEMORY_BYTES));
  }

  // ---- settings

  /** Sets a setting by its full name, such as {@code kafka.num.partitions}. */
  public TestNode with(String name, Object value) {
    settings.put(name, value.toString());
    return this;
  }

  public TestNode with(Map<String, String> more) {
    settings.putAll(more);
    return this;
  }

  /** Takes back {@link #with} or a default of this class. */
  public TestNode without(String name) {
    settings.remove(name);
    return this;
  }

  /** Replaces the text of the node's file, whose settings take precedence over {@link #with}. */
  public TestNode withYaml(String text) {
    yaml = text;
    return this;
  }

  /** Replaces the environment variables that the node sees. */
  public TestNode withEnvironment(Map<String, String> variables) {
    environment = variables;
    return this;
  }

  /** Leaves the start to the test; JUnit only closes the node. */
  public TestNode startedByTest() {
    startedByTest = true;
    return this;
  }

  private NodeConfig config() {
    try {
      if (folder.isEmpty()) {
        folder = Optional.of(Files.createTempDirectory("gofka-test-node"));
      }
      Path file = Files.writeString(folder.get().resolve("node.yaml"), yaml);
      Map<String, String> added = new TreeMap<>(settings);
      added.putIfAbsent("server.data_dir", folder.get().resolve("data").toString());
      for (Setting written : FileSettings.read(file, new ArrayList<>(), new ArrayList<>())) {
        added.remove(written.key());
      }
      StringBuilder text = new StringBuilder(yaml).append('\n');
      added.forEach((name, value) -> text.append(name + ": " + Json.encode(value) + "\n"));
      return NodeConfigReader.read(Optional.of(Files.writeString(file, text)), environment);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  // ---- start and stop

  /** Starts the node on the data of its last run, and waits until it serves clients. */
  public TestNode start() {
    join(launch());
    return this;
  }

  /** Starts nodes that wait for each other. */
  public static void startAll(Collection<TestNode> nodes) {
    join(Future.all(nodes.stream().map(TestNode::launch).toList()));
  }

  /** Begins a start without waiting for it. */
  public Future<GofkaNode> launch() {
    if (launched.isPresent() && !launched.get().failed()) {
      throw new IllegalStateException("The node is started already; stop it first.");
    }
    launched = Optional.of(GofkaNode.start(config(), machine));
    return launched.get();
  }

  /** Tries a start that must fail, and returns the message for the user. */
  public String refusedStart() {
    Throwable cause = assertThrows(CompletionException.class, this::start).getCause();
    return assertInstanceOf(StartException.class, cause).getMessage();
  }

  /** Closes the clients, and stops the node if it runs. */
  public void stop() {
    join(beginStop());
  }

  public TestNode restart() {
    stop();
    return start();
  }

  /** Ends the node as {@code kill -9} does, also during its start, and then closes the clients. */
  public void kill() {
    if (machine.equals(Machine.real())) {
      throw new IllegalStateException("Only a node on a Machine for tests can be killed.");
    }
    join(machine.kill());
    launched = Optional.empty();
    closeClients();
  }

  /** Kills a node in memory, and discards what it has not synced. */
  public void losePower() {
    kill();
    machine.losePower();
  }

  /** Stops the node and deletes its data. */
  @Override
  public void close() {
    stop();
    machine.close();
    try {
      if (folder.isPresent()) {
        Utils.delete(folder.get().toFile());
        folder = Optional.empty();
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Closes the nodes of a cluster at the same time. */
  public static void closeAll(Collection<TestNode> nodes) {
    join(Future.join(nodes.stream().map(TestNode::beginStop).toList()));
    nodes.forEach(TestNode::close);
  }

  private Future<Void> beginStop() {
    closeClients();
    Optional<Future<GofkaNode>> last = launched;
    launched = Optional.empty();
    if (last.isPresent() && last.get().succeeded()) {
      return last.get().result().stop();
    }
    // A start that still waits for other nodes may never end, so the test doesn't wait for it.
    last.filter(start -> !start.failed()).ifPresent(start -> start.onSuccess(GofkaNode::stop));
    return machine.kill();
  }

  private static void join(Future<?> future) {
    future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(Hang.LIMIT_MS, TimeUnit.MILLISECONDS)
        .join();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    sharedByClass = true;
    if (!startedByTest) {
      start();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (!sharedByClass && !startedByTest) {
      start();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (!sharedByClass) {
      close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  // ---- the running node

  public GofkaNode running() {
    return launched
        .map(Future::result)
        .orElseThrow(() -> new IllegalStateException("The node doesn't run; start it first."));
  }

  /** Host and port of the first listener. */
  public String address() {
    return running().bootstrapAddresses().get(0);
  }

  public int port() {
    return HostPort.parse(address()).port();
  }

  /** Sends the request in its highest version, on a new connection. */
  public <R extends ApiMessage> R ask(ApiMessage request, MessageReader<R> response)
      throws IOException {
    try (WireClient client = new WireClient(address())) {
      return client.ask(request, request.highestSupportedVersion(), response);
    }
  }

  /** The first sample in /metrics that begins with this text. Needs {@code http.port}. */
  public Optional<Double> metric(String beginning) {
    URI metrics = running().page().orElseThrow().resolve("/metrics");
    try (InputStream text = metrics.toURL().openStream()) {
      return new String(text.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith(beginning))
          .findFirst()
          .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  // ---- Kafka's clients

  /** Settings for a client of the first listener, with timeouts that only end a hang. */
  public Map<String, Object> client(Map<String, ?> more) {
    Map<String, Object> all = new HashMap<>();
    all.put("bootstrap.servers", address());
    for (String timeout : List.of("request.timeout.ms", "default.api.timeout.ms", "max.block.ms")) {
      all.put(timeout, String.valueOf(Hang.LIMIT_MS));
    }
    all.putAll(more);
    return all;
  }

  /** The same client until the node stops. The test must not close it. */
  public synchronized Admin admin() {
    if (admin.isEmpty()) {
      Admin created = Admin.create(client(Map.of()));
      clientClosers.add(() -> created.close(Duration.ZERO));
      admin = Optional.of(created);
    }
    return admin.get();
  }

  /** A new producer, which is closed when the node stops at the latest. */
  public synchronized KafkaProducer<String, String> producer(Map<String, ?> more) {
    var producer =
        new KafkaProducer<>(client(more), new StringSerializer(), new StringSerializer());
    clientClosers.add(() -> producer.close(Duration.ZERO));
    return producer;
  }

  /** A new consumer. The test closes it, because only one thread may use a consumer. */
  public KafkaConsumer<String, String> consumer(Map<String, ?> more) {
    return new KafkaConsumer<>(client(more), new StringDeserializer(), new StringDeserializer());
  }

  private synchronized void closeClients() {
    admin = Optional.empty();
    while (!clientClosers.isEmpty()) {
      clientClosers.remove().run();
    }
  }
}
