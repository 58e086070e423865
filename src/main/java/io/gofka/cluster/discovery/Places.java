package io.gofka.cluster.discovery;

import io.gofka.common.ClusterSecret;
import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * What this node says about itself, and where it looks for others: at {@code members}, in {@code
 * service}, or, if there is neither, by {@code multicast}.
 *
 * @param port at which it answers others that look for it
 * @param members where others may answer; may be empty
 * @param service DNS name with the addresses of all nodes, which answer at the same port
 * @param group only nodes with the same one find each other
 * @param secret signs what nodes say about themselves
 */
public record Places(
    FoundNode self,
    int port,
    List<HostPort> members,
    Optional<String> service,
    HostPort multicast,
    String group,
    ClusterSecret secret) {
  public Places {
    members = List.copyOf(members);
  }

  /** Without a secret. */
  public Places(
      FoundNode self,
      int port,
      List<HostPort> members,
      Optional<String> service,
      HostPort multicast,
      String group) {
    this(self, port, members, service, multicast, group, ClusterSecret.NONE);
  }

  /** Whether it looks by multicast instead of at known names. */
  boolean isMulticast() {
    return members.isEmpty() && service.isEmpty();
  }

  /** The names where it looks. */
  List<HostPort> names() {
    return service.map(name -> List.of(new HostPort(name, port))).orElse(members);
  }

  @Override
  public String toString() {
    if (isMulticast()) {
      return "by multicast to " + multicast;
    }
    return service
        .map(name -> "at the addresses of " + name + ", port " + port)
        .orElse("at " + members);
  }
}
