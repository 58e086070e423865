package io.gofka.client.security;

import static io.gofka.client.security.SaslProperties.JAAS;
import static io.gofka.client.security.SaslProperties.MECHANISM;
import static io.gofka.common.kerberos.KerberosOptions.SERVICE_SETTING;

import io.gofka.client.connection.KerberosTickets;
import io.gofka.client.connection.KerberosTickets.Renewal;
import io.gofka.client.connection.Login;
import io.gofka.common.Clock;
import io.gofka.common.kerberos.KerberosOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/**
 * The properties {@code sasl.*} of a client that logs in by GSSAPI.
 *
 * @param service the first component of the brokers' principals
 */
public record KerberosProperties(KerberosOptions options, String service, Renewal renewal) {
  private static final String WINDOW = "sasl.kerberos.ticket.renew.window.factor";
  private static final String JITTER = "sasl.kerberos.ticket.renew.jitter";
  private static final String PAUSE = "sasl.kerberos.min.time.before.relogin";
  private static final String SECTION = "KafkaClient";

  /** The client renews tickets itself, so it never runs the program of kinit.cmd. */
  private static final Set<String> NAMES =
      Set.of(MECHANISM, JAAS, SERVICE_SETTING, WINDOW, JITTER, PAUSE, "sasl.kerberos.kinit.cmd");

  /**
   * Without {@code sasl.jaas.config}, the options are those of the JVM's JAAS file. Without that
   * file, the ticket cache is used.
   *
   * @throws WrongSetting for the first mistake
   */
  public static KerberosProperties read(Map<String, String> all) {
    for (String name : all.keySet()) {
      if (name.startsWith("sasl.") && !NAMES.contains(name)) {
        throw new WrongSetting(name, "is not supported for GSSAPI");
      }
    }
    if (Boolean.getBoolean(KerberosOptions.NATIVE_PROPERTY)) {
      throw new WrongSetting(
          MECHANISM,
          "GSSAPI needs the JDK's own Kerberos; remove -D" + KerberosOptions.NATIVE_PROPERTY);
    }
    KerberosOptions options =
        checked(value(all, JAAS).map(KerberosProperties::ofText).orElseGet(() -> ofJvm()));
    Optional<String> service = value(all, SERVICE_SETTING);
    if (service.isPresent()
        && options.service().filter(it -> !it.equals(service.get())).isPresent()) {
      throw new WrongSetting(SERVICE_SETTING, "differs from the JAAS option serviceName");
    }
    return new KerberosProperties(
        options,
        service.or(options::service).orElse(KerberosOptions.DEFAULT_SERVICE),
        new Renewal(
            number(all, WINDOW, 1, 0.8),
            number(all, JITTER, 1, 0.05),
            (long) number(all, PAUSE, Integer.MAX_VALUE, 60_000)));
  }

  private static Optional<String> value(Map<String, String> all, String name) {
    return Optional.ofNullable(all.get(name)).map(String::strip).filter(text -> !text.isEmpty());
  }

  private static Map<String, String> ofText(String jaas) {
    return JaasLogin.options("Krb5", jaas)
        .orElseThrow(
            () ->
                new WrongSetting(
                    JAAS,
                    "must be %s for GSSAPI, followed by: required useKeyTab=true keyTab=\"…\" principal=\"…\";"
                        .formatted(KerberosOptions.MODULE)));
  }

  private static Map<String, String> ofJvm() {
    AppConfigurationEntry[] modules;
    try {
      modules = Configuration.getConfiguration().getAppConfigurationEntry(SECTION);
    } catch (SecurityException unreadable) {
      throw new WrongSetting(
          JAAS, "is missing, and the JVM's JAAS file can't be read: " + unreadable.getMessage());
    }
    if (modules == null) {
      return Map.of("useTicketCache", "true");
    }
    for (AppConfigurationEntry module : modules) {
      if (module.getLoginModuleName().equals(KerberosOptions.MODULE)) {
        Map<String, String> options = new TreeMap<>();
        module.getOptions().forEach((name, value) -> options.put(name, String.valueOf(value)));
        return options;
      }
    }
    throw new WrongSetting(
        JAAS, "is missing, and " + SECTION + " in the JVM's JAAS file has no Krb5LoginModule");
  }

  private static KerberosOptions checked(Map<String, String> written) {
    KerberosOptions options;
    try {
      options = KerberosOptions.of(written);
    } catch (IllegalArgumentException wrong) {
      throw new WrongSetting(JAAS, "has the option " + wrong.getMessage());
    }
    if (!options.usesKeytab() && !options.usesTicketCache()) {
      throw new WrongSetting(JAAS, "needs the option useKeyTab=true or useTicketCache=true");
    }
    if (options.usesKeytab() && options.principal().isEmpty()) {
      throw new WrongSetting(JAAS, "needs the option principal for its keytab");
    }
    return options;
  }

  private static double number(Map<String, String> all, String name, int most, double byDefault) {
    Optional<String> text = value(all, name);
    if (text.isPresent()
        && (!text.get().matches("\\d*\\.?\\d+([eE]-?\\d+)?")
            || Double.parseDouble(text.get()) > most)) {
      throw new WrongSetting(name, "must be a number from 0 to " + most + ", not " + text.get());
    }
    return text.map(Double::parseDouble).orElse(byDefault);
  }

  /** A login that may read any file. */
  public Login login() {
    return login(file -> {});
  }

  /**
   * @param fileCheck see {@link KerberosTickets}
   */
  public Login login(Consumer<Path> fileCheck) {
    return new Login(
        options.principal().orElse("the client"),
        new KerberosTickets(options, service, renewal, fileCheck, Clock.SYSTEM),
        Optional.of(Login.GSSAPI),
        false,
        Map.of());
  }

  /** What {@link #read} reads, for any working directory and any JVM. */
  public Map<String, String> asProperties() {
    return Map.of(
        MECHANISM, Login.GSSAPI,
        JAAS, options.text(),
        SERVICE_SETTING, service,
        WINDOW, String.valueOf(renewal.windowFactor()),
        JITTER, String.valueOf(renewal.jitter()),
        PAUSE, String.valueOf(renewal.minPauseMs()));
  }
}
