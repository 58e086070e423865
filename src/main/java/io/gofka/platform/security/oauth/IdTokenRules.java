package io.gofka.platform.security.oauth;

import static io.gofka.platform.security.oauth.SigningKeys.text;

import io.gofka.platform.security.sasl.LoginResult;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * What the ID token of a login must fulfil (OpenID Connect Core, section 3.1.3.7).
 *
 * @param nonce that the client has sent when the login began
 * @param skewMs how far the clocks of issuer and node may differ
 */
public record IdTokenRules(String issuer, String clientId, String nonce, long skewMs) {
  /**
   * As {@link TokenRules#check}.
   *
   * @param timestampMs wall-clock time
   */
  public LoginResult check(String token, SigningKeys keys, long timestampMs) {
    LoginResult result =
        new TokenRules(Optional.of(issuer), List.of(clientId), false, "sub", skewMs)
            .check(token, keys, timestampMs);
    if (!(result instanceof Accepted)) {
      return result;
    }
    JsonObject claims = TokenRules.json(token.split("\\.", -1)[1]).orElseThrow();
    if (!text(claims, "nonce").equals(nonce)) {
      return Refused.because("", "the token belongs to another login (nonce)");
    }
    return claims.containsKey("azp") && !text(claims, "azp").equals(clientId)
        ? Refused.because("", "the token was issued to another client (azp)")
        : result;
  }
}
