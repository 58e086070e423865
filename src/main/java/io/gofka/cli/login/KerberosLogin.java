package io.gofka.cli.login;

import io.gofka.client.security.KerberosProperties;
import io.gofka.client.security.SaslProperties;
import io.gofka.common.kerberos.KerberosOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Turns the options for a login by Kerberos into properties of Kafka's clients. */
final class KerberosLogin {
  private KerberosLogin() {}

  /**
   * @param config gives the settings that the options leave open, if its login is by Kerberos
   * @param keytab empty for the ticket cache
   */
  static Map<String, String> properties(
      CommandConfig config, Optional<String> principal, Optional<String> keytab) {
    if (keytab.isPresent() && principal.isEmpty()) {
      throw new IllegalArgumentException("--keytab needs --user with the Kerberos principal");
    }
    Map<String, String> properties = new HashMap<>(config.values());
    if (config.logsInByKerberos()) {
      properties.put(
          KerberosOptions.SERVICE_SETTING, KerberosProperties.read(properties).service());
    } else {
      properties.keySet().removeIf(name -> !name.startsWith("sasl.kerberos."));
    }
    if (principal.isPresent()) {
      Map<String, String> options = new HashMap<>();
      options.put("principal", principal.get());
      options.put(keytab.isPresent() ? "useKeyTab" : "useTicketCache", "true");
      keytab.ifPresent(file -> options.put("keyTab", file));
      properties.put(SaslProperties.JAAS, KerberosOptions.of(options).text());
    }
    return properties;
  }
}
