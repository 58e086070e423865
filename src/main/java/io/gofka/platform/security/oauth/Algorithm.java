package io.gofka.platform.security.oauth;

import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.Optional;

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
    // RFC 7518, 3.4. The JDK also accepts a signature without its leading zeros.
    if (key instanceof ECPublicKey ec
        && signature.length != 2 * Math.ceilDiv(ec.getParams().getOrder().bitLength(), Byte.SIZE)) {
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
