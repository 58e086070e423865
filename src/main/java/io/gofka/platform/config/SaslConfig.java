package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The SASL settings of one listener. Immutable; {@link BrokerSaslKeys} explains the settings. */
public final class SaslConfig {
  private static final String OAUTHBEARER = "OAUTHBEARER";

  private static final List<String> SUPPORTED =
      List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN", OAUTHBEARER);

  /**
   * How bearer tokens are checked.
   *
   * @param keysUrl empty when the keys are found from the issuer
   */
  public record Bearer(
      Optional<String> issuer,
      List<String> audiences,
      String claim,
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
    for (String name : listener.list(BrokerSaslKeys.MECHANISMS)) {
      mechanisms.add(name.toUpperCase(Locale.ROOT));
    }
    if (!listener.isSet(BrokerSaslKeys.MECHANISMS) && hasKeys()) {
      mechanisms.add(OAUTHBEARER);
    }
    return mechanisms;
  }

  /** 0 for no limit. */
  public long maxSessionMs(String mechanism) {
    return BrokerValues.boundedMs(
        number(listener.ofMechanism(mechanism), BrokerSaslKeys.MAX_REAUTH));
  }

  public int maxReceiveBytes() {
    long bytes = number(listener, BrokerSaslKeys.MAX_RECEIVE);
    return (int) (bytes < 0 ? number(listener, "socket.request.max.bytes") : bytes);
  }

  /** Passwords by user, from {@code sasl.jaas.config}; none if PLAIN isn't offered. */
  public Map<String, String> plainUsers() {
    return listener
        .ofMechanism("PLAIN")
        .text(BrokerSaslKeys.JAAS)
        .filter(text -> mechanisms().contains("PLAIN"))
        .map(text -> JaasConfig.parse(text).plainUsers())
        .orElse(Map.of());
  }

  /** Empty if OAUTHBEARER isn't offered. */
  public Optional<Bearer> bearer() {
    if (!mechanisms().contains(OAUTHBEARER)) {
      return Optional.empty();
    }
    return Optional.of(
        new Bearer(
            text(BrokerSaslKeys.ISSUER),
            oauth.list(BrokerSaslKeys.AUDIENCE),
            text(BrokerSaslKeys.CLAIM).orElse("sub"),
            number(oauth, BrokerSaslKeys.SKEW) * 1000,
            text(BrokerSaslKeys.KEYS_URL),
            number(oauth, BrokerSaslKeys.KEYS_REFRESH),
            pauseMs(BrokerSaslKeys.KEYS_BACKOFF),
            pauseMs(BrokerSaslKeys.KEYS_MAX_BACKOFF)));
  }

  private long pauseMs(String setting) {
    return BrokerValues.pauseMs(setting, number(oauth, setting));
  }

  private boolean hasKeys() {
    return text(BrokerSaslKeys.ISSUER).isPresent() || text(BrokerSaslKeys.KEYS_URL).isPresent();
  }

  private Optional<String> text(String setting) {
    return oauth.text(setting).map(String::strip).filter(text -> !text.isEmpty());
  }

  private static long number(ListenerConfig config, String setting) {
    return ((Number) config.value(setting).orElseThrow()).longValue();
  }

  /** Why clients couldn't log in with these settings; empty when they can. */
  Optional<ConfigError> mistake() {
    List<String> mechanisms = mechanisms();
    if (mechanisms.isEmpty() || !SUPPORTED.containsAll(mechanisms)) {
      return mistake(
          listener, BrokerSaslKeys.MECHANISMS, "some of " + String.join(", ", SUPPORTED));
    }
    return usersOfAnotherMechanism().or(this::bearerMistake);
  }

  private Optional<ConfigError> usersOfAnotherMechanism() {
    String forAll = listener.source(BrokerSaslKeys.JAAS);
    return mechanisms().stream()
        .filter(mechanism -> !mechanism.equals("PLAIN"))
        .map(listener::ofMechanism)
        .filter(config -> !config.source(BrokerSaslKeys.JAAS).equals(forAll))
        .filter(
            config ->
                !JaasConfig.parse(config.text(BrokerSaslKeys.JAAS).orElse(""))
                    .plainUsers()
                    .isEmpty())
        .findFirst()
        .map(
            config ->
                ConfigError.of(
                    config.source(BrokerSaslKeys.JAAS),
                    "[hidden]",
                    "without options user_NAME, which only PLAIN has; login.users.NAME creates a"
                        + " user for SCRAM"));
  }

  private Optional<ConfigError> bearerMistake() {
    if (!mechanisms().contains(OAUTHBEARER) || text(BrokerSaslKeys.KEYS_URL).isPresent()) {
      return Optional.empty();
    }
    if (!hasKeys()) {
      return mistake(
          listener,
          BrokerSaslKeys.MECHANISMS,
          "without OAUTHBEARER, unless login.oauth.issuer or "
              + BrokerSaslKeys.KEYS_URL
              + " says whose tokens count; unsigned tokens are never accepted");
    }
    if (!isUrl(text(BrokerSaslKeys.ISSUER).orElseThrow())) {
      return mistake(
          oauth,
          BrokerSaslKeys.ISSUER,
          "a URL with https or http at which its keys are found, unless "
              + BrokerSaslKeys.KEYS_URL
              + " is set");
    }
    return oauth.list(BrokerSaslKeys.AUDIENCE).isEmpty()
        ? mistake(
            oauth,
            BrokerSaslKeys.ISSUER,
            "set together with login.oauth.audience, the audience of the tokens for this cluster")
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
      ListenerConfig config, String setting, String allowed) {
    return Optional.of(
        ConfigError.of(config.source(setting), config.text(setting).orElse(""), allowed));
  }
}
