package io.gofka.platform.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Base64;
import java.util.stream.Stream;

/** A key with which a test signs tokens. */
public record TestKey(String id, KeyPair pair) {
  /**
   * @param type RSA or EC
   */
  public static TestKey create(String id, String type, int bits) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
      generator.initialize(bits);
      return new TestKey(id, generator.generateKeyPair());
    } catch (GeneralSecurityException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** The JSON Web Key Set of these keys. */
  public static JsonObject keySet(TestKey... keys) {
    return JsonObject.of("keys", new JsonArray(Stream.of(keys).map(TestKey::json).toList()));
  }

  private JsonObject json() {
    if (pair.getPublic() instanceof RSAPublicKey rsa) {
      return JsonObject.of(
          "kid", id, "kty", "RSA", "n", text(rsa.getModulus()), "e", text(rsa.getPublicExponent()));
    }
    ECPublicKey ec = (ECPublicKey) pair.getPublic();
    return JsonObject.of("kid", id, "kty", "EC")
        .put("crv", "P-" + ec.getParams().getCurve().getField().getFieldSize())
        .put("x", text(ec.getW().getAffineX()))
        .put("y", text(ec.getW().getAffineY()));
  }

  public String sign(String algorithm, JsonObject claims) {
    return sign(JsonObject.of("alg", algorithm, "kid", id), claims);
  }

  String sign(JsonObject header, JsonObject claims) {
    String signed = text(header) + "." + text(claims);
    try {
      Signature signer = signer(header.getString("alg"));
      signer.initSign(pair.getPrivate());
      signer.update(signed.getBytes(UTF_8));
      return signed + "." + text(signer.sign());
    } catch (GeneralSecurityException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static Signature signer(String algorithm) throws GeneralSecurityException {
    String bits = algorithm.substring(2);
    if (!algorithm.startsWith("PS")) {
      return Signature.getInstance(
          "SHA" + bits + (algorithm.startsWith("RS") ? "withRSA" : "withECDSAinP1363Format"));
    }
    Signature pss = Signature.getInstance("RSASSA-PSS");
    var mask = new MGF1ParameterSpec("SHA-" + bits);
    pss.setParameter(
        new PSSParameterSpec("SHA-" + bits, "MGF1", mask, Integer.parseInt(bits) / 8, 1));
    return pss;
  }

  static String text(JsonObject json) {
    return text(json.encode().getBytes(UTF_8));
  }

  private static String text(BigInteger number) {
    return text(number.toByteArray());
  }

  static String text(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
