package io.gofka.cluster.discovery;

import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Two nodes on this machine find each other in each of the ways that there are. For the class path
 * that a test wants.
 */
public final class FindingProgram {
  private static final HostPort MULTICAST = new HostPort("224.2.2.3", 54327);

  private FindingProgram() {}

  /** Arguments: a free port, and a name with the addresses 127.0.0.1 and 127.0.0.2. */
  public static void main(String[] args) throws IOException {
    int port = Integer.parseInt(args[0]);
    HostPort first = new HostPort("127.0.0.1", port);
    HostPort otherPort = new HostPort("127.0.0.1", port + 1);
    HostPort otherAddress = new HostPort("127.0.0.2", port);
    find("members", first, otherPort, List.of(first), Optional.empty());
    find("multicast", first, otherPort, List.of(), Optional.empty());
    find("service", first, otherAddress, List.of(), Optional.of(args[1]));
    System.exit(0); // Whatever Hazelcast's threads do.
  }

  private static void find(
      String way, HostPort first, HostPort second, List<HostPort> members, Optional<String> service)
      throws IOException {
    HazelcastShell one = node(first, members, service);
    HazelcastShell two = node(second, members, service);
    one.start();
    two.start();
    Await.until(
        () -> way + ": " + one.others() + two.others(),
        () -> one.others().size() == 1 && two.others().size() == 1);
    one.stop();
    Await.until(way + ": the other one has left", () -> two.others().isEmpty());
    two.stop();
    System.out.println("found by " + way);
  }

  private static HazelcastShell node(
      HostPort at, List<HostPort> members, Optional<String> service) {
    FoundNode self = new FoundNode("node-" + at.port(), Set.of(Role.BROKER), at);
    return new HazelcastShell(
        new Places(self, at.port(), members, service, MULTICAST, "ways"), () -> {});
  }
}
