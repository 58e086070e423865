package io.gofka.platform.security.oauth;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The accepted signatures, by their names in RFC 7518. */
enum Algorithm {
  RS256,
  RS384,
  RS512,
  PS256,
  PS384,
  PS512,
  ES256,
  ES384,
  ES512;

  static Optional<Algorithm> named(String name) {
    return Arrays.stream(values()).filter(each -> each.name().equals(name)).findFirst();
  }

  private int hashBits() {
    return Integer.parseInt(name().substring(2));
  }

  /** Whether the key has the type, and the curve, that this algorithm needs. */
  boolean fits(PublicKey key) {
    if (!name().startsWith("ES")) {
      return key instanceof RSAPublicKey;
    }
    return key instanceof ECPublicKey ec
        && ec.getParams().getCurve().getField().getFieldSize()
            == (this == ES512 ? 521 : hashBits());
  }

  boolean verifies(PublicKey key, byte[] signed, byte[] signature) {
    if (key instanceof ECPublicKey ec && !isInRange(signature, ec.getParams().getOrder())) {
      return false;
    }
    try {
      Signature verifier = verifier();
      verifier.initVerify(key);
      verifier.update(signed);
      return verifier.verify(signature);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  /** Java before 17.0.3 accepts an ECDSA signature of zeros for every message. */
  private static boolean isInRange(byte[] signature, BigInteger order) {
    int half = (order.bitLength() + 7) / Byte.SIZE;
    return signature.length == 2 * half
        && Stream.of(0, half)
            .map(from -> new BigInteger(1, signature, from, half))
            .allMatch(part -> part.signum() > 0 && part.compareTo(order) < 0);
  }

  private Signature verifier() throws GeneralSecurityException {
    int bits = hashBits();
    if (name().startsWith("PS")) {
      String hash = "SHA-" + bits;
      Signature pss = Signature.getInstance("RSASSA-PSS");
      pss.setParameter(
          new PSSParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), bits / Byte.SIZE, 1));
      return pss;
    }
    return Signature.getInstance(
        "SHA" + bits + (name().startsWith("RS") ? "withRSA" : "withECDSAinP1363Format"));
  }
}
