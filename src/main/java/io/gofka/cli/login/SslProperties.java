package io.gofka.cli.login;

import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsSettings;
import io.vertx.core.net.ClientSSLOptions;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The properties {@code ssl.*} of Kafka's clients, and the options that take their place. */
final class SslProperties {
  private final Map<String, String> values;
  private final Map<String, String> optionNames = new HashMap<>();

  SslProperties(Map<String, String> values) {
    this.values = new HashMap<>(values);
    if ("TLSv1.2".equals(values.get("ssl.protocol"))) {
      this.values.put("ssl.enabled.protocols", "TLSv1.2");
    }
  }

  /** Those that are understood. The type of a store is recognised from its content. */
  static Set<String> names() {
    Set<String> names = new HashSet<>(TlsSettings.NAMES);
    names.addAll(List.of("ssl.protocol", "ssl.keystore.type", "ssl.truststore.type"));
    return names;
  }

  /**
   * @param store {@code ssl.keystore} or {@code ssl.truststore}
   * @param files separated by commas
   */
  void replace(String store, String option, String files) {
    values.keySet().removeIf(name -> name.startsWith(store));
    values.put(store + ".location", files);
    optionNames.put(store + ".location", option);
  }

  SslProperties with(String name, Optional<String> value) {
    value.ifPresent(given -> values.put(name, given));
    return this;
  }

  /** The properties, with absolute paths. */
  Map<String, String> forAnyFolder() {
    Map<String, String> own = new HashMap<>(values);
    own.keySet().retainAll(names());
    own.replaceAll((name, value) -> name.endsWith(".location") ? absolute(value) : value);
    return own;
  }

  private static String absolute(String files) {
    return Arrays.stream(files.split(",", -1))
        .filter(file -> !file.isBlank())
        .map(file -> Path.of(file.strip()).toAbsolutePath().toString())
        .collect(Collectors.joining(","));
  }

  /** Reads the files. */
  ClientSSLOptions options() {
    TlsSettings settings =
        new TlsSettings(
            name -> Optional.ofNullable(values.get(name)),
            name -> optionNames.getOrDefault(name, name));
    try {
      return FileTls.load(settings, "The command")
          .applyTo(new ClientSSLOptions())
          .setHostnameVerificationAlgorithm(settings.verifiesHostNames() ? "https" : "");
    } catch (TlsException unusable) {
      throw new IllegalArgumentException("TLS can't be used: " + unusable.getMessage(), unusable);
    }
  }
}
