package io.gofka.broker.network;

import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * How many connections a node's listeners may have.
 *
 * @param maxConnections of all listeners together ({@code max.connections})
 * @param maxPerListener by name of the listener ({@code listener.name.<name>.max.connections}), the
 *     same as of all where there is none
 * @param maxPerIp from one address ({@code max.connections.per.ip})
 * @param maxPerIpOverrides from certain addresses ({@code max.connections.per.ip.overrides})
 * @param protectedListener the one for brokers ({@code inter.broker.listener.name}): when there are
 *     others, the limit for all listeners doesn't keep anybody out of it
 */
public record ConnectionLimits(
    int maxConnections,
    Map<String, Integer> maxPerListener,
    int maxPerIp,
    Map<InetAddress, Integer> maxPerIpOverrides,
    Optional<String> protectedListener) {
  static final ConnectionLimits NONE =
      new ConnectionLimits(
          Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE, Map.of(), Optional.empty());

  public ConnectionLimits {
    maxPerListener = Map.copyOf(maxPerListener);
    maxPerIpOverrides = Map.copyOf(maxPerIpOverrides);
  }

  int maxFor(String listener) {
    return maxPerListener.getOrDefault(listener, maxConnections);
  }

  int maxFrom(InetAddress address) {
    return maxPerIpOverrides.getOrDefault(address, maxPerIp);
  }
}
