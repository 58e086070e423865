package io.gofka.node.login;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.common.Loggers;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.ServerSettings;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.SecurityProtocol;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;

/**
 * Warns when {@code server.port} is less protected than the Kafka listeners. In Kafka, nodes talk
 * over listeners, so its users expect that securing those secures everything.
 */
public final class NodePortWarning {
  private static final Logger LOG = Loggers.of(NodePortWarning.class);

  private final NodeConfig config;
  private final AtomicReference<String> logged = new AtomicReference<>("");

  public NodePortWarning(NodeConfig config) {
    this.config = config;
  }

  /**
   * Called whenever listeners were opened; from any thread. Doesn't repeat a warning.
   *
   * @param kafka with the dynamic settings
   */
  public void check(BrokerConfig kafka) {
    text(kafka).filter(text -> !logged.getAndSet(text).equals(text)).ifPresent(LOG::warn);
  }

  Optional<String> text(BrokerConfig kafka) {
    ServerSettings server = config.server();
    if (!config.opensNodePort() || server.bindAddress().isLoopback() || server.tls().isPresent()) {
      return Optional.empty();
    }
    List<SecurityProtocol> protocols =
        kafka.get(LISTENERS).stream()
            .flatMap(listener -> kafka.securityProtocolOf(listener.name()).stream())
            .toList();
    boolean secured =
        kafka.hasAuthorizer()
            || protocols.stream().anyMatch(protocol -> protocol.sasl() || protocol.tls());
    if (secured && !server.secret().required()) {
      return Optional.of(
          "Everybody who can reach server.port (%s) can join the cluster, read all records and act as any user: TLS, logins and ACLs protect only the Kafka listeners. %s on all nodes (docs/security.md)"
              .formatted(
                  server.bindAddress(),
                  server.secret().isSet()
                      ? "Remove server.cluster.secret_required once the secret is"
                      : "Set server.cluster.secret or server.cluster.tls"));
    }
    return protocols.stream().anyMatch(SecurityProtocol::tls)
        ? Optional.of(
            "Records and metadata travel unencrypted between nodes: TLS of the Kafka listeners"
                + " doesn't apply to server.port. To encrypt them, set server.cluster.tls on all"
                + " nodes (docs/security.md)")
        : Optional.empty();
  }
}
