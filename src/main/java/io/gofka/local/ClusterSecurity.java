package io.gofka.local;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The certificates and passwords of a cluster, as settings of its brokers and of their clients.
 *
 * <p>The cluster's own client has a listener for itself and is a super user there, so that it works
 * whatever a test demands of other clients.
 */
final class ClusterSecurity {
  static final String OWN_LISTENER = "CLUSTER";
  static final String OWN_USER = "gofka-cluster";

  /** In both directions: a test may move its clocks. */
  private static final Duration VALIDITY = Duration.ofDays(3650);

  private static final List<String> HOSTS = List.of("127.0.0.1", "localhost");
  private static final String MODULES = "org.apache.kafka.common.security.";
  private static final String PLAIN_MODULE = MODULES + "plain.PlainLoginModule required ";

  private final ClusterPlan plan;
  private final Instant from;
  private final Instant until;
  private final Optional<CertificateAuthority> authority;
  private final String ownPassword;

  ClusterSecurity(ClusterPlan plan, Instant now) {
    this.plan = plan;
    from = now.minus(VALIDITY);
    until = now.plus(VALIDITY);
    authority =
        plan.tls()
            ? Optional.of(new CertificateAuthority("CN=Gofka test CA", from, until))
            : Optional.empty();
    ownPassword = isUsed() ? UUID.randomUUID().toString() : "";
  }

  boolean isUsed() {
    return plan.tls() || hasLogin();
  }

  private boolean hasLogin() {
    return !plan.users().isEmpty();
  }

  /** Also the name of the listener for the test's clients. */
  String protocol() {
    return (hasLogin() ? "SASL_" : "") + (plan.tls() ? "SSL" : "PLAINTEXT");
  }

  String ownPassword() {
    return ownPassword;
  }

  /** What a broker needs beside its listeners, by Kafka's names. */
  Map<String, String> ofBroker() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put(
        "listener.security.protocol.map",
        protocol() + ":" + protocol() + "," + OWN_LISTENER + ":SASL_PLAINTEXT");
    all.put("listener.name.cluster.sasl.enabled.mechanisms", "PLAIN");
    all.put(
        "listener.name.cluster.plain.sasl.jaas.config",
        PLAIN_MODULE + "user_" + OWN_USER + "=" + quoted(ownPassword) + ";");
    authority.ifPresent(
        ca -> {
          all.putAll(keys(ca.issue("CN=node", HOSTS, from, until)));
          all.put("ssl.truststore.certificates", ca.identity().chainPem());
        });
    for (String name : all.keySet()) {
      if (plan.settings().containsKey(name)) {
        throw new IllegalArgumentException(
            name + " is chosen by a cluster with TLS or users, and can't be set");
      }
    }
    superUsers().ifPresent(names -> all.put("super.users", names));
    return all;
  }

  /** The super users of each node, with the cluster's own client; empty without an authorizer. */
  Optional<String> superUsers() {
    if (!isUsed() || plan.settings().getOrDefault("authorizer.class.name", "").isBlank()) {
      return Optional.empty();
    }
    String given = plan.settings().getOrDefault("super.users", "");
    return Optional.of("User:" + OWN_USER + (given.isBlank() ? "" : ";" + given));
  }

  /** The settings of a Kafka client, without its servers. */
  Map<String, String> ofClient(Optional<String> user) {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("security.protocol", protocol());
    authority.ifPresent(
        ca -> {
          all.put("ssl.truststore.type", "PEM");
          all.put("ssl.truststore.certificates", ca.identity().chainPem());
          if (!plan.settings().getOrDefault("ssl.client.auth", "none").equalsIgnoreCase("none")) {
            all.put("ssl.keystore.type", "PEM");
            all.putAll(keys(ca.issue("CN=" + user.orElse("client"), List.of(), from, until)));
          }
        });
    if (hasLogin()) {
      all.putAll(login(user.orElseGet(() -> plan.users().keySet().iterator().next())));
    } else if (user.isPresent() && !all.containsKey("ssl.keystore.key")) {
      throw new IllegalArgumentException(
          "Nobody can be "
              + user.get()
              + " in this cluster. Give it user(name, password), or tls() with the setting"
              + " ssl.client.auth=required");
    }
    return all;
  }

  private Map<String, String> login(String user) {
    String password = plan.users().get(user);
    if (password == null) {
      throw new IllegalArgumentException(
          "There is no user " + user + ": the cluster has " + plan.users().keySet());
    }
    String enabled = plan.settings().getOrDefault("sasl.enabled.mechanisms", "SCRAM-SHA-512");
    String mechanism =
        List.of("SCRAM-SHA-512", "SCRAM-SHA-256").stream()
            .filter(enabled::contains)
            .findFirst()
            .orElse("PLAIN");
    String module =
        mechanism.equals("PLAIN") ? PLAIN_MODULE : MODULES + "scram.ScramLoginModule required ";
    return Map.of(
        "sasl.mechanism",
        mechanism,
        "sasl.jaas.config",
        module + "username=" + quoted(user) + " password=" + quoted(password) + ";");
  }

  private static Map<String, String> keys(Identity identity) {
    return Map.of(
        "ssl.keystore.key", identity.keyPem(),
        "ssl.keystore.certificate.chain", identity.chainPem());
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
