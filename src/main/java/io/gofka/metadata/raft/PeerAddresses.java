package io.gofka.metadata.raft;

import io.gofka.common.HostPort;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The addresses of all nodes that this one may send Raft messages to, by node id. Connections to
 * nodes that are no longer listed are closed.
 */
public record PeerAddresses(SortedMap<String, HostPort> addresses) {
  public PeerAddresses {
    addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
  }

  // Written by hand: linking the generated method noticeably slows the start of a node.
  @Override
  public boolean equals(Object other) {
    return other instanceof PeerAddresses that && addresses.equals(that.addresses);
  }

  @Override
  public int hashCode() {
    return addresses.hashCode();
  }
}
