package io.gofka.node.config;

import static io.gofka.platform.config.BrokerSaslKeys.SASL_JAAS_CONFIG;

import io.gofka.common.ClusterSecret;
import io.gofka.common.tls.TlsSettings;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.JaasText;
import io.gofka.platform.config.ListenerConfig;
import io.gofka.platform.config.SecurityProtocol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects {@code server.port} as Kafka's settings protect the controller listener, in a cluster
 * that only those settings describe: its TLS becomes that between nodes, and the password with
 * which nodes log in there becomes their secret. Gofka's own settings take precedence.
 */
final class NodePortProtection {
  private static final String NAMES = "controller.listener.names";
  private static final String MECHANISM = "sasl.mechanism.controller.protocol";

  private final NodeValues values;
  private final ListenerConfig listener;
  private final SecurityProtocol protocol;
  private final boolean authorizes;

  private NodePortProtection(NodeValues values, BrokerConfig kafka, String listener) {
    this.values = values;
    this.listener = kafka.listener(listener);
    this.protocol =
        kafka.securityProtocolOf(this.listener.name()).orElse(SecurityProtocol.PLAINTEXT);
    this.authorizes = kafka.hasAuthorizer();
  }

  /** Empty when the port isn't open, or Gofka's own settings say how nodes connect. */
  static Optional<NodePortProtection> of(NodeValues values) {
    boolean ownWay = values.isWritten(NodeKeys.ADDRESS) && values.isOnlyController();
    if (KafkaQuorum.list(values).isEmpty() || !values.opensNodePort() || ownWay) {
      return Optional.empty();
    }
    return values
        .kafka(NAMES)
        .map(names -> names.split(",", -1)[0].trim())
        .map(first -> new NodePortProtection(values, BrokerConfig.of(values.kafka()), first));
  }

  Optional<TlsSettings> tls() {
    return protocol.tls()
        ? Optional.of(new TlsSettings(listener::text, listener::source))
        : Optional.empty();
  }

  ClusterSecret secret() {
    return new ClusterSecret(password().stream().toList(), true);
  }

  private Optional<String> password() {
    return values
        .kafka(MECHANISM)
        .filter(mechanism -> protocol.sasl())
        .flatMap(mechanism -> listener.ofMechanism(mechanism).find(SASL_JAAS_CONFIG))
        .stream()
        .flatMap(text -> JaasText.modules(text).stream())
        .flatMap(module -> Stream.ofNullable(module.options().get("password")))
        .filter(password -> !password.isEmpty())
        .findFirst();
  }

  /** Where somebody could act as a node whom Kafka wouldn't let. */
  List<Mistake> check() {
    boolean ownSecret = values.isSet(ClusterSecurityKeys.SECRET.name());
    boolean ownTls = values.isSet(ClusterSecurityKeys.KEYSTORE.name());
    if (!ownTls && tls().filter(tls -> !tls.hasKey() || !tls.hasTrust()).isPresent()) {
      return refused(
          "nodes show each other the certificate of this listener, so it needs"
              + " ssl.keystore.location and ssl.truststore.location on every node",
          "kafka.ssl.keystore.location",
          "kafka.ssl.truststore.location");
    }
    if (ownSecret || ownTls) {
      return List.of();
    }
    if (protocol.sasl() && password().isEmpty()) {
      return needsSecret("has a login, but its sasl.jaas.config for " + MECHANISM + " no password");
    }
    return protocol == SecurityProtocol.SSL && authorizes
        ? needsSecret("tells nodes from other owners of a certificate by ACLs")
        : List.of();
  }

  private List<Mistake> needsSecret(String because) {
    String setting =
        names().form().assignment(ClusterSecurityKeys.SECRET.name(), "<16 characters or more>");
    return refused(
        "this listener %s. To keep others away from server.port, where Gofka's nodes connect, set %s, the same on all nodes"
            .formatted(because, setting),
        ClusterSecurityKeys.SECRET.name(),
        "kafka.sasl.jaas.config",
        NodeConfigReader.KAFKA + MECHANISM);
  }

  private List<Mistake> refused(String reason, String... otherKeys) {
    return List.of(Mistake.unsupported(names(), reason).against(otherKeys));
  }

  private Setting names() {
    return values.setting(NodeConfigReader.KAFKA + NAMES);
  }
}
