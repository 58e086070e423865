package io.gofka;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gofka.cli.GofkaCommand;
import io.gofka.cli.launch.ArchiveMaker;
import io.gofka.local.LocalCluster;
import io.gofka.local.LocalClusterBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the code that belongs into the class-data archives. Without arguments, it starts a single
 * node and a cluster of two nodes in the current folder, on free ports of 127.0.0.1. A second JVM
 * gets the cluster's address as its argument, and runs the usual commands against it. With the
 * argument {@code dev}, it runs that command, and then uses such a cluster.
 */
final class TrainingRun {
  private static final String NODE =
      """
      server:
        id: %1$s
        address: 127.0.0.1
        port: %2$s
        data_dir: data-%1$s
        cluster.peers: {gofka-1: "127.0.0.1:%3$s", gofka-2: "127.0.0.1:%4$s"}
      kafka.listeners: PLAINTEXT://127.0.0.1:%5$s
      kafka.default.replication.factor: 2
      kafka.offsets.topic.num.partitions: 2
      http.port: %6$s
      """;

  private static final String SINGLE_NODE =
      """
      server.data_dir: data
      kafka.listeners: PLAINTEXT://127.0.0.1:0
      http: {address: 127.0.0.1, port: 0}
      """;

  private static final List<String> COMMANDS =
      List.of(
          "topics create training --partitions 4",
          "produce training 1.yaml",
          "topics",
          "topics --json",
          "topics training",
          "consume training",
          "consume training --json --group training --end",
          "groups",
          "groups training",
          "configs topic training",
          "cluster",
          "brokers");

  private record Ports(int node, int kafka, int http) {}

  private TrainingRun() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    if (args.length == 0) {
      runNodes();
    } else if (args[0].equals("dev")) {
      runDev();
    } else {
      runCommands(args[0]);
    }
    Runtime.getRuntime().halt(0); // In a clean stop, each node would wait for the other.
  }

  private static void runCommands(String bootstrap) {
    for (String command : COMMANDS) {
      run(command + " --bootstrap " + bootstrap, 0);
    }
    run("completion bash", 0);
  }

  private static void runDev() {
    run("dev --json --until-input-ends", 0);
    try (LocalCluster cluster =
        new LocalClusterBuilder().nodes(2).topic("training", 1).httpPort(0).start()) {
      run("produce training 1.yaml --bootstrap " + cluster.bootstrap(), 0);
      run("consume training --group training --end --bootstrap " + cluster.bootstrap(), 0);
    }
  }

  private static void runNodes() throws IOException, InterruptedException {
    Files.writeString(Path.of("single.yaml"), SINGLE_NODE);
    run("server --config single.yaml", GofkaCommand.RUNNING);
    List<Ports> ports = freePorts();
    for (int id = 1; id <= ports.size(); id++) {
      Ports own = ports.get(id - 1);
      Files.writeString(
          Path.of(id + ".yaml"),
          NODE.formatted(id, own.node, ports.get(0).node, ports.get(1).node, own.kafka, own.http));
    }
    // If another program has taken a port, no command may reach it.
    Thread second = new Thread(() -> run("server --config 2.yaml", GofkaCommand.RUNNING));
    second.start();
    run("server --config 1.yaml", GofkaCommand.RUNNING);
    second.join();
    ArchiveMaker.trainCommands("127.0.0.1:" + ports.get(0).kafka);
    try (Socket http = new Socket(InetAddress.getLoopbackAddress(), ports.get(0).http)) {
      http.getOutputStream().write("GET /health/ready HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      http.getInputStream().readAllBytes();
    }
  }

  private static void run(String command, int expectedCode) {
    if (Main.run(command.split(" ")) != expectedCode) {
      Runtime.getRuntime().halt(1);
    }
  }

  /** The sockets are open at the same time, so that their ports differ. */
  private static List<Ports> freePorts() throws IOException {
    List<ServerSocket> open = new ArrayList<>();
    List<Ports> ports =
        List.of(
            new Ports(take(open), take(open), take(open)),
            new Ports(take(open), take(open), take(open)));
    for (ServerSocket socket : open) {
      socket.close();
    }
    return ports;
  }

  private static int take(List<ServerSocket> open) throws IOException {
    ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    open.add(socket);
    return socket.getLocalPort();
  }
}
