package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.support.Hang;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReachabilityTest {

  @Test
  void oneAddressThatAnswersIsEnough() throws IOException {
    HostPort gone = new HostPort("127.0.0.1", Ports.free());
    assertEquals(
        Optional.of(gone + ": connection refused"),
        Reachability.problem(List.of(gone), Hang.LIMIT));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HostPort localhost = new HostPort("localhost", server.getLocalPort());
      assertEquals(Optional.empty(), Reachability.problem(List.of(gone, localhost), Hang.LIMIT));
    }
  }
}
