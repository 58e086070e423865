package io.gofka.system.node;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OperatingSystem;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import io.gofka.testing.GofkaCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A node, the command line and the demo from the archive, and a cluster inside a test, with nothing
 * that only one system has. The profile {@code portable} runs it on macOS and Windows, and {@link
 * WineIT} under Wine.
 */
@InLongRuns
class PortableIT {

  private final Path folder = TestFolders.create("portable with spaces");
  private final Map<String, String> environment = new HashMap<>();
  private final List<ForkedProcess> started = new ArrayList<>();
  private final List<String> launcher = new ArrayList<>();

  /** For a JVM without a runner of tests. */
  @SuppressWarnings("JUnitMethodInvoked") // It takes the place of the runner.
  public static void main(String[] args) throws Exception {
    var test = new PortableIT();
    test.unpack();
    try {
      test.nodeHasItsRecordsAfterItWasKilled();
      test.demoRecoversFromAKillAndItsNodesEndWithIt();
      test.clusterInsideATestHasItsRecordsAfterARestart();
    } finally {
      test.killAll();
    }
    System.exit(0);
  }

  @BeforeEach
  void unpack() throws IOException {
    String name;
    try (var jar = new JarFile(GofkaProcess.jar().toFile())) {
      name = "gofka-" + jar.getManifest().getMainAttributes().getValue("Implementation-Version");
    }
    try (var zip = new ZipFile(GofkaProcess.jar().resolveSibling(name + ".zip").toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (!entry.isDirectory()) {
          Path file = folder.resolve(entry.getName());
          Files.createDirectories(file.getParent());
          Files.copy(zip.getInputStream(entry), file);
        }
      }
    }
    Path script = folder.resolve(name).resolve("bin/gofka");
    launcher.addAll(
        OperatingSystem.isWindows()
            ? List.of("cmd", "/c", "call", script + ".cmd")
            : List.of("/bin/sh", script.toString()));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    // With -Xshare, no process makes a class-data archive in the background.
    environment.put("GOFKA_OPTS", "-Xmx200m -XX:TieredStopAtLevel=1 -Xshare:auto");
  }

  @AfterEach
  void killAll() {
    started.forEach(PortableIT::kill);
  }

  @Test
  void nodeHasItsRecordsAfterItWasKilled() throws IOException {
    String bootstrap = "127.0.0.1:" + Ports.free();
    Path config =
        Files.writeString(
            folder.resolve("node.yaml"),
            "server.data_dir: %s%nserver.port: %d%nhttp.port: %d%nkafka.listeners: PLAINTEXT://%s%n"
                .formatted(folder.resolve("data"), Ports.free(), Ports.free(), bootstrap));
    String lines = Files.writeString(folder.resolve("lines"), "grüße\r\nhello\r\n").toString();
    ForkedProcess node = ready(start("server", "--config", config.toString()));
    run("topics", "create", "greetings", "-b", bootstrap);
    List<String> codecs = List.of("lz4", "snappy", "zstd");
    for (String codec : codecs) {
      run("produce", "greetings", lines, "--compression", codec, "-b", bootstrap);
    }
    kill(node);
    ready(start("server", "--config", config.toString()));
    assertEquals(
        "grüße\nhello\n".repeat(codecs.size()), run("consume", "greetings", "-b", bootstrap));
  }

  @Test
  void demoRecoversFromAKillAndItsNodesEndWithIt() throws Exception {
    String port = "" + Ports.free();
    String data = folder.resolve("demo").toString();
    ForkedProcess demo =
        ready(
            start(
                "demo",
                "--controllers",
                "1",
                "--brokers",
                "2",
                "--empty",
                "--data",
                data,
                "--port",
                "" + Ports.free(),
                "--http-port",
                port));
    String page = "http://127.0.0.1:" + port;
    assertEquals(200, fault(page, "kill", "broker-1").statusCode());
    run("chaos", "undo", "--page", page);
    HttpResponse<String> pause = fault(page, "pause", "broker-2");
    if (OperatingSystem.isWindows()) {
      assertTrue(pause.body().contains("SIGSTOP, which Windows doesn't have"), pause::body);
    } else {
      assertEquals(200, pause.statusCode(), pause::body);
    }
    // On Windows, the script waits for the JVM; elsewhere it has become that.
    ProcessHandle jvm = OperatingSystem.isWindows() ? javas(demo.handle()).get(0) : demo.handle();
    List<ProcessHandle> nodes = javas(jvm);
    assertEquals(3, nodes.size());
    jvm.destroyForcibly();
    Await.until(
        "all nodes have ended", LONG_LIMIT, () -> nodes.stream().noneMatch(PortableIT::runsJava));
  }

  @Test
  void clusterInsideATestHasItsRecordsAfterARestart() {
    try (var cluster =
        GofkaCluster.builder().topics("orders").folder(folder.resolve("inside")).start()) {
      cluster.send("orders", "o-1", "two books");
      cluster.kill(1);
      cluster.restart(1);
      assertEquals("two books\n", run("consume", "orders", "-b", cluster.bootstrap()));
    }
  }

  /** It lasts until it is undone. */
  private static HttpResponse<String> fault(String page, String kind, String node)
      throws Exception {
    String order = "{\"kind\": \"%s\", \"node\": \"%s\", \"seconds\": 0}".formatted(kind, node);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(page + "/api/v1/faults"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(order))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private ForkedProcess start(String... words) {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(List.of(words));
    ForkedProcess process = ForkedProcess.start(command, environment, null);
    started.add(process);
    return process;
  }

  private String run(String... words) {
    ForkedProcess.Result result = start(words).await(LONG_LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }

  private static ForkedProcess ready(ForkedProcess process) {
    Await.until(
        () -> "it is ready: " + process.out() + process.err(),
        LONG_LIMIT,
        () -> process.out().contains("bootstrap address") || !process.isAlive());
    assertTrue(process.isAlive(), () -> process.out() + process.err());
    return process;
  }

  private static List<ProcessHandle> javas(ProcessHandle parent) {
    return parent.children().filter(PortableIT::runsJava).toList();
  }

  /** A process that has ended has no command, even while its exit code is kept. */
  private static boolean runsJava(ProcessHandle process) {
    return process.isAlive() && process.info().command().orElse("").matches(".*java(\\.exe)?");
  }

  private static void kill(ForkedProcess script) {
    List<ProcessHandle> javas = script.isAlive() ? javas(script.handle()) : List.of();
    javas.forEach(ProcessHandle::destroyForcibly);
    script.close();
    Await.until(
        "its JVMs have ended", LONG_LIMIT, () -> javas.stream().noneMatch(PortableIT::runsJava));
  }
}
