package io.gofka.cluster.discovery;

import com.hazelcast.cluster.Address;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.SimpleDiscoveryNode;
import com.hazelcast.spi.discovery.integration.DiscoveryService;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Tells Hazelcast where to look: at all addresses of the configured names, which are resolved each
 * time, because pods come and go. In place of Hazelcast's own, which would load its plug-ins for
 * clouds.
 */
final class NamesService implements DiscoveryService {
  private static final Logger LOG = Loggers.of(NamesService.class);

  private final Places places;

  /** Names without an address, which the log has told. Threads of Hazelcast share them. */
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();

  NamesService(Places places) {
    this.places = places;
  }

  @Override
  public Iterable<DiscoveryNode> discoverNodes() {
    List<DiscoveryNode> nodes = new ArrayList<>();
    for (HostPort name : places.names()) {
      try {
        for (InetAddress address : InetAddress.getAllByName(name.host())) {
          nodes.add(new SimpleDiscoveryNode(new Address(address, name.port())));
        }
        unknown.remove(name.host());
      } catch (UnknownHostException notYet) {
        tell(name.host());
      }
    }
    return nodes;
  }

  /** It may be no mistake: a headless service has no addresses before its first pod. */
  private void tell(String host) {
    if (unknown.add(host)) {
      LOG.info(
          "{}: the name {} has no address yet, and is looked up again",
          places.service().isPresent() ? "hazelcast.service" : "hazelcast.members",
          host);
    }
  }

  @Override
  public Map<String, String> discoverLocalMetadata() {
    return Map.of();
  }

  @Override
  public void start() {}

  @Override
  public void destroy() {}
}
