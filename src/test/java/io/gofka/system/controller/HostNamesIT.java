package io.gofka.system.controller;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.NameServer;
import io.gofka.system.process.NetworkNamespaces;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker finds its controller by a name whose address changes while the broker runs. */
@Needs(Need.NETWORK_NAMESPACES)
@InLongRuns
class HostNamesIT {
  private static final String READY = " is ready for ";
  private static final String FOLLOWS = "Metadata comes from controller-1 at controller.test";
  private static final int BROKERS_HOST = 3;

  private final Path folder = TestFolders.create("host-names");
  private final Path hosts = folder.resolve("hosts");
  private final Path nameServers = folder.resolve("resolv.conf");
  private final List<ForkedProcess> processes = new ArrayList<>();
  private NetworkNamespaces network;

  @BeforeEach
  void createNetwork() throws IOException {
    network = NetworkNamespaces.create(BROKERS_HOST);
    Files.writeString(hosts, "");
    Files.writeString(nameServers, "");
  }

  @AfterEach
  void close() throws Exception {
    processes.forEach(ForkedProcess::close);
    if (network != null) {
      network.close();
    }
    TestFolders.delete(folder);
  }

  @Test
  void nameThatIsAddedToTheHostsFileAndThenMovesIsFound() throws Exception {
    Files.writeString(hosts, "127.0.0.1 localhost\n");
    Path broker = startBroker();
    awaitLine(broker, "there is no host of that name", 1);
    ForkedProcess controller = startController(1);
    moveController(hosts, 1);
    awaitLine(broker, READY, 1);
    controller.terminate();
    controller.await(LIMIT);
    startController(2); // Its disk goes with it.
    moveController(hosts, 2);
    awaitLine(broker, FOLLOWS, 2);
  }

  @Test
  void secondNameServerIsAskedWhenTheFirstIsSilent() throws Exception {
    Path zone = folder.resolve("zone");
    Files.writeString(zone, "");
    Files.writeString(nameServers, "nameserver 127.0.0.9\nnameserver 127.0.0.1\n");
    Path server =
        start(
            BROKERS_HOST,
            "name-server",
            Java.onTestClassPath(
                "64m",
                NameServer.class.getName(),
                List.of(zone.toString(), "127.0.0.1", "127.0.0.9")));
    awaitLine(server, "answers at", 1);
    startController(1);
    moveController(zone, 1);
    awaitLine(startBroker(), READY, 1);
  }

  private void moveController(Path names, int host) throws IOException {
    Files.writeString(names, network.address(host) + " controller.test\n");
  }

  private ForkedProcess startController(int host) throws IOException {
    start(
        host,
        "controller-on-" + host,
        node(
            """
            server:
              node_id: controller-1
              roles: [controller]
              address: controller.test
              port: 42069
              data_dir: "%s"
              cluster.peers: {controller-1: "controller.test:42069"}
            http.port: -1
            kafka:
              listeners: CONTROLLER://0.0.0.0:9093
              controller.listener.names: CONTROLLER
              listener.security.protocol.map: CONTROLLER:PLAINTEXT
            """,
            "controller"));
    return processes.get(processes.size() - 1);
  }

  private Path startBroker() throws IOException {
    return start(
        BROKERS_HOST,
        "broker",
        node(
            """
            server:
              node_id: broker-1
              roles: [broker]
              address: %s
              port: 42079
              data_dir: "%%s"
            broker.controller_address: ["controller.test:42069"]
            http.port: -1
            kafka.listeners: PLAINTEXT://0.0.0.0:9092
            """
                .formatted(network.address(BROKERS_HOST)),
            "broker"));
  }

  private List<String> node(String yaml, String name) throws IOException {
    Path config = folder.resolve(name + ".yaml");
    Files.writeString(config, yaml.formatted(folder.resolve(name)));
    return GofkaProcess.shortLived("256m", List.of(), "server", "--config", config.toString());
  }

  /** A process on a host that has our files in place of its own; returns what it says. */
  private Path start(int host, String name, List<String> command) throws IOException {
    Path log = Path.of(folder + "-" + name + "-" + processes.size() + ".log");
    String mount =
        "mount --bind %s /etc/hosts && mount --bind %s /etc/resolv.conf && exec \"$@\""
            .formatted(hosts, nameServers);
    List<String> inside = new ArrayList<>(List.of("sh", "-c", mount, "sh"));
    inside.addAll(command);
    processes.add(ForkedProcess.logging(network.on(host, inside), Map.of(), log));
    return log;
  }

  private static void awaitLine(Path log, String text, int times) {
    Await.until(
        () -> "%s has \"%s\" %d times:%n%s".formatted(log, text, times, read(log)),
        () -> read(log).lines().filter(line -> line.contains(text)).count() >= times);
  }

  private static String read(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      return unreadable.toString();
    }
  }
}
