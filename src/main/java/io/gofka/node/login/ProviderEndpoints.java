package io.gofka.node.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.oauth2.OAuth2Options;
import java.net.URLEncoder;
import java.util.Optional;

/**
 * What the dashboard's login needs of an issuer's description of itself (OpenID Connect Discovery).
 *
 * @param takesBasic whether a client may send its secret by Basic authentication
 */
record ProviderEndpoints(
    String authorization,
    String token,
    Optional<String> revocation,
    Optional<String> logout,
    boolean takesBasic) {
  /**
   * @throws IllegalArgumentException when the description is not the issuer's, or lacks an endpoint
   */
  static ProviderEndpoints of(String issuer, JsonObject description) {
    return new ProviderEndpoints(
        KeyDownload.url(issuer, description, "authorization_endpoint"),
        KeyDownload.url(issuer, description, "token_endpoint"),
        optional(issuer, description, "revocation_endpoint"),
        optional(issuer, description, "end_session_endpoint"),
        !(description.getValue("token_endpoint_auth_methods_supported")
                instanceof JsonArray methods)
            || methods.contains("client_secret_basic"));
  }

  private static Optional<String> optional(String issuer, JsonObject description, String field) {
    return Optional.ofNullable(description.getValue(field))
        .map(present -> KeyDownload.url(issuer, description, field));
  }

  OAuth2Options options(String clientId, Optional<String> secret) {
    // RFC 6749 section 2.3.1 wants both parts of Basic authentication encoded; Vert.x doesn't do
    // it.
    boolean basic = takesBasic && URLEncoder.encode(clientId, UTF_8).equals(clientId);
    return new OAuth2Options()
        .setAuthorizationPath(authorization)
        .setTokenPath(token)
        .setRevocationPath(revocation.orElse(null))
        .setLogoutPath(logout.orElse(null))
        .setClientId(clientId)
        .setClientSecret(
            secret.map(text -> basic ? URLEncoder.encode(text, UTF_8) : text).orElse(null))
        .setUseBasicAuthorization(basic);
  }
}
