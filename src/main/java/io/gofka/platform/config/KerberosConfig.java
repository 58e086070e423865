package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerSaslKeys.SASL_JAAS_CONFIG;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_KERBEROS_SERVICE_NAME;

import io.gofka.common.kerberos.KerberosOptions;
import io.gofka.common.kerberos.KerberosRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a listener checks Kerberos tickets.
 *
 * @param principal the node's own; empty for every principal of the keytab
 * @param service the first component of the principals for which tickets are accepted
 */
public record KerberosConfig(
    Path keytab, Optional<String> principal, String service, KerberosRules rules) {
  private static final String EXAMPLE =
      KerberosOptions.MODULE
          + " required useKeyTab=true keyTab=\"FILE\" principal=\"kafka/HOST@REALM\";";

  /** For a listener that offers GSSAPI, and whose settings have no mistake. */
  public static KerberosConfig of(ListenerConfig listener) {
    ListenerConfig gssapi = listener.ofMechanism(KerberosOptions.MECHANISM);
    KerberosOptions options = options(gssapi).orElseThrow();
    Optional<String> principal = options.principal().filter(name -> !name.equals("*"));
    return new KerberosConfig(
        options.keytab().orElseThrow(),
        principal,
        principal
            .map(name -> name.split("[/@]", -1)[0])
            .or(options::service)
            .or(() -> gssapi.find(SASL_KERBEROS_SERVICE_NAME).filter(name -> !name.isBlank()))
            .orElse(KerberosOptions.DEFAULT_SERVICE),
        new KerberosRules(gssapi.get(SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES)));
  }

  /** The keytabs that a node's {@code sasl.jaas.config} names. */
  public static List<Path> keytabs(String jaas) {
    return modules(jaas).stream().flatMap(options -> options.keytab().stream()).toList();
  }

  /** Why a listener that offers GSSAPI couldn't check tickets; empty when it can. */
  static Optional<ConfigError> mistake(ListenerConfig listener) {
    ListenerConfig gssapi = listener.ofMechanism(KerberosOptions.MECHANISM);
    Optional<KerberosOptions> options = options(gssapi);
    if (options.isEmpty()) {
      String name = BrokerSaslKeys.SASL_ENABLED_MECHANISMS.name();
      String jaas = ListenerKey.nameOf(listener.name(), "gssapi", SASL_JAAS_CONFIG.name());
      return Optional.of(
          ConfigError.of(
                  listener.source(name),
                  listener.text(name).orElse(""),
                  "without GSSAPI, unless the JAAS file or %s has %s".formatted(jaas, EXAMPLE))
              .against(jaas, SASL_JAAS_CONFIG.name()));
    }
    return options
        .filter(it -> it.keytab().isEmpty() || it.principal().isEmpty())
        .map(
            incomplete ->
                ConfigError.of(
                    gssapi.source(SASL_JAAS_CONFIG.name()),
                    "[hidden]",
                    "with the node's keytab and principal, as in " + EXAMPLE))
        .or(() -> wrongRule(gssapi));
  }

  private static Optional<ConfigError> wrongRule(ListenerConfig gssapi) {
    try {
      var _ = new KerberosRules(gssapi.get(SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES));
      return Optional.empty();
    } catch (IllegalArgumentException noRule) {
      String name = SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES.name();
      return Optional.of(
          ConfigError.of(
              gssapi.source(name),
              gssapi.text(name).orElse(""),
              "a list of rules, each DEFAULT or of the form RULE:[n:format]s/pattern/replacement/"));
    }
  }

  private static Optional<KerberosOptions> options(ListenerConfig gssapi) {
    return modules(gssapi.find(SASL_JAAS_CONFIG).orElse("")).stream().findFirst();
  }

  private static List<KerberosOptions> modules(String jaas) {
    return JaasText.modules(jaas).stream()
        .filter(JaasModule::isKrb5)
        .map(KerberosConfig::optionsOf)
        .toList();
  }

  /**
   * @throws RefusedValueException for a wrong option
   */
  static KerberosOptions optionsOf(JaasModule module) {
    try {
      return KerberosOptions.of(module.options());
    } catch (IllegalArgumentException wrong) {
      throw new RefusedValueException("without the option " + wrong.getMessage());
    }
  }
}
