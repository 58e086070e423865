package io.gofka.system.admin;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes from the jar that find a cluster file where the image has it, and the jar's commands. */
@InCi
class ClusterFileIT {
  private static final String READY = " is ready for Kafka clients";
  private static final String APPLIED = "cluster-file.yaml is applied";

  private static final String SHOP =
      """
      topics:
        orders: {partitions: 3, replicas: 3, settings: {retention.ms: 30d}}
        lone: {partitions: 3, replicas: 1}
      users: {shop: {password: '${directory:FOLDER:secret}'}}
      quotas: [{user: shop, limits: {producer_byte_rate: 1MiB}}]
      schemas:
        imported: {versions: [{schema: '"int"', version: 3, id: 1}, {schema: '"long"', version: 4, id: 9}]}
        a-value: {versions: [{schema: '"float"'}, {schema: '"double"'}]}
      owns: {topics: '*', schemas: '*'}
      """;

  private final List<ForkedProcess> nodes = new ArrayList<>();
  private final List<Integer> ports = Stream.generate(Ports::free).limit(6).toList();

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    nodes.forEach(ForkedProcess::close);
  }

  private String address(int id) {
    return "127.0.0.1:" + ports.get(id - 1);
  }

  private String peer(int id) {
    return "n" + id + ": 127.0.0.1:" + ports.get(id + 2);
  }

  private ForkedProcess launch(int id, String settings, List<String> jvmOptions)
      throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("node" + id + ".yaml"),
            """
            server.data_dir: %s
            server.container_root: %s
            http.port: 0
            kafka.listeners: PLAINTEXT://%s
            """
                    .formatted(folder.resolve("data" + id), folder, address(id))
                + settings);
    nodes.add(
        ForkedProcess.start(
            GofkaProcess.shortLived("256m", jvmOptions, "server", "--config", config.toString())));
    return nodes.get(nodes.size() - 1);
  }

  private ForkedProcess launchOfThree(int id) throws IOException {
    return launch(
        id,
        """
        server: {id: %s, node_id: n%1$s, address: 127.0.0.1, port: %s}
        server.cluster.peers: {%s, %s, %s}
        """
            .formatted(id, ports.get(id + 2), peer(1), peer(2), peer(3)),
        List.of());
  }

  private static void awaitLine(ForkedProcess node, String text) {
    Await.until(
        () -> "'" + text + "' in " + node.out() + node.err(),
        () -> node.out().contains(text) || !node.isAlive());
    assertTrue(node.isAlive(), () -> node.out() + node.err());
  }

  private Path mount(String yaml) throws IOException {
    Files.writeString(folder.resolve("secret"), "correct-horse");
    Path place = Files.createDirectories(folder.resolve("etc/gofka")).resolve("cluster-file.yaml");
    return Files.writeString(place, yaml.replace("FOLDER", folder.toString()));
  }

  private ForkedProcess.Result run(long timeoutSeconds, String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("-b", address(1), "--timeout", Long.toString(timeoutSeconds)));
    return ForkedProcess.run(
        GofkaProcess.shortLived("128m", List.of(), all.toArray(String[]::new)), LIMIT);
  }

  private String succeed(String... words) {
    var result = run(LIMIT.toSeconds(), words);
    assertEquals(0, result.exitCode(), result.all());
    return result.out();
  }

  @Test
  void threeNodesApplyOneFileAndDiffKnowsWhenItCannotTell() throws Exception {
    String file = mount(SHOP).toString();
    launchOfThree(1);
    launchOfThree(2);
    // Two brokers are ready although three replicas have no place yet.
    nodes.forEach(node -> awaitLine(node, READY));
    launchOfThree(3);
    nodes.forEach(node -> awaitLine(node, APPLIED));
    nodes.forEach(
        node ->
            assertFalse(
                node.out().matches("(?s).*(ERROR ClusterFileVerticle|correct-horse).*"),
                node.out()));
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address(1)))) {
      var orders = admin.describeTopics(Set.of("orders")).allTopicNames().get().get("orders");
      assertEquals(
          List.of(3, 3, 3), orders.partitions().stream().map(it -> it.replicas().size()).toList());
      assertEquals(Set.of("shop"), admin.describeUserScramCredentials().all().get().keySet());
    }
    succeed("diff", file);
    String exported = succeed("export", "--only", "schemas");
    assertEquals(
        List.of("id: 10", "id: 11", "id: 1", "id: 9"),
        exported.lines().map(String::strip).filter(line -> line.startsWith("id: ")).toList(),
        exported);

    String topics = mount(SHOP.substring(0, SHOP.indexOf("users:"))).toString();
    nodes.get(2).kill();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address(1)))) {
      Await.until("broker 3 is fenced", () -> admin.describeCluster().nodes().get().size() == 2);
    }
    // The other nodes may still be electing a controller.
    Await.until(
        "diff succeeds without broker 3",
        () -> run(LIMIT.toSeconds(), "diff", topics).exitCode() == 0);
    nodes.get(1).kill();
    Await.until("diff fails without a controller", () -> run(2, "diff", topics).exitCode() == 1);
  }

  @Test
  void nodeWithoutAFileLoadsNoneOfThis() throws Exception {
    Path loaded = folder.resolve("loaded.txt");
    ForkedProcess node = launch(1, "", List.of("-Xlog:class+load:file=" + loaded));
    awaitLine(node, READY);
    node.terminate();
    node.await(LIMIT);
    String classes = Files.readString(loaded);
    assertTrue(classes.contains("io.gofka.node.NodeBroker"));
    assertEquals(
        List.of(),
        classes
            .lines()
            .filter(line -> line.matches(".* io\\.gofka\\.\\S*(ClusterFile|clusterfile).*"))
            .toList());
  }
}
