package io.gofka;

import io.gofka.cli.GofkaCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Loads the classes that belong into a class-data archive: starts a node in the current folder, on
 * free ports of 127.0.0.1, and runs the usual commands against it.
 */
final class TrainingRun {
  private static final List<String> COMMANDS =
      List.of(
          "topics create training",
          "produce training node.yaml",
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

  private TrainingRun() {}

  public static void main(String[] args) throws IOException {
    String bootstrap = "127.0.0.1:" + freePort();
    Files.writeString(
        Path.of("node.yaml"),
        "kafka.listeners: PLAINTEXT://%s\nhttp.port: %s\n".formatted(bootstrap, freePort()));
    // If another program has taken the port, no command may reach it.
    run("server --config node.yaml", GofkaCommand.RUNNING);
    for (String command : COMMANDS) {
      run(command + " --bootstrap " + bootstrap, 0);
    }
    run("completion bash", 0);
    System.exit(0);
  }

  private static void run(String command, int expectedCode) {
    if (Main.run(command.split(" ")) != expectedCode) {
      System.exit(1);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
