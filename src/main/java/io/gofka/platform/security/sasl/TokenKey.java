package io.gofka.platform.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Scram;
import java.util.Base64;

/**
 * {@code delegation.token.secret.key}, from which the password of a delegation token is computed
 * (KIP-48). The password itself isn't stored anywhere. Immutable.
 */
public final class TokenKey {
  private final byte[] key;

  public TokenKey(String secret) {
    key = secret.getBytes(UTF_8);
  }

  /** What a client gets as the token's HMAC. */
  public byte[] hmac(String tokenId) {
    return Scram.SHA_512.hmac(key, tokenId);
  }

  /** The password with which the token logs in by SCRAM. */
  String password(String tokenId) {
    return Base64.getEncoder().encodeToString(hmac(tokenId));
  }

  /** A hash of the HMAC, by which the controller finds a token without knowing its password. */
  public static String fingerprint(byte[] hmac) {
    return Base64.getEncoder().encodeToString(Scram.SHA_256.hash(hmac));
  }
}
