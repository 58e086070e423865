package io.gofka.platform.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The options of a broker's OAuthBearerLoginModule for TLS to the issuer of tokens (KIP-768). */
final class IssuerTlsOptions {
  static final String REFUSAL =
      "only OAuthBearerLoginModule has options for TLS to the issuer: ssl.truststore.*,"
          + " ssl.keystore.* and ssl.key.password";

  private static final Set<String> NAMES =
      Set.of(
          "ssl.truststore.location",
          "ssl.truststore.password",
          "ssl.truststore.certificates",
          "ssl.truststore.type",
          "ssl.keystore.location",
          "ssl.keystore.password",
          "ssl.keystore.key",
          "ssl.keystore.certificate.chain",
          "ssl.keystore.type",
          "ssl.key.password");

  private IssuerTlsOptions() {}

  static boolean covers(JaasModule module, String option) {
    // Kafka's examples have ssl.protocol="SSL", which restricts nothing.
    boolean isAnyProtocol =
        option.equals("ssl.protocol") && module.options().get(option).equals("SSL");
    return module.name().equals("OAuthBearerLoginModule")
        && (NAMES.contains(option) || isAnyProtocol);
  }

  /** The options in a valid {@code sasl.jaas.config}, by name. */
  static Map<String, String> of(String jaasText) {
    Map<String, String> options = new HashMap<>();
    for (JaasModule module : JaasText.modules(jaasText)) {
      module.options().keySet().stream()
          .filter(option -> NAMES.contains(option) && covers(module, option))
          .forEach(option -> options.putIfAbsent(option, module.options().get(option)));
    }
    return options;
  }
}
