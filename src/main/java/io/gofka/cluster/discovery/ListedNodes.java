package io.gofka.cluster.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Finds out whether a member has missed the nodes of {@code hazelcast.members} or {@code
 * hazelcast.service}, because it started while none of them ran.
 *
 * <p>Hazelcast doesn't always merge the two clusters that result: only the one with the higher
 * address moves, and only if it knows the master of the other one. A member that starts again joins
 * whichever node answers.
 */
final class ListedNodes {
  private static final int CONNECT_TIMEOUT_MS = 1_000;

  /** Addresses that one check tries, chosen at random. */
  private static final int MAX_TRIED = 5;

  private ListedNodes() {}

  /**
   * Whether no other listed node is a member of this cluster, although one of them runs. Blocks.
   *
   * @param self where this member listens
   * @param members where all members of its cluster listen
   */
  static boolean areMissed(Places places, InetSocketAddress self, Set<InetSocketAddress> members) {
    List<InetSocketAddress> listed = new ArrayList<>();
    places.names().forEach(name -> listed.addAll(addresses(name.host(), name.port())));
    listed.removeIf(self::equals);
    Collections.shuffle(listed);
    return Collections.disjoint(listed, members)
        && listed.stream().limit(MAX_TRIED).anyMatch(address -> listens(address, self));
  }

  private static List<InetSocketAddress> addresses(String host, int port) {
    try {
      return List.of(InetAddress.getAllByName(host)).stream()
          .map(address -> new InetSocketAddress(address, port))
          .toList();
    } catch (UnknownHostException notYet) {
      return List.of(); // NamesService logs it.
    }
  }

  private static boolean listens(InetSocketAddress address, InetSocketAddress self) {
    try (Socket socket = new Socket()) {
      socket.setReuseAddress(true); // Or no node could listen at its local port for a minute.
      socket.bind(new InetSocketAddress(self.getAddress(), 0));
      socket.connect(address, CONNECT_TIMEOUT_MS);
      // A socket that is given the port it connects to reaches itself.
      return !address.equals(socket.getLocalSocketAddress());
    } catch (IOException nobody) {
      return false;
    }
  }
}
