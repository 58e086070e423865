package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.MavenJars;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A distributed worker of Kafka Connect. */
public final class ConnectWorker {
  private static final String MAIN = "org.apache.kafka.connect.cli.ConnectDistributed";

  /** The releases of Debezium's source for PostgreSQL, and of its sink for databases. */
  private record Debezium(String source, String sink) {}

  /** The worker has Kafka's jars and Jackson. Other databases' drivers only slow the start. */
  private static final Pattern NOT_FOR_DEBEZIUM =
      Pattern.compile("kafka-clients|connect-api|jackson-|ojdbc|mssql|mysql|mariadb");

  private final FrameworkProcess worker;
  private final Debezium debezium;
  private final Path plugins = TestFolders.create("plugins");
  private final int restPort = Ports.free();
  private final HttpClient http = HttpClient.newHttpClient();

  /** Of the release that the tests are built with. */
  public ConnectWorker() {
    this(new FrameworkProcess("connect", MAIN));
  }

  private ConnectWorker(FrameworkProcess worker) {
    this(worker, new Debezium("3.8.0.Final", "3.3.1.Final"));
  }

  private ConnectWorker(FrameworkProcess worker, Debezium debezium) {
    this.worker = worker;
    this.debezium = debezium;
  }

  /** Of Kafka 2.8, with its file connectors. */
  public static ConnectWorker ofKafka28() {
    Supplier<String> jars =
        () ->
            MavenJars.classPath(
                "ch.qos.logback:logback-classic:1.2.13",
                "org.apache.kafka:connect-runtime:2.8.2",
                "org.apache.kafka:connect-file:2.8.2");
    return new ConnectWorker(
        new FrameworkProcess("connect", MAIN, jars), new Debezium("2.7.0.Final", "2.7.0.Final"));
  }

  public static ConnectWorker withKafkasConnectors() {
    return new ConnectWorker(FrameworkProcess.withKafkasConnectors("connect", MAIN));
  }

  /** Installs Debezium's source and sink, in a release that runs in this worker. */
  public ConnectWorker withDebezium() throws IOException {
    return withDebezium("postgres", debezium.source).withDebezium("jdbc", debezium.sink);
  }

  private ConnectWorker withDebezium(String connector, String version) throws IOException {
    String name = "debezium-connector-" + connector;
    return withPlugin(
        name,
        paths(MavenJars.classPath("io.debezium:" + name + ":" + version))
            .filter(jar -> !NOT_FOR_DEBEZIUM.matcher(jar.getFileName().toString()).lookingAt()));
  }

  /** Installs the jars of a class path as one plugin. */
  public ConnectWorker withPlugin(String name, String classPath) throws IOException {
    return withPlugin(name, paths(classPath));
  }

  private ConnectWorker withPlugin(String name, Stream<Path> jars) throws IOException {
    Path folder = Files.createDirectory(plugins.resolve(name));
    for (Path jar : jars.toList()) {
      Files.copy(jar, folder.resolve(jar.getFileName()));
    }
    return this;
  }

  private static Stream<Path> paths(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator)).map(Path::of);
  }

  /** The address of the REST API. */
  public String url() {
    return "http://127.0.0.1:" + restPort;
  }

  public FrameworkProcess process() {
    return worker;
  }

  /** Starts the worker and does not wait. */
  public void launch(String bootstrap, Map<String, String> moreSettings) throws IOException {
    var settings = new HashMap<>(moreSettings);
    settings.put("bootstrap.servers", bootstrap);
    settings.put("group.id", "workers");
    settings.put("listeners", url());
    settings.put("plugin.path", plugins.toString());
    settings.put("plugin.discovery", "service_load"); // Otherwise it reads all classes of all jars.
    settings.put("scheduled.rebalance.max.delay.ms", "0");
    settings.putIfAbsent("key.converter", "org.apache.kafka.connect.storage.StringConverter");
    settings.putIfAbsent("value.converter", "org.apache.kafka.connect.storage.StringConverter");
    for (String store : List.of("config", "offset", "status")) {
      settings.put(store + ".storage.topic", "connect-" + store);
      settings.put(store + ".storage.replication.factor", "1");
    }
    worker.launch(settings);
  }

  /** Waits until the worker has joined its group. */
  public void awaitReady() {
    // Only a worker that has read its topics knows that there is no such connector.
    var request = HttpRequest.newBuilder(URI.create(url() + "/connectors/none")).timeout(LIMIT);
    worker.await(
        "the worker is ready",
        () ->
            http.send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body()
                .contains("Connector none not found"));
  }

  /** Asks again while the worker starts or rebalances. */
  public void createConnector(String name, JsonObject settings) {
    var uri = URI.create(url() + "/connectors/" + name + "/config");
    var request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .timeout(LIMIT)
            .PUT(HttpRequest.BodyPublishers.ofString(settings.encode()))
            .build();
    worker.await(
        "the connector " + name + " is created",
        () -> {
          var response = http.send(request, HttpResponse.BodyHandlers.ofString());
          if (response.statusCode() / 100 != 2) {
            throw new IOException(response.statusCode() + " " + response.body());
          }
          return true;
        });
  }
}
