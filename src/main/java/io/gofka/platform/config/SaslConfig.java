package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerNetworkKeys.SOCKET_REQUEST_MAX_BYTES;
import static io.gofka.platform.config.BrokerSaslKeys.CONNECTIONS_MAX_REAUTH_MS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_ENABLED_MECHANISMS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_JAAS_CONFIG;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_EXPECTED_ISSUER;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_SERVER_MAX_RECEIVE_SIZE;

import io.gofka.common.TokenDemand;
import io.gofka.common.kerberos.KerberosOptions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The SASL settings of one listener. Immutable; {@link BrokerSaslKeys} explains the settings. */
public final class SaslConfig {
  private static final String OAUTHBEARER = "OAUTHBEARER";
  private static final String GSSAPI = KerberosOptions.MECHANISM;

  private static final List<String> SUPPORTED =
      List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN", OAUTHBEARER, GSSAPI);

  /**
   * How bearer tokens are checked.
   *
   * @param anyAudience whether the audience isn't checked
   * @param keysUrl empty when the keys are found from the issuer
   */
  public record Bearer(
      Optional<String> issuer,
      List<String> audiences,
      boolean anyAudience,
      String claim,
      Optional<String> fallbackClaim,
      Optional<String> groupsClaim,
      Set<TokenDemand> demands,
      long skewMs,
      Optional<String> keysUrl,
      long refreshMs,
      long backoffMs,
      long maxBackoffMs) {}

  private final ListenerConfig listener;
  private final ListenerConfig oauth;

  public SaslConfig(ListenerConfig listener) {
    this.listener = listener;
    this.oauth = listener.ofMechanism(OAUTHBEARER);
  }

  /** The offered mechanisms, in upper case. */
  public List<String> mechanisms() {
    List<String> mechanisms = new ArrayList<>();
    for (String name : listener.get(SASL_ENABLED_MECHANISMS)) {
      mechanisms.add(name.toUpperCase(Locale.ROOT));
    }
    if (!listener.isSet(SASL_ENABLED_MECHANISMS) && hasKeys()) {
      mechanisms.add(OAUTHBEARER);
    }
    if (!listener.isSet(SASL_ENABLED_MECHANISMS) && hasKrb5Module()) {
      mechanisms.add(GSSAPI);
    }
    return mechanisms;
  }

  /** {@link KerberosConfig} has the settings then. */
  public boolean offersGssapi() {
    return mechanisms().contains(GSSAPI);
  }

  private boolean hasKrb5Module() {
    return listener
        .ofMechanism(GSSAPI)
        .find(SASL_JAAS_CONFIG)
        .filter(text -> JaasText.modules(text).stream().anyMatch(JaasModule::isKrb5))
        .isPresent();
  }

  /** 0 for no limit. */
  public long maxSessionMs(String mechanism) {
    return listener.ofMechanism(mechanism).get(CONNECTIONS_MAX_REAUTH_MS);
  }

  public int maxReceiveBytes() {
    int bytes = listener.get(SASL_SERVER_MAX_RECEIVE_SIZE);
    return bytes < 0 ? listener.get(SOCKET_REQUEST_MAX_BYTES) : bytes;
  }

  /** Passwords by user, from {@code sasl.jaas.config}; none if PLAIN isn't offered. */
  public Map<String, String> plainUsers() {
    return listener
        .ofMechanism("PLAIN")
        .find(SASL_JAAS_CONFIG)
        .filter(text -> mechanisms().contains("PLAIN"))
        .map(text -> JaasConfig.parse(text).plainUsers())
        .orElse(Map.of());
  }

  /** Empty if OAUTHBEARER isn't offered. */
  public Optional<Bearer> bearer() {
    return mechanisms().contains(OAUTHBEARER) ? Optional.of(tokenSettings()) : Optional.empty();
  }

  /** The settings for bearer tokens, also if OAUTHBEARER isn't offered. */
  public Bearer tokenSettings() {
    return new Bearer(
        text(SASL_OAUTHBEARER_EXPECTED_ISSUER),
        oauth.get(SASL_OAUTHBEARER_EXPECTED_AUDIENCE),
        acceptsAnyAudience(),
        text(SASL_OAUTHBEARER_SUB_CLAIM_NAME).orElse("sub"),
        text(BrokerSaslKeys.FALLBACK_CLAIM_NAME),
        text(BrokerSaslKeys.GROUPS_CLAIM_NAME),
        demands(),
        oauth.get(SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS) * 1000L,
        text(SASL_OAUTHBEARER_JWKS_ENDPOINT_URL),
        oauth.get(SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS),
        oauth.get(SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS),
        oauth.get(SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS));
  }

  private Set<TokenDemand> demands() {
    Set<TokenDemand> demands = EnumSet.noneOf(TokenDemand.class);
    if (!oauth.get(BrokerSaslKeys.ALLOW_UNVERIFIED_NAME)) {
      demands.add(TokenDemand.VERIFIED_NAME);
    }
    if (!oauth.get(BrokerSaslKeys.ALLOW_ID_TOKENS)) {
      demands.add(TokenDemand.ACCESS_TOKEN);
    }
    if (oauth.get(BrokerSaslKeys.GROUPS_CLAIM_REQUIRED)) {
      demands.add(TokenDemand.GROUPS_CLAIM);
    }
    return Set.copyOf(demands);
  }

  /** The JAAS options for TLS to the issuer, by names such as {@code ssl.truststore.location}. */
  public Map<String, String> issuerTls() {
    return oauth.find(SASL_JAAS_CONFIG).map(IssuerTlsOptions::of).orElse(Map.of());
  }

  /** Warnings about missing checks of tokens, without which Kafka 4.4 doesn't start. */
  public List<String> bearerWarnings() {
    if (bearer().isEmpty()) {
      return List.of();
    }
    List<String> warnings = new ArrayList<>();
    if (text(SASL_OAUTHBEARER_EXPECTED_ISSUER).isEmpty()
        && !oauth.get(SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER)) {
      warnings.add(
          "the issuer of tokens isn't checked. Set %s, or %s=true if that is intended"
              .formatted(
                  SASL_OAUTHBEARER_EXPECTED_ISSUER.name(),
                  SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER.name()));
    }
    if (lacksAudience()) {
      warnings.add(
          "only tokens without an audience are accepted. Set %s, or %s=true for any audience"
              .formatted(
                  SASL_OAUTHBEARER_EXPECTED_AUDIENCE.name(),
                  SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE.name()));
    }
    return warnings;
  }

  private boolean acceptsAnyAudience() {
    return oauth.get(SASL_OAUTHBEARER_EXPECTED_AUDIENCE).isEmpty()
        && oauth.get(SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE);
  }

  private boolean lacksAudience() {
    return oauth.get(SASL_OAUTHBEARER_EXPECTED_AUDIENCE).isEmpty() && !acceptsAnyAudience();
  }

  private boolean hasKeys() {
    return text(SASL_OAUTHBEARER_EXPECTED_ISSUER).isPresent()
        || text(SASL_OAUTHBEARER_JWKS_ENDPOINT_URL).isPresent();
  }

  private Optional<String> text(ConfigKey<String> key) {
    return oauth.find(key).map(String::strip).filter(text -> !text.isEmpty());
  }

  /** Why clients couldn't log in with these settings; empty when they can. */
  Optional<ConfigError> mistake() {
    List<String> mechanisms = mechanisms();
    if (mechanisms.isEmpty() || !SUPPORTED.containsAll(mechanisms)) {
      return mistake(listener, SASL_ENABLED_MECHANISMS, "some of " + String.join(", ", SUPPORTED));
    }
    return usersOfAnotherMechanism()
        .or(this::bearerMistake)
        .or(this::groupsMistake)
        .or(() -> offersGssapi() ? KerberosConfig.mistake(listener) : Optional.empty());
  }

  private Optional<ConfigError> usersOfAnotherMechanism() {
    String forAll = listener.source(SASL_JAAS_CONFIG.name());
    return mechanisms().stream()
        .filter(mechanism -> !mechanism.equals("PLAIN"))
        .map(listener::ofMechanism)
        .filter(config -> !config.source(SASL_JAAS_CONFIG.name()).equals(forAll))
        .filter(
            config ->
                !JaasConfig.parse(config.find(SASL_JAAS_CONFIG).orElse("")).plainUsers().isEmpty())
        .findFirst()
        .map(
            config ->
                ConfigError.of(
                    config.source(SASL_JAAS_CONFIG.name()),
                    "[hidden]",
                    "without options user_NAME, which only PLAIN has; login.users.NAME creates a"
                        + " user for SCRAM"));
  }

  private Optional<ConfigError> bearerMistake() {
    if (!mechanisms().contains(OAUTHBEARER)
        || text(SASL_OAUTHBEARER_JWKS_ENDPOINT_URL).isPresent()) {
      return Optional.empty();
    }
    if (!hasKeys()) {
      return mistake(
          listener,
          SASL_ENABLED_MECHANISMS,
          "without OAUTHBEARER, unless login.oauth.issuer or "
              + SASL_OAUTHBEARER_JWKS_ENDPOINT_URL.name()
              + " says whose tokens count; unsigned tokens are never accepted",
          SASL_OAUTHBEARER_EXPECTED_ISSUER.name(),
          SASL_OAUTHBEARER_JWKS_ENDPOINT_URL.name());
    }
    if (!isUrl(text(SASL_OAUTHBEARER_EXPECTED_ISSUER).orElseThrow())) {
      return mistake(
          oauth,
          SASL_OAUTHBEARER_EXPECTED_ISSUER,
          "a URL with https or http at which its keys are found, unless "
              + SASL_OAUTHBEARER_JWKS_ENDPOINT_URL.name()
              + " is set",
          SASL_OAUTHBEARER_JWKS_ENDPOINT_URL.name());
    }
    return lacksAudience()
        ? mistake(
            oauth,
            SASL_OAUTHBEARER_EXPECTED_ISSUER,
            "set together with login.oauth.audience, the audience of the tokens for this cluster",
            SASL_OAUTHBEARER_EXPECTED_AUDIENCE.name())
        : Optional.empty();
  }

  private Optional<ConfigError> groupsMistake() {
    return oauth.get(BrokerSaslKeys.GROUPS_CLAIM_REQUIRED)
            && text(BrokerSaslKeys.GROUPS_CLAIM_NAME).isEmpty()
        ? mistake(
            oauth,
            BrokerSaslKeys.GROUPS_CLAIM_REQUIRED,
            "set together with login.oauth.groups_claim, the claim that tokens must have",
            BrokerSaslKeys.GROUPS_CLAIM_NAME.name())
        : Optional.empty();
  }

  private static boolean isUrl(String text) {
    try {
      return BrokerSaslKeys.isHttp(text);
    } catch (IllegalArgumentException noUrl) {
      return false;
    }
  }

  private static Optional<ConfigError> mistake(
      ListenerConfig config, ConfigKey<?> key, String allowed, String... otherKeys) {
    return Optional.of(
        ConfigError.of(config.source(key.name()), config.text(key.name()).orElse(""), allowed)
            .against(otherKeys));
  }
}
