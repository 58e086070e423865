package io.gofka.platform.config;

import static io.gofka.platform.config.ConfigKey.ofInt;
import static io.gofka.platform.config.ConfigKey.ofLong;
import static io.gofka.platform.config.ValueRule.atLeast;
import static io.gofka.platform.config.ValueRule.readableBy;

import java.net.URI;
import java.util.List;
import java.util.Set;

/**
 * The settings of SASL and delegation tokens. None can be altered while the node runs, so that no
 * client can make it read a file or a URL.
 */
final class BrokerSaslKeys {
  static final String MECHANISMS = "sasl.enabled.mechanisms";
  static final String JAAS = "sasl.jaas.config";
  static final String MAX_REAUTH = "connections.max.reauth.ms";
  static final String MAX_RECEIVE = "sasl.server.max.receive.size";
  static final String ISSUER = "sasl.oauthbearer.expected.issuer";
  static final String AUDIENCE = "sasl.oauthbearer.expected.audience";
  static final String CLAIM = "sasl.oauthbearer.sub.claim.name";
  static final String SKEW = "sasl.oauthbearer.clock.skew.seconds";
  static final String KEYS_URL = "sasl.oauthbearer.jwks.endpoint.url";
  static final String KEYS_REFRESH = "sasl.oauthbearer.jwks.endpoint.refresh.ms";
  static final String KEYS_BACKOFF = "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms";
  static final String KEYS_MAX_BACKOFF = "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms";

  private static final String KAFKA = "org.apache.kafka.common.security.";

  /** Kafka's own classes for what Gofka has built in. */
  private static final Set<String> BUILT_IN =
      Set.of(
          KAFKA + "plain.internals.PlainServerCallbackHandler",
          KAFKA + "scram.internals.ScramServerCallbackHandler",
          KAFKA + "oauthbearer.OAuthBearerValidatorCallbackHandler",
          KAFKA + "oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
          KAFKA + "oauthbearer.DefaultJwtValidator",
          KAFKA + "oauthbearer.BrokerJwtValidator");

  private BrokerSaslKeys() {}

  static List<ConfigKey> logins() {
    return List.of(
        ConfigKey.of(
            ConfigType.LIST,
            MECHANISMS,
            "SCRAM-SHA-256,SCRAM-SHA-512,PLAIN",
            "Mechanisms with which clients of SASL listeners log in. If this isn't set,"
                + " OAUTHBEARER is offered, too, once it has an issuer or a URL of keys. GSSAPI,"
                + " Kafka's default, is not supported."),
        ConfigKey.of(
                ConfigType.PASSWORD,
                JAAS,
                null,
                "Users of PLAIN in addition to the SCRAM users, as options `user_NAME=\"password\"`."
                    + " Usually set as `listener.name.NAME.plain.sasl.jaas.config`. Options for a broker's"
                    + " own login, such as `username`, have no effect; others are refused.")
            .allowing(
                new ValueRule(JaasText.FORM, text -> JaasConfig.parse((String) text) != null)),
        ofLong(
            MAX_REAUTH,
            0,
            ValueRule.ANY,
            "Time after which a connection must log in again or is closed, 0 for no limit. A session"
                + " also ends when its token expires."),
        ofInt(
            MAX_RECEIVE,
            512 * 1024,
            atLeast(1).or(-1, "for socket.request.max.bytes"),
            "Largest request in bytes before the login. Only OAUTHBEARER gets more than 64 KiB."),
        builtIn("sasl.server.callback.handler.class", null));
  }

  static List<ConfigKey> bearerTokens() {
    return List.of(
        ConfigKey.of(
            ConfigType.STRING,
            ISSUER,
            null,
            "The claim `iss` that tokens must have. Without "
                + KEYS_URL
                + ", the keys are found from it."),
        ConfigKey.of(
            ConfigType.LIST,
            AUDIENCE,
            "",
            "The claim `aud` of a token must contain one of these. If there are none, tokens must have"
                + " no audience."),
        ConfigKey.of(ConfigType.STRING, CLAIM, "sub", "The claim with the user's name."),
        ofInt(SKEW, 30, ValueRule.ANY, "How far the clocks of issuer and node may differ."),
        ConfigKey.of(ConfigType.STRING, KEYS_URL, null, "Where the issuer's keys (JWKS) are.")
            .allowing(
                readableBy(
                    "a URL with https, http or file, without a password",
                    url -> url.equals("") || isHttp((String) url) || isFile((String) url))),
        ofLong(KEYS_REFRESH, 3_600_000, atLeast(1), "Time between fetches of the keys."),
        ofLong(
            KEYS_BACKOFF,
            100,
            ValueRule.ANY,
            "First pause before the keys are fetched again, after a failure or for a token with an"
                + " unknown key. It doubles while the fetches bring nothing new. With 0 or less, the default applies."),
        ofLong(
            KEYS_MAX_BACKOFF,
            10_000,
            ValueRule.ANY,
            "The longest such pause. With 0 or less, the default applies."),
        builtIn("sasl.oauthbearer.jwt.validator.class", KAFKA + "oauthbearer.DefaultJwtValidator"));
  }

  static List<ConfigKey> delegationTokens() {
    return List.of(
        ConfigKey.of(
            ConfigType.PASSWORD,
            "delegation.token.secret.key",
            null,
            "Enables delegation tokens; their passwords are computed from it. Must be the same on all"
                + " nodes."),
        ofLong(
            "delegation.token.expiry.time.ms",
            86_400_000,
            atLeast(1),
            "Time after which a token expires unless it is renewed."),
        ofLong(
            "delegation.token.max.lifetime.ms",
            604_800_000,
            atLeast(1),
            "Time after its creation beyond which a token can't be renewed."),
        ofLong(
                "delegation.token.expiry.check.interval.ms",
                3_600_000,
                atLeast(1),
                "Time between removals of expired tokens.")
            .withoutEffect("expired tokens are removed whenever a token is created"));
  }

  private static ConfigKey builtIn(String name, String defaultText) {
    return ConfigKey.of(ConfigType.CLASS, name, defaultText, "The class that checks credentials.")
        .allowing(
            new ValueRule(
                "one of Kafka's own for PLAIN, SCRAM or signed tokens, since Gofka loads no plug-ins",
                BUILT_IN::contains))
        .withoutEffect("Gofka checks passwords and tokens itself");
  }

  /**
   * @throws IllegalArgumentException when it is no URL at all
   */
  static boolean isHttp(String url) {
    URI parsed = URI.create(url);
    return url.matches("https?://.*") && parsed.getHost() != null && parsed.getUserInfo() == null;
  }

  private static boolean isFile(String url) {
    URI parsed = URI.create(url);
    return url.startsWith("file:/") && parsed.getAuthority() == null && parsed.getQuery() == null;
  }
}
