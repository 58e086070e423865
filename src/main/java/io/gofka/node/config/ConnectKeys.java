package io.gofka.node.config;

import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.common.http.RestAddress;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import io.gofka.tools.connect.ConnectAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The settings for the workers of Kafka Connect. They belong to {@link NodeKeys#ALL}. */
public final class ConnectKeys {
  static final KeySection KEYS = new KeySection("Kafka Connect");

  static final ConfigKey<RestAddress> URL =
      KEYS.add(
          ofForm(
              "visualizer.connect.url",
              null,
              "a list of URLs such as https://user:password@host:8083",
              text -> ConnectAddress.of(text).rest()),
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

  private static final RestKeys REST = new RestKeys(URL, USER, PASSWORD, TOKEN, CA);

  private ConnectKeys() {}

  public static Optional<ConnectAddress> workers(NodeConfig config) {
    return REST.address(config)
        .map(at -> config.find(CERTIFICATE).map(at::withCertificate).orElse(at))
        .map(ConnectAddress::new);
  }

  /** Settings that would have no effect. */
  static List<Mistake> check(NodeValues values) {
    return REST.check(values, CERTIFICATE);
  }
}
