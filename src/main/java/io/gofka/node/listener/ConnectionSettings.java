package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTIONS;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTIONS_PER_IP;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTIONS_PER_IP_OVERRIDES;

import io.gofka.broker.network.ConnectionLimits;
import io.gofka.common.FileDescriptors;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The connection limits of a configuration, within the limit on open files. */
public final class ConnectionSettings {
  private ConnectionSettings() {}

  /**
   * Looks up host names, which may take seconds: must not run on an event loop.
   *
   * @throws UnknownHostException for a name that can't be resolved
   */
  public static ConnectionLimits limits(BrokerConfig config, List<Listener> listeners)
      throws UnknownHostException {
    int maxOfProcess = FileDescriptors.ofProcess().maxConnections();
    Map<String, Integer> perListener = new TreeMap<>();
    for (Listener listener : listeners) {
      perListener.put(
          listener.name(), Math.min(config.maxConnectionsOf(listener.name()), maxOfProcess));
    }
    return new ConnectionLimits(
        Math.min(config.get(MAX_CONNECTIONS), maxOfProcess),
        perListener,
        config.get(MAX_CONNECTIONS_PER_IP),
        resolve(config.get(MAX_CONNECTIONS_PER_IP_OVERRIDES)),
        Optional.of(config.interBrokerListenerName()));
  }

  private static Map<InetAddress, Integer> resolve(Map<String, Integer> byHost)
      throws UnknownHostException {
    Map<InetAddress, Integer> byAddress = new HashMap<>();
    for (Map.Entry<String, Integer> limit : byHost.entrySet()) {
      for (InetAddress address : InetAddress.getAllByName(limit.getKey())) {
        byAddress.put(address, limit.getValue());
      }
    }
    return byAddress;
  }
}
