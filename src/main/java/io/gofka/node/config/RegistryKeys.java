package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofPort;
import static io.gofka.node.config.NodeKeyForms.ofSwitch;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.common.http.RestAddress;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import io.gofka.schema.rest.RegistryAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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

  static final ConfigKey<RestAddress> URL =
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

  private static final RestKeys REST = new RestKeys(URL, USER, PASSWORD, TOKEN, CA);

  private RegistryKeys() {}

  /** The registry that the dashboard uses instead of the cluster's own. */
  public static Optional<RestAddress> other(NodeConfig config) {
    return REST.address(config);
  }

  /** Settings that would have no effect. */
  static List<Mistake> check(NodeValues values) {
    return REST.check(values);
  }
}
