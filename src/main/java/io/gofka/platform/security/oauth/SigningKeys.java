package io.gofka.platform.security.oauth;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The public keys with which an issuer signs: a JSON Web Key Set (RFC 7517). */
public record SigningKeys(List<Key> keys) {
  /** Before the first fetch. */
  public static final SigningKeys NONE = new SigningKeys(List.of());

  private static final int MIN_RSA_BITS = 2048;

  private static final Map<String, String> CURVES =
      Map.of("P-256", "secp256r1", "P-384", "secp384r1", "P-521", "secp521r1");

  /**
   * One key.
   *
   * @param id empty when it has none
   * @param algorithm the only one that it may be used with; empty for any
   */
  public record Key(String id, String algorithm, PublicKey key) {}

  public SigningKeys {
    keys = List.copyOf(keys);
  }

  /**
   * Reads a key set. Keys for encryption, of other types and too short ones are left out.
   *
   * @throws IllegalArgumentException when no key is left
   */
  public static SigningKeys of(JsonObject keySet) {
    List<Key> keys = new ArrayList<>();
    if (keySet.getValue("keys") instanceof JsonArray listed) {
      for (Object entry : listed) {
        if (entry instanceof JsonObject key && List.of("", "sig").contains(text(key, "use"))) {
          publicKey(key)
              .ifPresent(usable -> keys.add(new Key(text(key, "kid"), text(key, "alg"), usable)));
        }
      }
    }
    if (keys.isEmpty()) {
      throw new IllegalArgumentException(
          "it has no signing key of the type EC, or RSA with at least " + MIN_RSA_BITS + " bits");
    }
    return new SigningKeys(keys);
  }

  private static Optional<PublicKey> publicKey(JsonObject key) {
    try {
      if (text(key, "kty").equals("RSA") && number(key, "n").bitLength() >= MIN_RSA_BITS) {
        var spec = new RSAPublicKeySpec(number(key, "n"), number(key, "e"));
        return Optional.of(KeyFactory.getInstance("RSA").generatePublic(spec));
      }
      if (text(key, "kty").equals("EC") && CURVES.containsKey(text(key, "crv"))) {
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(new ECGenParameterSpec(CURVES.get(text(key, "crv"))));
        var point = new ECPoint(number(key, "x"), number(key, "y"));
        var spec = new ECPublicKeySpec(point, curve.getParameterSpec(ECParameterSpec.class));
        return Optional.of(KeyFactory.getInstance("EC").generatePublic(spec));
      }
      return Optional.empty();
    } catch (GeneralSecurityException | RuntimeException unusable) {
      return Optional.empty(); // The other keys of the set still count.
    }
  }

  private static BigInteger number(JsonObject key, String field) {
    // Some issuers use base64 instead of base64url here.
    String encoded = text(key, field).replace('+', '-').replace('/', '_');
    return new BigInteger(1, Base64.getUrlDecoder().decode(encoded));
  }

  /** The text of a field; empty when it is missing or no text. */
  static String text(JsonObject object, String field) {
    return object.getValue(field) instanceof String text ? text : "";
  }

  /**
   * The keys that may have signed a token.
   *
   * @param id empty when the token names no key
   */
  List<PublicKey> candidates(String id, Algorithm algorithm) {
    return keys.stream()
        .filter(key -> id.isEmpty() || id.equals(key.id()))
        .filter(key -> key.algorithm().isEmpty() || key.algorithm().equals(algorithm.name()))
        .map(Key::key)
        .filter(algorithm::fits)
        .toList();
  }
}
