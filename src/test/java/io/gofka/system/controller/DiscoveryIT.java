package io.gofka.system.controller;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.discovery.FindingProgram;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ClassArchive;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.NameServer;
import io.gofka.system.process.NetworkNamespaces;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes of the built jar that find each other by Hazelcast. */
@InLongRuns
class DiscoveryIT {
  private static final String READY = " is ready for ";

  private final Path folder = TestFolders.create("discovery");
  private final List<ForkedProcess> processes = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    processes.forEach(ForkedProcess::close);
    TestFolders.delete(folder);
  }

  private ForkedProcess start(List<String> command) {
    ForkedProcess started = ForkedProcess.start(command);
    processes.add(started);
    return started;
  }

  private static void awaitOutput(ForkedProcess process, String text) {
    Await.until(
        () -> "\"" + text + "\" in:\n" + process.out() + process.err(),
        () -> process.out().contains(text));
  }

  /** Each start takes place at another port. */
  private ForkedProcess startNode(String name, String roles, int port, int contact)
      throws IOException {
    Path config = folder.resolve(name + ".yaml");
    Files.writeString(
        config,
        """
        server:
          node_id: %s
          roles: [%s]
          address: 127.0.0.1
          port: %d
          data_dir: "%s"
          cluster: {discovery: hazelcast, controllers: 3}
        hazelcast: {port: %d, members: ["127.0.0.1:%d"]}
        http.port: -1
        kafka:
          listeners: %s://127.0.0.1:%d
          controller.listener.names: CONTROLLER
        """
            .formatted(
                name,
                roles,
                Ports.free(),
                folder.resolve(name),
                port,
                contact,
                roles.contains("broker") ? "PLAINTEXT" : "CONTROLLER",
                Ports.free()));
    List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
    options.addAll(ClassArchive.options());
    options.addAll(
        List.of("-jar", GofkaProcess.jar().toString(), "server", "--config", config.toString()));
    return start(Java.command("160m", options));
  }

  @Test
  void nodesWithoutAnyListFormAClusterAndFollowAControllerThatMoves() throws Exception {
    int contact = Ports.free();
    ForkedProcess both = startNode("both", "broker, controller", contact, contact);
    // The second of three: from now on, the quorum needs both.
    ForkedProcess controller = startNode("controller", "controller", Ports.free(), contact);
    ForkedProcess broker = startNode("broker", "broker", Ports.free(), contact);
    awaitOutput(both, READY);
    awaitOutput(broker, READY);
    controller.kill();
    ForkedProcess moved = startNode("controller", "controller", Ports.free(), contact);
    awaitOutput(moved, READY);
    String log = broker.out();
    String bootstrap = log.substring(log.indexOf("bootstrap address ") + 18).split("[,\\s]", 2)[0];
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      admin.createTopics(List.of(new NewTopic("agreed", 1, (short) 2))).all().get();
      assertEquals(2, admin.describeCluster().nodes().get().size());
    }
  }

  /** The jar has only a part of Hazelcast. */
  @Test
  @Needs(Need.NETWORK_NAMESPACES)
  void jarHasWhatEachWayOfFindingNeeds() throws IOException, URISyntaxException {
    Path zone = folder.resolve("zone");
    Files.writeString(zone, "127.0.0.1 nodes.test\n127.0.0.2 nodes.test\n");
    Path servers = folder.resolve("resolv.conf");
    Files.writeString(servers, "nameserver 127.0.0.1\n");
    try (NetworkNamespaces network = NetworkNamespaces.create(1)) {
      List<String> names = List.of(zone.toString(), "127.0.0.1", "127.0.0.9");
      ForkedProcess server =
          start(network.on(1, Java.onTestClassPath("64m", NameServer.class.getName(), names)));
      awaitOutput(server, "answers at");
      String tests =
          Path.of(FindingProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI())
              .toString();
      List<String> command =
          new ArrayList<>(
              List.of(
                  "sh",
                  "-c",
                  "mount --bind %s /etc/resolv.conf && exec \"$@\"".formatted(servers),
                  "sh"));
      command.addAll(
          Java.onClassPath(
              GofkaProcess.jar() + ":" + tests,
              "128m",
              FindingProgram.class.getName(),
              List.of("5701", "nodes.test")));
      ForkedProcess.Result result = start(network.on(1, command)).await(LIMIT);
      assertEquals(0, result.exitCode(), result.all());
      assertTrue(result.out().contains("found by service"), result.all());
      server.close();
    }
  }

  @Test
  void nodeWithoutDiscoveryLoadsNothingOfHazelcast() throws IOException {
    Path loaded = folder.resolve("loaded");
    Path config = folder.resolve("node.yaml");
    Files.writeString(
        config,
        "server: {data_dir: \"%s\", port: %d}%nhttp.port: -1%nkafka.listeners: %s%n"
            .formatted(
                folder.resolve("data"), Ports.free(), "PLAINTEXT://127.0.0.1:" + Ports.free()));
    ForkedProcess node =
        start(
            Java.command(
                "160m",
                List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-Xlog:class+load:file=" + loaded,
                    "-jar",
                    GofkaProcess.jar().toString(),
                    "server",
                    "--config",
                    config.toString())));
    awaitOutput(node, READY);
    node.terminate();
    node.await(LIMIT);
    String classes = Files.readString(loaded);
    assertTrue(classes.contains("io.gofka.cluster.rpc.RpcVerticle"), "it connects to other nodes");
    assertFalse(classes.contains("com.hazelcast"));
    assertFalse(classes.contains("io.gofka.cluster.discovery"));
  }
}
