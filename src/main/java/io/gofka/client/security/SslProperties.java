package io.gofka.client.security;

import io.gofka.client.connection.ClientTls;
import io.gofka.common.tls.TlsException;
import io.gofka.common.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The properties {@code ssl.*} of Kafka's clients, and the options that take their place. */
public final class SslProperties {
  private final Map<String, String> values;
  private final Map<String, String> optionNames = new HashMap<>();

  public SslProperties(Map<String, String> values) {
    this.values = new HashMap<>(values);
    if ("TLSv1.2".equals(values.get("ssl.protocol"))) {
      this.values.put("ssl.enabled.protocols", "TLSv1.2");
    }
  }

  /** Those that are understood. The type of a store is recognised from its content. */
  public static Set<String> names() {
    Set<String> names = new HashSet<>(TlsSettings.NAMES);
    names.addAll(List.of("ssl.protocol", "ssl.keystore.type", "ssl.truststore.type"));
    return names;
  }

  /**
   * @param store {@code ssl.keystore} or {@code ssl.truststore}
   * @param files separated by commas
   */
  public void replace(String store, String option, String files) {
    values.keySet().removeIf(name -> name.startsWith(store));
    values.put(store + ".location", files);
    optionNames.put(store + ".location", option);
  }

  public SslProperties with(String name, Optional<String> value) {
    value.ifPresent(given -> values.put(name, given));
    return this;
  }

  /** The properties, with absolute paths. */
  public Map<String, String> forAnyFolder() {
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

  /** Doesn't read the files yet. */
  public ClientTls.Stores stores() {
    return new ClientTls.Stores(
        new TlsSettings(
            name -> Optional.ofNullable(values.get(name)),
            name -> optionNames.getOrDefault(name, name)));
  }

  /** Reads the files. */
  public ClientTls checked() {
    ClientTls.Stores stores = stores();
    var _ = orMistake(stores::load);
    return stores;
  }

  /** The properties, with the stores' content as PEM. The key is not encrypted. Reads the files. */
  public Map<String, String> withoutFiles() {
    Map<String, String> own = new HashMap<>(values);
    own.keySet().retainAll(names());
    own.keySet().removeIf(name -> name.matches("ssl\\.(keystore|truststore|key)\\..+"));
    own.putAll(orMistake(() -> stores().load().latest().asPemSettings()));
    return own;
  }

  private static <T> T orMistake(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (TlsException unusable) {
      throw new IllegalArgumentException("TLS can't be used: " + unusable.getMessage(), unusable);
    }
  }
}
