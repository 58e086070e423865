package io.gofka.node.config;

import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import io.gofka.tools.connect.ConnectAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings for the workers of Kafka Connect. They belong to {@link NodeKeys#ALL}. */
public final class ConnectKeys {
  static final KeySection KEYS = new KeySection("Kafka Connect");

  static final ConfigKey<ConnectAddress> URL =
      KEYS.add(
          ofForm(
              "visualizer.connect.url",
              null,
              "a list of URLs such as https://user:password@host:8083",
              text -> ConnectAddress.of(text)),
          "The workers of one Connect cluster, for the dashboard and the metrics. The URLs may have"
              + " a path, and a user and password.");
  static final ConfigKey<String> USER =
      KEYS.add(
          NodeKeyForms.ofText("visualizer.connect.user"),
          "User for Basic authentication at those workers.");
  static final ConfigKey<String> PASSWORD =
      KEYS.add(NodeKeyForms.ofText("visualizer.connect.password"), "Password of that user.");
  static final ConfigKey<String> TOKEN =
      KEYS.add(
          NodeKeyForms.ofToken("visualizer.connect.token"),
          "Bearer token for those workers, instead of a user.");
  static final ConfigKey<Path> CA =
      KEYS.add(
          NodeKeyForms.ofPath("visualizer.connect.ca"),
          "PEM file with the CAs that sign the workers' certificates. Default: those that the JVM"
              + " trusts.");
  static final ConfigKey<Path> CERTIFICATE =
      KEYS.add(
          NodeKeyForms.ofPath("visualizer.connect.cert"),
          "PEM file with a client certificate for the workers, and its key.");

  private ConnectKeys() {}

  public static Optional<ConnectAddress> workers(NodeConfig config) {
    if (config.find(URL).isEmpty()) {
      return Optional.empty();
    }
    ConnectAddress address = config.get(URL);
    if (config.find(USER).isPresent()) {
      address = address.withLogin(config.get(USER), config.find(PASSWORD).orElse(""));
    }
    address = config.find(TOKEN).map(address::withToken).orElse(address);
    address = config.find(CA).map(address::withCa).orElse(address);
    return Optional.of(config.find(CERTIFICATE).map(address::withCertificate).orElse(address));
  }

  /** Settings that would have no effect. */
  static List<Mistake> check(NodeValues values) {
    if (values.isSet(TOKEN.name()) && values.isSet(USER.name())) {
      return List.of(
          Mistake.refused(values.setting(TOKEN.name()), "", USER.name() + " is set too"));
    }
    return Stream.of(
            RegistryKeys.needs(values, USER, URL),
            RegistryKeys.needs(values, PASSWORD, USER),
            RegistryKeys.needs(values, TOKEN, URL),
            RegistryKeys.needs(values, CA, URL),
            RegistryKeys.needs(values, CERTIFICATE, URL))
        .flatMap(Optional::stream)
        .toList();
  }
}
