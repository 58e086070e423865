package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofPort;
import static io.gofka.node.config.NodeKeyForms.ofSwitch;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import io.gofka.schema.rest.RegistryAddress;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings for schema registries. They belong to {@link NodeKeys#ALL}. */
public final class RegistryKeys {
  static final KeySection KEYS = new KeySection("Schema registry");

  public static final ConfigKey<Integer> PORT =
      KEYS.add(
          ofPort("http.registry_port", null, 0),
          "A port at whose root the node serves the schema registry, 8081 by custom; 0 takes any free"
              + " port. Address, TLS and login are those of http.port. Default: the registry is only"
              + " at /registry of http.port.");

  public static final ConfigKey<Boolean> CHANGES =
      KEYS.add(
          ofSwitch("http.registry_changes", null),
          "Whether the registry's REST API takes changes, such as new schemas. Without a login, it"
              + " takes them from everybody who can connect. Default: as http.commands, which always"
              + " decides for the dashboard.");

  static final ConfigKey<RegistryAddress> URL =
      KEYS.add(
          ofForm(
              "visualizer.registry.url",
              null,
              "a list of URLs such as https://user:password@host:8081",
              text -> RegistryAddress.of(text)),
          "Another schema registry that the dashboard uses instead of the cluster's own. The URLs may"
              + " have a path, and a user and password.");

  static final ConfigKey<String> USER =
      KEYS.add(
          NodeKeyForms.ofText("visualizer.registry.user"),
          "User for Basic authentication at that registry.");

  static final ConfigKey<String> PASSWORD =
      KEYS.add(NodeKeyForms.ofText("visualizer.registry.password"), "Password of that user.");

  static final ConfigKey<String> TOKEN =
      KEYS.add(
          NodeKeyForms.ofToken("visualizer.registry.token"),
          "Bearer token for that registry, instead of a user.");

  static final ConfigKey<Path> CA =
      KEYS.add(
          NodeKeyForms.ofPath("visualizer.registry.ca"),
          "PEM file with the CAs that sign that registry's certificate. Default: those that the JVM"
              + " trusts.");

  private RegistryKeys() {}

  /** The registry that the dashboard uses instead of the cluster's own. */
  public static Optional<RegistryAddress> other(NodeConfig config) {
    if (config.find(URL).isEmpty()) {
      return Optional.empty();
    }
    RegistryAddress address = config.get(URL);
    if (config.find(USER).isPresent()) {
      address = address.withLogin(config.get(USER), config.find(PASSWORD).orElse(""));
    }
    if (config.find(CA).isPresent()) {
      address = address.withTrust(new PemTrustOptions().addCertPath(config.get(CA).toString()));
    }
    return Optional.of(config.find(TOKEN).map(address::withToken).orElse(address));
  }

  /** Settings that would have no effect. */
  static List<Mistake> check(NodeValues values) {
    Stream<Optional<Mistake>> lacking =
        Stream.of(
            needs(values, USER, URL),
            needs(values, PASSWORD, USER),
            needs(values, TOKEN, URL),
            needs(values, CA, URL));
    return values.isSet(TOKEN.name()) && values.isSet(USER.name())
        ? List.of(Mistake.refused(values.setting(TOKEN.name()), "", USER.name() + " is set too"))
        : lacking.flatMap(Optional::stream).toList();
  }

  static Optional<Mistake> needs(NodeValues values, ConfigKey<?> key, ConfigKey<?> other) {
    return values.isSet(key.name()) && !values.isSet(other.name())
        ? Optional.of(Mistake.needs(values.setting(key.name()), other))
        : Optional.empty();
  }
}
