package io.gofka.system.cli;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * {@code gofka dev} as a test in another language uses it, from an installation with a runtime, in
 * a path with spaces. Its working directory, home and temporary folder are in that installation.
 */
@Needs(Need.UNIX)
class DevIT {
  private static final String OK = "{\"ok\":true}";
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final Path folder = TestFolders.create("dev with spaces");
  private final List<ForkedProcess> started = new ArrayList<>();

  @BeforeEach
  void install() throws IOException {
    Files.copy(Path.of("gofka"), Files.createDirectory(folder.resolve("bin")).resolve("gofka"));
    Files.createSymbolicLink(folder.resolve("gofka.jar"), GofkaProcess.jar().toAbsolutePath());
    Files.createSymbolicLink(folder.resolve("runtime"), Path.of(System.getProperty("java.home")));
  }

  @AfterEach
  void killAll() {
    started.forEach(ForkedProcess::close);
  }

  @Test
  void clusterServesWhileNodesAreKilledAndLeavesNothing() throws Exception {
    List<Path> installed = files();
    ForkedProcess dev = start("--nodes=3", "--topic=orders:2", "-c", "min.insync.replicas=2");
    JsonObject ready = ready(dev);
    String bootstrap = ready.getString("bootstrap");
    String schema = JsonObject.of("schema", "\"string\"").encode();
    String subject = ready.getString("schemaRegistry") + "/subjects/orders-value/versions";
    assertEquals(200, http(subject, schema).statusCode());
    for (String codec : KafkaClients.CODECS) {
      try (var producer = KafkaClients.producer(bootstrap, Map.of("compression.type", codec))) {
        KafkaClients.send(producer, ORDERS, List.of(codec));
      }
    }

    int leader;
    try (Admin admin = KafkaClients.admin(bootstrap)) {
      assertEquals(2, partitions(admin).size());
      leader = partitions(admin).get(0).leader().id();
      var topic = new ConfigResource(ConfigResource.Type.TOPIC, ORDERS.topic());
      var settings = KafkaClients.get(admin.describeConfigs(List.of(topic)).all()).get(topic);
      assertEquals("2", settings.get("min.insync.replicas").value());
    }
    String address = ready.getJsonArray("nodes").getJsonObject(leader - 1).getString("bootstrap");
    assertEquals(OK, ask(dev, "kill " + leader));
    assertThrows(ConnectException.class, () -> connect(address));
    assertEquals(KafkaClients.CODECS, values(bootstrap, KafkaClients.CODECS.size()));
    assertEquals(200, http(ready.getString("dashboard"), "").statusCode());
    Await.until("the registry answers", () -> http(subject, "").body().equals("[1]"));
    assertEquals(OK, ask(dev, "start " + leader));
    connect(address);
    assertTrue(ask(dev, "kill 4").startsWith("{\"ok\":false,\"error\":\"There is no node 4"));
    assertTrue(ask(dev, "crash 1").startsWith("{\"ok\":false,\"error\":\"There is no command"));

    assertEquals(0, dev.handle().descendants().count());
    dev.kill();
    assertEquals(installed, files());
    String counters = "/tmp/hsperfdata_" + System.getProperty("user.name") + "/" + dev.pid();
    assertFalse(Files.exists(Path.of(counters)));
  }

  @InLongRuns
  @Test
  void twoClustersRunAtOnceKeepRecordsOverRestartsAndEndWithTheirInput() throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), "topics:\n  orders: {}\n");
    List<ForkedProcess> both = List.of(start("--topic=orders"), start("--file=" + file));
    for (ForkedProcess dev : both) {
      String bootstrap = ready(dev).getString("bootstrap");
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        assertEquals(1, partitions(admin).size());
      }
      KafkaClients.send(bootstrap, ORDERS, List.of("for " + dev.pid()));
    }
    for (ForkedProcess dev : both) {
      JsonObject ready = ready(dev);
      for (String command : List.of("stop 1", "stop 1", "start 1", "start 1", "restart 1")) {
        assertEquals(OK, ask(dev, command));
      }
      assertEquals(List.of("for " + dev.pid()), values(ready.getString("bootstrap"), 1));
      assertEquals(200, http(ready.getString("dashboard"), "").statusCode());
      dev.input().close();
      assertEquals(0, dev.await(LIMIT).exitCode());
    }
  }

  @InLongRuns
  @Test
  void givenPortsAreUsedOrTheStartFailsWithItsCause() throws IOException {
    int port = Ports.free();
    int httpPort = Ports.free();
    try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertFails(1, "port " + port + " can't be opened", "--port=" + taken.getLocalPort());
    }
    assertFails(1, "num.partitions is \"many\"", "--config=num.partitions=many");
    assertFails(1, "missing.yaml", "--file=missing.yaml");
    assertFails(2, "a b", "--topic=a b");
    assertFails(2, "--topic must be", "--topic=orders:many");

    JsonObject ready = ready(start("--port=" + port, "--http-port=" + httpPort));
    assertEquals("127.0.0.1:" + port, ready.getString("bootstrap"));
    assertEquals("http://127.0.0.1:" + httpPort + "/", ready.getString("dashboard"));
  }

  @InLongRuns
  @Test
  void lineBreakInASettingStartsNoLineButEachMistakeOfAFileHasOne() throws IOException {
    List<String> lines =
        errorLines(
            "--config=listener.security.protocol.map=PLAINTEXT:SSL",
            "--config=ssl.keystore.location=a\nforged");
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(lines.get(0).contains("forged (ssl.keystore.location)"), lines::toString);

    Files.writeString(folder.resolve("wrong.yaml"), "topics:\n  a b: {}\n  c d: {}\n");
    assertEquals(2, errorLines("--file=wrong.yaml").size());
  }

  /** As people get them, without the log's lines. */
  private List<String> errorLines(String... options) {
    ForkedProcess.Result result = startWith("--port=0 --http-port=0", options).await(LIMIT);
    assertEquals(1, result.exitCode(), result::all);
    return result.err().lines().filter(line -> !line.matches("\\S+Z WARN .*")).toList();
  }

  private void assertFails(int exitCode, String cause, String option) {
    ForkedProcess.Result result = start(option).await(LIMIT);
    assertEquals(exitCode, result.exitCode(), result::all);
    assertEquals("", result.out());
    var last = new JsonObject(result.err().lines().reduce((earlier, later) -> later).orElseThrow());
    assertTrue(last.getJsonObject("error").getString("message").contains(cause), result::err);
  }

  private ForkedProcess start(String... options) {
    return startWith("--json --until-input-ends", options);
  }

  private ForkedProcess startWith(String mode, String... options) {
    String script = "cd \"$0\"; exec sh bin/gofka dev " + mode + " \"$@\"";
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, folder.toString()));
    command.addAll(List.of(options));
    // With -Xshare, no process makes a class-data archive in the background.
    String jvm = "-Xmx400m -Xshare:auto -Djava.io.tmpdir=.";
    ForkedProcess dev =
        ForkedProcess.withInput(
            command, Map.of("GOFKA_OPTS", jvm, "JAVA_HOME", "none", "HOME", folder.toString()));
    started.add(dev);
    return dev;
  }

  private static JsonObject ready(ForkedProcess dev) {
    return new JsonObject(line(dev, 0));
  }

  private static String ask(ForkedProcess dev, String command) throws IOException {
    long before = dev.out().lines().count();
    dev.input().write((command + "\n").getBytes(UTF_8));
    dev.input().flush();
    return line(dev, before);
  }

  private static String line(ForkedProcess dev, long index) {
    Await.until(
        () -> "line " + index + " is printed: " + dev.out() + dev.err(),
        () -> dev.out().chars().filter(it -> it == '\n').count() > index);
    return dev.out().lines().skip(index).findFirst().orElseThrow();
  }

  private static List<TopicPartitionInfo> partitions(Admin admin) throws Exception {
    String topic = ORDERS.topic();
    return KafkaClients.get(admin.describeTopics(List.of(topic)).allTopicNames())
        .get(topic)
        .partitions();
  }

  private static List<String> values(String bootstrap, int count) {
    return KafkaClients.valuesOf(KafkaClients.readAll(bootstrap, ORDERS, count));
  }

  private static void connect(String address) throws IOException {
    new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(address.split(":")[1])).close();
  }

  /** A POST if there is a body. */
  private static HttpResponse<String> http(String url, String body) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(LIMIT);
    if (!body.isEmpty()) {
      request
          .header("Content-Type", "application/vnd.schemaregistry.v1+json")
          .POST(HttpRequest.BodyPublishers.ofString(body));
    }
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.sorted().toList();
    }
  }
}
