package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofSwitch;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import io.gofka.common.tls.TlsSettings;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.BrokerNetworkKeys;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeyBuilder;
import io.gofka.platform.config.KeySection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings that protect the connections between nodes. They belong to {@link NodeKeys#ALL}. */
final class ClusterSecurityKeys {
  /** Whoever records a proof can test guesses against it, so short secrets are refused. */
  private static final int MIN_SECRET_CHARS = 16;

  private static final Pattern FOR_CLIENTS =
      Pattern.compile(
          "authorizer\\.class\\.name|.*ssl\\.keystore\\.(location|key)|.*sasl\\.(enabled\\.mechanisms|jaas\\.config)");

  static final KeySection KEYS = new KeySection("Protection between nodes");

  static final ConfigKey<List<String>> SECRET =
      KEYS.add(
          ofForm(
              "server.cluster.secret",
              null,
              "a text of at least "
                  + MIN_SECRET_CHARS
                  + " characters without commas, or a list of a new and an old one",
              ClusterSecurityKeys::secrets),
          "Secret that nodes must prove to each other before any other call; the same on all nodes."
              + " It is never sent. To change it, list the new and the old value until all nodes"
              + " have both. Default: every node that can connect is accepted.");

  static final ConfigKey<Boolean> SECRET_REQUIRED =
      KEYS.add(
          ofSwitch("server.cluster.secret_required", null),
          "Whether a node with server.cluster.secret refuses nodes that have none. false is for"
              + " introducing the secret into a running cluster, and protects nothing. Without a secret or TLS between nodes, false lets a node with logins or ACLs open server.port to other machines. Default: true.");

  static final ConfigKey<String> KEYSTORE =
      KEYS.add(
          ofFile("server.cluster.tls.keystore"),
          "This node's key and certificate for TLS between nodes: a file in PEM, PKCS12 or JKS, or"
              + " a list of PEM files. Changed files are read again. Default: no TLS.");

  static final ConfigKey<String> TRUSTSTORE =
      KEYS.add(
          ofFile("server.cluster.tls.truststore"),
          "The CAs that sign the certificates of nodes, in the same forms. Required with"
              + " server.cluster.tls.keystore.");

  static final ConfigKey<String> PASSWORD =
      KEYS.add(
          NodeKeyForms.ofText("server.cluster.tls.password"),
          "Password of these stores, or of an encrypted key.");

  static final ConfigKey<Boolean> VERIFY_HOSTS =
      KEYS.add(
          ofSwitch("server.cluster.tls.verify_hosts", "true"),
          "Whether the certificate of another node must be for the name or address at which this"
              + " node reaches it.");

  static final ConfigKey<Boolean> TLS_REQUIRED =
      KEYS.add(
          ofSwitch("server.cluster.tls.required", null),
          "Whether a node with TLS between nodes refuses plaintext. With false, it accepts both, and"
              + " connects in plaintext where TLS fails. That is for turning TLS on or off in a"
              + " running cluster, and protects nothing. Default: true.");

  private ClusterSecurityKeys() {}

  private static KeyBuilder<String> ofFile(String name) {
    return ofForm(
        name,
        null,
        "a path, or a list of paths",
        text -> {
          var _ = NodeKeyForms.path(text.split(",", -1)[0].strip());
          return text;
        });
  }

  static Optional<TlsSettings> tls(NodeValues values) {
    Map<String, ConfigKey<String>> keys =
        Map.of(
            "ssl.keystore.location", KEYSTORE,
            "ssl.truststore.location", TRUSTSTORE,
            "ssl.keystore.password", PASSWORD,
            "ssl.key.password", PASSWORD,
            "ssl.truststore.password", PASSWORD);
    Map<String, String> ssl = new HashMap<>();
    keys.forEach((name, key) -> values.find(key).ifPresent(value -> ssl.put(name, value)));
    if (!values.get(VERIFY_HOSTS)) {
      ssl.put("ssl.endpoint.identification.algorithm", "");
    }
    return values
        .find(KEYSTORE)
        .map(
            set ->
                new TlsSettings(
                    name -> Optional.ofNullable(ssl.get(name)),
                    name -> keys.containsKey(name) ? keys.get(name).name() : name))
        .or(() -> NodePortProtection.of(values).flatMap(NodePortProtection::tls));
  }

  static boolean requiresTls(NodeValues values) {
    return tls(values).isPresent() && values.find(TLS_REQUIRED).orElse(true);
  }

  private static List<String> secrets(String text) {
    List<String> values = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    if (values.size() > ClusterSecret.MAX_VALUES
        || values.stream().anyMatch(value -> value.length() < MIN_SECRET_CHARS)) {
      throw new IllegalArgumentException("too many secrets, or a short one");
    }
    return values;
  }

  static ClusterSecret secret(NodeValues values) {
    if (!values.isSet(SECRET.name())) {
      return NodePortProtection.of(values)
          .map(NodePortProtection::secret)
          .orElse(ClusterSecret.NONE);
    }
    return new ClusterSecret(values.get(SECRET), values.find(SECRET_REQUIRED).orElse(true));
  }

  /** For the log, when the user has protected something else, and the port for nodes is open. */
  static Optional<String> note(NodeValues values) {
    if (values.opensNodePort() && tls(values).isPresent() && !requiresTls(values)) {
      return Optional.of(
          "server.port still accepts plaintext, without a certificate. Once all nodes have"
              + " server.cluster.tls, remove server.cluster.tls.required: false.");
    }
    ClusterSecret secret = secret(values);
    if (!values.opensNodePort() || secret.required() || tls(values).isPresent()) {
      return Optional.empty();
    }
    String open = "Everybody who can connect to server.port is accepted as a node, ";
    if (secret.isSet()) {
      return Optional.of(open + "until server.cluster.secret_required: false is removed.");
    }
    return protectsClients(values) && !values.address().isLoopback()
        ? Optional.of(
            open
                + "whatever protects the Kafka listeners: set server.cluster.secret or server.cluster.tls.")
        : Optional.empty();
  }

  /** Whether there are logins, certificates or permissions for Kafka's clients. */
  static boolean protectsClients(NodeValues values) {
    return values.kafka().entrySet().stream()
            .anyMatch(it -> FOR_CLIENTS.matcher(it.getKey()).matches() && !it.getValue().isBlank())
        || !LoginKeys.settings(values.all()).firstUsers().isEmpty();
  }

  /** Settings that promise a protection which the others don't give. */
  static List<Mistake> check(NodeValues values) {
    List<Mistake> mistakes = new ArrayList<>();
    NodePortProtection.of(values).ifPresent(derived -> mistakes.addAll(derived.check()));
    if (isOpenByOversight(values)) {
      rightsOfClients(values).map(ClusterSecurityKeys::bypassed).ifPresent(mistakes::add);
    }
    if (values.find(SECRET_REQUIRED).orElse(false) && !values.isSet(SECRET.name())) {
      mistakes.add(
          Mistake.badValue(
                  values.setting(SECRET_REQUIRED.name()), "left out without server.cluster.secret")
              .against(SECRET.name()));
    }
    if (values.find(TLS_REQUIRED).orElse(false) && tls(values).isEmpty()) {
      mistakes.add(Mistake.needs(values.setting(TLS_REQUIRED.name()), KEYSTORE));
    }
    if (values.isSet(KEYSTORE.name()) && !values.isSet(TRUSTSTORE.name())) {
      // Otherwise every certificate of a public CA would be that of a node.
      mistakes.add(Mistake.needs(values.setting(KEYSTORE.name()), TRUSTSTORE));
    }
    for (ConfigKey<?> key : List.of(TRUSTSTORE, PASSWORD)) {
      if (values.isSet(key.name()) && !values.isSet(KEYSTORE.name())) {
        mistakes.add(Mistake.needs(values.setting(key.name()), KEYSTORE));
      }
    }
    return mistakes;
  }

  /** With Kafka's settings, the user has chosen the protection, by the controller listener. */
  private static boolean isOpenByOversight(NodeValues values) {
    HostPort address = values.address();
    return values.opensNodePort()
        && !values.isSet(SECRET.name())
        && !values.isSet(SECRET_REQUIRED.name())
        && !values.isSet(KEYSTORE.name())
        && !new HostPort(values.find(NodeKeys.BIND_ADDRESS).orElse(address.host()), address.port())
            .isLoopback()
        && NodePortProtection.of(values).isEmpty();
  }

  /** The setting by which clients need ACLs or a login. */
  private static Optional<Setting> rightsOfClients(NodeValues values) {
    if (!BrokerConfigs.validate(values.kafka()).isEmpty()) {
      return Optional.empty(); // These mistakes stop the start already.
    }
    BrokerConfig kafka = BrokerConfig.of(values.kafka());
    if (kafka.hasAuthorizer()) {
      return Optional.of(values.origin("authorizer.class.name"));
    }
    return kafka.get(BrokerNetworkKeys.LISTENERS).stream()
            .anyMatch(it -> kafka.needsLogin(it.name()))
        ? Optional.of(values.origin("listeners"))
        : Optional.empty();
  }

  private static Mistake bypassed(Setting rights) {
    return Mistake.unsupported(
            rights,
            ("every machine that reaches server.port could act as any user. Set %s, the same on all nodes."
                    + " While other nodes run without the secret, or if a firewall protects the port, set %s")
                .formatted(
                    rights.form().assignment(SECRET.name(), "<16 characters or more>"),
                    rights.form().assignment(SECRET_REQUIRED.name(), "false")))
        .against(SECRET.name(), SECRET_REQUIRED.name(), NodeKeys.PORT.name());
  }
}
