package io.gofka.bench;

import io.gofka.support.Hang;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.NetworkNamespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * A host for each of three nodes. The clients run in this JVM's network namespace, which {@code
 * bench/compare.sh} has made. All four hosts have the same congestion control.
 */
final class TestHosts {
  /** Gofka chooses this algorithm on loopback, so no other algorithm is the same for both sides. */
  static final String CONGESTION_CONTROL = "reno";

  private static final Path SETTING = Path.of("/proc/sys/net/ipv4/tcp_congestion_control");

  /** Made at the first use, and removed when the JVM ends. */
  private static NetworkNamespaces network;

  private TestHosts() {}

  /** Fails unless the clients' host has the congestion control of the nodes' hosts. */
  static void checkOwnHost() throws IOException {
    String own = Files.readString(SETTING).strip();
    if (!own.equals(CONGESTION_CONTROL)) {
      throw new IllegalStateException(
          "the congestion control is %s, not %s; start benchmarks by bench/compare.sh"
              .formatted(own, CONGESTION_CONTROL));
    }
  }

  static NetworkNamespaces network() {
    if (network == null) {
      var made = NetworkNamespaces.create(ReplicatedTopic.NODES);
      var choose = List.of("sh", "-c", "echo " + CONGESTION_CONTROL + " > " + SETTING);
      for (int node : made.nodes()) {
        ForkedProcess.Result result = ForkedProcess.run(made.on(node, choose), Hang.LIMIT);
        if (result.exitCode() != 0) {
          throw new IllegalStateException(choose + " has failed: " + result.all());
        }
      }
      network = made;
    }
    return network;
  }

  static List<String> addresses() {
    return network().nodes().stream().map(network()::address).toList();
  }

  /** Three nodes that aren't started yet. */
  static Cluster cluster(BrokerSettings settings, Function<BrokerSettings, Broker> process) {
    return Cluster.combined(ReplicatedTopic.NODES, settings, process, network());
  }

  /** Runs the work with this round trip between any two hosts; 0 adds no delay. */
  static <T> T withRoundTrip(int roundTripMs, Callable<T> work) throws Exception {
    if (roundTripMs == 0) {
      return work.call();
    }
    try {
      network().delayAll(roundTripMs / 2.0);
      return work.call();
    } finally {
      network().healAll();
    }
  }
}
