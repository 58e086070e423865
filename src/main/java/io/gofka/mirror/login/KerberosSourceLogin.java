package io.gofka.mirror.login;

import static io.gofka.client.security.SaslProperties.JAAS;
import static io.gofka.client.security.SaslProperties.MECHANISM;

import io.gofka.client.connection.Login;
import io.gofka.client.security.KerberosProperties;
import io.gofka.client.security.WrongSetting;
import io.gofka.common.kerberos.KerberosOptions;
import java.util.Map;

/**
 * A mirror's login by GSSAPI. It must name its keytab or ticket cache, so that the machine can
 * check that file. The machine's defaults are never used, since they may be the node's identity.
 */
public final class KerberosSourceLogin {
  private KerberosSourceLogin() {}

  /**
   * @throws WrongSetting for a mistake, or for a login that no mirror may have
   */
  public static KerberosProperties read(Map<String, String> properties) {
    if (properties.getOrDefault(JAAS, "").isBlank()) {
      throw new WrongSetting(JAAS, "is missing; for " + MECHANISM + " GSSAPI, it names the keytab");
    }
    KerberosProperties kerberos = KerberosProperties.read(properties);
    KerberosOptions options = kerberos.options();
    if (options.usesKeytab() && options.keytab().isEmpty()) {
      throw new WrongSetting(JAAS, "needs the option keyTab: a mirror uses no default keytab");
    }
    if (options.usesTicketCache() && options.ticketCache().isEmpty()) {
      throw new WrongSetting(
          JAAS, "needs the option ticketCache: a mirror uses no default ticket cache");
    }
    if (options.debug()) {
      throw new WrongSetting(JAAS, "has the option debug, which would print on every broker");
    }
    return kerberos;
  }

  /** The machine checks the files each time before they are read. */
  public static Login login(Map<String, String> properties, LoginMachine machine) {
    KerberosProperties kerberos = read(properties);
    // By the mechanism's name, the controller knows that all brokers must have this login.
    if (properties.getOrDefault(MECHANISM, "").isBlank()) {
      throw new WrongSetting(MECHANISM, "must be GSSAPI for a mirror's login by Kerberos");
    }
    return kerberos.login(machine.kerberosFiles());
  }
}
