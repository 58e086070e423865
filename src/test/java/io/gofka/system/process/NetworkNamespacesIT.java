package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The faults of the network are faults, and end. */
class NetworkNamespacesIT {
  private static final int PORT = 5_000;
  private static final Duration SHORT = Duration.ofSeconds(2);

  /** Says so once it listens, and closes each connection as soon as it is there. */
  private static final String SERVER =
      "$| = 1; $s = IO::Socket::INET->new(LocalPort => "
          + PORT
          + ", Listen => 9, ReuseAddr => 1) or die; print qq(listening\\n);"
          + " while ($c = $s->accept) { close $c }";

  private static boolean connects(NetworkNamespaces hosts, int from, int to, Duration within) {
    String connect = "exec 3<>/dev/tcp/" + hosts.address(to) + "/" + PORT;
    List<String> command = List.of("timeout", "" + within.toSeconds(), "bash", "-c", connect);
    return ForkedProcess.run(hosts.on(from, command), LIMIT).exitCode() == 0;
  }

  /** At this network's interfaces. An address would disturb the browser of another test. */
  private static List<String> addressesOfTheMachine(NetworkNamespaces hosts) {
    String network = hosts.address(1).split("\\.", -1)[2];
    return ForkedProcess.run(List.of("ip", "-o", "address"), LIMIT)
        .out()
        .lines()
        .filter(line -> line.matches("\\d+: gofka-(br|slow)?" + network + "\\D.*"))
        .toList();
  }

  @Test
  @Needs(Need.NETWORK_NAMESPACES)
  void connectionsAreCutInOneDirectionAndInBothAndAreLate() throws IOException {
    List<String> listen = List.of("perl", "-MIO::Socket::INET", "-e", SERVER);
    try (var hosts = NetworkNamespaces.create(3);
        var server = ForkedProcess.start(hosts.on(2, listen), Map.of(), null)) {
      Await.until("somebody listens", () -> server.out().contains("listening"));
      assertTrue(connects(hosts, 1, 2, LIMIT));

      hosts.cut(1, 2);
      assertFalse(connects(hosts, 1, 2, SHORT));
      assertTrue(connects(hosts, 3, 2, LIMIT));
      hosts.healAll();

      hosts.cut(2, 1); // The answer is lost.
      assertFalse(connects(hosts, 1, 2, SHORT));
      hosts.heal(2, 1);
      assertTrue(connects(hosts, 1, 2, LIMIT));

      hosts.isolate(2);
      assertFalse(connects(hosts, 1, 2, SHORT));
      assertFalse(connects(hosts, 3, 2, SHORT));
      hosts.healAll();

      Need.TUN_DEVICE.require();
      hosts.delay(2, 200, 50);
      long begin = System.nanoTime();
      assertTrue(connects(hosts, 1, 2, LIMIT));
      assertTrue(System.nanoTime() - begin >= Duration.ofMillis(400).toNanos());
      assertEquals(List.of(), addressesOfTheMachine(hosts));
      hosts.healAll();

      hosts.delayAll(200);
      begin = System.nanoTime();
      new Socket(hosts.address(2), PORT).close();
      assertTrue(connects(hosts, 3, 2, LIMIT));
      assertTrue(System.nanoTime() - begin >= Duration.ofMillis(800).toNanos());
      hosts.healAll();
      assertTrue(connects(hosts, 1, 2, LIMIT));
    }
  }
}
