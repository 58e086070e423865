package io.gofka.system.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Other tests rely on these properties of the provider. */
@Needs(Need.IDENTITY_PROVIDER)
class IdentityProviderTest {
  @Test
  void tokensHaveGroupsAndAReusedRefreshTokenRevokesTheLogin() {
    try (var provider = IdentityProvider.startWithPrivateCa()) {
      JsonObject device = post(provider, "/device/auth", Map.of("scope", "openid"));
      provider.approveDevice(device.getString("verification_uri_complete"), "alice");
      String grant = "urn:ietf:params:oauth:grant-type:device_code";
      var code = Map.of("grant_type", grant, "device_code", device.getString("device_code"));
      JsonObject first = post(provider, "/token", code);
      assertClaims("alice", "payments", first.getString("access_token"));

      JsonObject second = refresh(provider, first);
      assertClaims("alice", "payments", second.getString("access_token"));
      assertEquals("invalid_grant", refresh(provider, first).getString("error"));
      assertEquals("invalid_grant", refresh(provider, second).getString("error"));

      assertClaims("bob", "shipping", provider.accessToken("bob"));
      var service =
          Map.of(
              "grant_type", "client_credentials",
              "client_id", IdentityProvider.SERVICE_CLIENT,
              "client_secret", IdentityProvider.SERVICE_SECRET);
      String token = post(provider, "/token", service).getString("access_token");
      assertClaims(IdentityProvider.SERVICE_CLIENT, "services", token);
    }
  }

  private static JsonObject refresh(IdentityProvider provider, JsonObject tokens) {
    String token = tokens.getString("refresh_token");
    return post(provider, "/token", Map.of("grant_type", "refresh_token", "refresh_token", token));
  }

  private static JsonObject post(
      IdentityProvider provider, String path, Map<String, String> fields) {
    Map<String, String> all = new HashMap<>(fields);
    all.putIfAbsent("client_id", IdentityProvider.DEVICE_CLIENT);
    return new JsonObject(provider.visitor().postForm(provider.issuer() + path, all).body());
  }

  private static void assertClaims(String user, String group, String token) {
    byte[] payload = Base64.getUrlDecoder().decode(token.split("\\.", 3)[1]);
    var claims = new JsonObject(new String(payload, UTF_8));
    assertEquals(IdentityProvider.AUDIENCE, claims.getString("aud"));
    assertEquals(user, claims.getString("sub"));
    assertEquals(JsonArray.of(group), claims.getJsonArray("groups"));
  }
}
