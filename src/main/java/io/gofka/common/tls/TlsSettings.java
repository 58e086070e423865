package io.gofka.common.tls;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Kafka's {@code ssl.*} settings of one server or client. Immutable; shows no values. */
public final class TlsSettings {
  static final String KEYSTORE = "ssl.keystore.location";
  static final String KEYSTORE_PASSWORD = "ssl.keystore.password";
  static final String KEY = "ssl.keystore.key";
  static final String KEY_PASSWORD = "ssl.key.password";
  static final String CHAIN = "ssl.keystore.certificate.chain";
  static final String TRUSTSTORE = "ssl.truststore.location";
  static final String TRUSTSTORE_PASSWORD = "ssl.truststore.password";
  static final String TRUSTED = "ssl.truststore.certificates";
  static final String PROTOCOLS = "ssl.enabled.protocols";
  static final String CIPHER_SUITES = "ssl.cipher.suites";
  static final String KEY_MANAGER = "ssl.keymanager.algorithm";
  static final String TRUST_MANAGER = "ssl.trustmanager.algorithm";
  private static final String HOST_NAMES = "ssl.endpoint.identification.algorithm";

  /** The settings that are read. */
  public static final List<String> NAMES =
      List.of(
          KEYSTORE,
          KEYSTORE_PASSWORD,
          KEY,
          KEY_PASSWORD,
          CHAIN,
          TRUSTSTORE,
          TRUSTSTORE_PASSWORD,
          TRUSTED,
          PROTOCOLS,
          CIPHER_SUITES,
          KEY_MANAGER,
          TRUST_MANAGER,
          HOST_NAMES);

  private final Map<String, String> values = new HashMap<>();
  private final UnaryOperator<String> fullNames;
  private final boolean usesTrust;

  /**
   * @param values by the name of a setting, such as {@code ssl.keystore.location}
   * @param fullNames the name under which the user has made a setting, for messages
   */
  public TlsSettings(Function<String, Optional<String>> values, UnaryOperator<String> fullNames) {
    this(values, fullNames, true);
  }

  private TlsSettings(
      Function<String, Optional<String>> values,
      UnaryOperator<String> fullNames,
      boolean usesTrust) {
    this.usesTrust = usesTrust;
    for (String name : NAMES) {
      values.apply(name).ifPresent(value -> this.values.put(name, value));
    }
    this.fullNames = fullNames;
  }

  /** Other entries than those of {@link #NAMES} are ignored. */
  public static TlsSettings of(Map<String, String> values) {
    return new TlsSettings(name -> Optional.ofNullable(values.get(name)), name -> name);
  }

  /** The same for a server that doesn't use its trust store, which may therefore be empty. */
  public TlsSettings askingForNoCertificates() {
    return new TlsSettings(name -> Optional.ofNullable(values.get(name)), fullNames, false);
  }

  boolean usesTrust() {
    return usesTrust;
  }

  /** Whether a key of this side is set. */
  public boolean hasKey() {
    return text(KEYSTORE).isPresent() || text(KEY).isPresent() || text(CHAIN).isPresent();
  }

  /** Whether trusted certificates are set; without them, the JVM's public CAs are trusted. */
  public boolean hasTrust() {
    return text(TRUSTSTORE).isPresent() || text(TRUSTED).isPresent();
  }

  /** Whether a client checks that the server's certificate has the host name that it asked for. */
  public boolean verifiesHostNames() {
    return !values.getOrDefault(HOST_NAMES, "https").isBlank();
  }

  /** An empty value counts as not set. */
  Optional<String> text(String name) {
    return Optional.ofNullable(values.get(name)).filter(value -> !value.isBlank());
  }

  /** Unlike other values, a password may be empty. */
  Optional<String> password(String name) {
    return Optional.ofNullable(values.get(name));
  }

  List<String> list(String name) {
    return text(name).stream()
        .flatMap(text -> Arrays.stream(text.split(",", -1)))
        .map(String::trim)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  String fullName(String name) {
    return fullNames.apply(name);
  }
}
