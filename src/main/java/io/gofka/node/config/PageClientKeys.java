package io.gofka.node.config;

import static io.gofka.node.config.NodeKeyForms.ofSwitch;
import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeySection;
import java.util.List;

/** The settings for the dashboard's single sign-on. They belong to {@link NodeKeys#ALL}. */
public final class PageClientKeys {
  private static final String OPENID = "openid";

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

  /** A secret without its client would leave single sign-on off unnoticed. */
  static List<Mistake> check(NodeValues values) {
    return values.isSet(SECRET.name()) && !values.isSet(ID.name())
        ? List.of(Mistake.refused(values.setting(SECRET.name()), "", "it needs " + ID.name()))
        : List.of();
  }
}
