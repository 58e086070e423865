package io.gofka.platform.security.oauth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenRulesTest {
  private static final TestKey RSA = TestKey.create("rsa", "RSA", 2048);
  private static final TestKey EC = TestKey.create("ec", "EC", 256);
  private static final SigningKeys KEYS = SigningKeys.of(TestKey.keySet(RSA, EC));
  private static final long NOW_MS = 1_000_000;

  private TokenRules rules =
      new TokenRules(Optional.of("issuer"), List.of("kafka"), false, "name", 5_000);

  private static JsonObject claims() {
    return JsonObject.of("iss", "issuer", "aud", "kafka", "name", "alice", "exp", 2_000);
  }

  private String reason(String token) {
    return assertInstanceOf(Refused.class, rules.check(token, KEYS, NOW_MS)).forClient();
  }

  private String reason(JsonObject claims) {
    return reason(EC.sign("ES256", claims));
  }

  private void assertAccepted(JsonObject claims) {
    assertInstanceOf(Accepted.class, rules.check(EC.sign("ES256", claims), KEYS, NOW_MS));
  }

  @ParameterizedTest
  @EnumSource(Algorithm.class)
  void signedTokenLogsInAsItsClaimUntilItExpires(Algorithm algorithm) {
    TestKey key =
        switch (algorithm) {
          case ES256 -> EC;
          case ES384 -> TestKey.create("ec", "EC", 384);
          case ES512 -> TestKey.create("ec", "EC", 521);
          default -> RSA;
        };

    assertEquals(
        new Accepted(Principal.parse("User:alice"), 2_005_000, false, ""),
        rules.check(
            key.sign(algorithm.name(), claims()), SigningKeys.of(TestKey.keySet(key)), NOW_MS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "None", "HS256", ""})
  void tokenWithoutAPublicKeySignatureIsRefused(String algorithm) {
    String token =
        TestKey.text(JsonObject.of("alg", algorithm)) + "." + TestKey.text(claims()) + ".";

    assertTrue(reason(token).startsWith("the token must be signed with one of [RS256"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "opaque", "..", "a.b.c", "W10.e30.", "bnVsbA.e30.", "e30.e30.e30.e30"})
  void textThatIsNoTokenIsRefused(String token) {
    assertEquals("the token is not a signed JSON Web Token", reason(token));
  }

  @Test
  void alteredTokenIsRefused() {
    String[] parts = EC.sign("ES256", claims()).split("\\.", -1);
    String signed = parts[0] + "." + parts[1] + ".";
    String wrong = "the token's signature is wrong";

    assertEquals(
        wrong,
        reason(parts[0] + "." + TestKey.text(claims().put("name", "admin")) + "." + parts[2]));
    assertEquals(wrong, reason(signed));
    assertEquals(wrong, reason(signed + TestKey.text(new byte[64])));
  }

  @Test
  void signatureWithoutItsLeadingZerosIsRefused() {
    TestKey key = TestKey.create("ec", "EC", 521);
    String[] parts;
    byte[] signature;
    do { // Both halves begin with a zero in every fourth signature.
      parts = key.sign("ES512", claims()).split("\\.", -1);
      signature = Base64.getUrlDecoder().decode(parts[2]);
    } while (signature[0] != 0 || signature[66] != 0);
    byte[] shortened =
        ByteBuffer.allocate(130).put(signature, 1, 65).put(signature, 67, 65).array();
    String token = parts[0] + "." + parts[1] + "." + TestKey.text(shortened);

    var outcome = rules.check(token, SigningKeys.of(TestKey.keySet(key)), NOW_MS);

    assertEquals(
        "the token's signature is wrong", assertInstanceOf(Refused.class, outcome).forClient());
  }

  @Test
  void keyIsFoundByItsIdOrElseAmongAll() {
    TestKey other = TestKey.create("other", "EC", 256);
    JsonObject withoutId = JsonObject.of("alg", "ES256");

    assertEquals(TokenRules.UNKNOWN_KEY, rules.check(other.sign("ES256", claims()), KEYS, NOW_MS));
    assertEquals(
        TokenRules.UNKNOWN_KEY, rules.check(other.sign(withoutId, claims()), KEYS, NOW_MS));
    assertInstanceOf(Accepted.class, rules.check(EC.sign(withoutId, claims()), KEYS, NOW_MS));
    assertTrue(reason(EC.sign(withoutId.put("crit", "x"), claims())).contains("crit"));
  }

  @Test
  void timesHoldWithinTheSkew() {
    assertAccepted(claims().put("exp", 996).put("nbf", 1_005));
    assertAccepted(claims().put("exp", 1e300));
    assertEquals("the token has expired at 1970-01-01T00:16:35Z", reason(claims().put("exp", 995)));
    assertEquals(
        "the token is not valid before 1970-01-01T00:16:46Z", reason(claims().put("nbf", 1_006)));
    assertEquals("the token has no time of expiry (exp)", reason(claims().putNull("exp")));
    assertEquals("the token's nbf is not a time", reason(claims().put("nbf", "soon")));
  }

  @Test
  void issuerAudienceAndNameMustFit() {
    assertAccepted(claims().put("aud", JsonArray.of("other", "kafka")));
    assertEquals("the token's issuer is \"x\", not issuer", reason(claims().put("iss", "x")));
    assertEquals(
        "the token's audience is [x], but this node accepts [kafka]",
        reason(claims().put("aud", "x")));
    assertTrue(reason(claims().putNull("aud")).contains("audience"));
    assertEquals("the token has no user name in its claim name", reason(claims().put("name", 5)));
  }

  @Test
  void withoutAnExpectedAudienceTokensForOthersAreRefused() {
    rules = new TokenRules(Optional.empty(), List.of(), false, "name", 0);

    assertAccepted(claims().putNull("aud"));
    assertTrue(reason(claims()).contains("audience"));
  }

  @Test
  void unverifiedAudienceStillNeedsTheIssuer() {
    rules = new TokenRules(Optional.of("issuer"), List.of(), true, "name", 0);

    assertAccepted(claims());
    assertAccepted(claims().putNull("aud"));
    assertTrue(reason(claims().put("iss", "other")).contains("issuer"));
  }

  @Test
  void shortKeysAndThoseForEncryptionAreLeftOut() {
    JsonObject keySet = TestKey.keySet(EC, TestKey.create("short", "RSA", 512));
    keySet.getJsonArray("keys").getJsonObject(0).put("use", "enc");

    assertThrows(IllegalArgumentException.class, () -> SigningKeys.of(keySet));
    assertThrows(IllegalArgumentException.class, () -> SigningKeys.of(JsonObject.of("keys", 1)));
  }
}
