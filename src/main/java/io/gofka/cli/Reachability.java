package io.gofka.cli;

import io.gofka.common.ConnectionFailure;
import io.gofka.common.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Looks whether anybody listens at the addresses of a cluster. The client would try it for as long
 * as its user waits, which is right for a program, but not for somebody who has forgotten to start
 * the server.
 */
final class Reachability {
  private static final int MAX_WAIT_MS = 5_000;

  private Reachability() {}

  /** Why no address can be reached; empty when one can. */
  static Optional<String> problem(List<HostPort> addresses, Duration timeout) {
    int waitMs = (int) Math.min(MAX_WAIT_MS, timeout.toMillis());
    String problem = "no address is given";
    for (HostPort address : addresses) {
      try {
        connect(address, waitMs);
        return Optional.empty();
      } catch (IOException failure) {
        problem = address + ": " + ConnectionFailure.reason(failure);
      }
    }
    return Optional.of(problem);
  }

  /** A name may have several addresses, such as localhost, of which the server uses one. */
  private static void connect(HostPort address, int waitMs) throws IOException {
    IOException last = new UnknownHostException(address.host());
    for (InetAddress each : InetAddress.getAllByName(address.host())) {
      try (Socket socket = new Socket()) {
        socket.setReuseAddress(true); // Or no node could listen at its local port for a minute.
        socket.connect(new InetSocketAddress(each, address.port()), waitMs);
        return;
      } catch (IOException failure) {
        last = failure;
      }
    }
    throw last;
  }
}
