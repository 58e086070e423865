package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofSwitch;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings for the dashboard's single sign-on. They belong to {@link NodeKeys#ALL}. */
public final class PageClientKeys {
  private static final String OPENID = "openid";

  /** The parameters on which the login's own steps and checks depend. */
  private static final String OWN_PARAMETERS =
      "client_(id|secret)|code_challenge.*|nonce|redirect_uri|response_(mode|type)|scope|state";

  static final KeySection KEYS = new KeySection("Single sign-on");

  public static final ConfigKey<String> ID =
      KEYS.add(
          LoginKeys.ofText("login.oauth.page.client_id", "the id of a client"),
          "Lets people log in to the dashboard at login.oauth.issuer, where the dashboard is"
              + " registered as this client. It implies http.login.");

  public static final ConfigKey<String> SECRET =
      KEYS.add(
          LoginKeys.ofText("login.oauth.page.client_secret", "a text that isn't empty"),
          "The secret of that client. Default: the client is public.");

  public static final ConfigKey<List<String>> SCOPE =
      KEYS.add(
          ofForm(
              "login.oauth.page.scope",
              "openid profile",
              "a list of scopes that includes openid",
              PageClientKeys::scopes),
          "The scopes that the dashboard asks for. Some providers send a refresh token only with"
              + " `offline_access`.");

  public static final ConfigKey<Boolean> ADD_SCOPES =
      KEYS.add(
          ofSwitch("login.oauth.page.add_scopes", "true"),
          "Whether the dashboard also asks for the scopes that give login.oauth.claim and"
              + " login.oauth.groups_claim, if the provider offers these scopes.");

  public static final ConfigKey<Map<String, String>> PARAMETERS =
      KEYS.add(
          ofForm(
              "login.oauth.page.parameters",
              null,
              "a query such as a=1&b=2, without the login's own parameters such as scope and state",
              PageClientKeys::parameters),
          "Further parameters for the provider's login page, such as Auth0's `audience`.");

  public static final ConfigKey<String> ISSUER =
      KEYS.add(
          ofForm("login.oauth.page.issuer", null, "a URL with https or http", PageClientKeys::url),
          "The issuer at which people log in, if its access tokens name another issuer, as Entra"
              + " ID's version 1 does. Both issuers must have the same keys. Default: login.oauth.issuer.");

  public static final ConfigKey<Boolean> PROVIDER_LOGOUT =
      KEYS.add(
          ofSwitch("login.oauth.page.provider_logout", "true"),
          "Whether a logout also sends the browser to the provider's logout page.");

  private PageClientKeys() {}

  private static List<String> scopes(String text) {
    List<String> scopes = List.of(text.strip().split("[\\s,]+"));
    if (!scopes.contains(OPENID)) {
      throw new IllegalArgumentException("no " + OPENID);
    }
    return scopes;
  }

  private static Map<String, String> parameters(String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : query.strip().split("&", -1)) {
      String[] parts = parameter.split("=", 2);
      if (parts.length < 2
          || !parts[0].matches("[\\w.-]+")
          || parts[0].matches(OWN_PARAMETERS)
          || parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8))
              != null) {
        throw new IllegalArgumentException("wrong parameter " + parts[0]);
      }
    }
    return Map.copyOf(parameters);
  }

  private static String url(String text) {
    if (!text.matches("https?://\\S+")) {
      throw new IllegalArgumentException("no URL");
    }
    return text;
  }

  /** A secret without its client would leave single sign-on off unnoticed. */
  static List<Mistake> check(NodeValues values) {
    return values.isSet(SECRET.name()) && !values.isSet(ID.name())
        ? List.of(Mistake.needs(values.setting(SECRET.name()), ID))
        : List.of();
  }
}
