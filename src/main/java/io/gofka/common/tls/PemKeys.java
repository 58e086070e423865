package io.gofka.common.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Optional;

/** Reads a private key from a PEM block: PKCS#8, PKCS#1 (RSA) or SEC 1 (EC), also encrypted. */
final class PemKeys {
  private static final String RSA = "1.2.840.113549.1.1.1";
  private static final String EC = "1.2.840.10045.2.1";
  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

  private PemKeys() {}

  static boolean isKey(Pem block) {
    return block.label.endsWith("PRIVATE KEY");
  }

  /**
   * @param origin names the block's file or setting in messages
   * @param passwordName names the setting of the password in messages
   */
  static PrivateKey read(Pem block, Optional<String> password, String origin, String passwordName) {
    boolean pkcs8Encrypted = block.label.equals("ENCRYPTED PRIVATE KEY");
    boolean encrypted = pkcs8Encrypted || block.encryption.isPresent();
    if (encrypted && password.isEmpty()) {
      throw new TlsException("the key in " + origin + " is encrypted; set " + passwordName);
    }
    try {
      byte[] plain = block.bytes;
      if (pkcs8Encrypted) {
        plain = KeyDecryption.pkcs8(plain, password.orElseThrow(), origin);
      } else if (encrypted) {
        plain =
            KeyDecryption.traditional(
                plain, block.encryption.orElseThrow(), password.orElseThrow(), origin);
      }
      return decode(asPkcs8(block.label, plain));
    } catch (GeneralSecurityException | IllegalArgumentException unreadable) {
      throw new TlsException(
          encrypted
              ? passwordName + " is not the password of the key in " + origin
              : "the key in " + origin + " is damaged, or is no RSA, EC or EdDSA key for TLS");
    }
  }

  private static byte[] asPkcs8(String label, byte[] key) {
    return switch (label) {
      case "RSA PRIVATE KEY" -> wrap(Der.sequence(Der.oid(RSA), Der.of(Der.NULL)), key);
      case "EC PRIVATE KEY" ->
          wrap(Der.sequence(Der.oid(EC), Der.parse(key).child(2).child(0)), key);
      default -> key;
    };
  }

  private static byte[] wrap(Der algorithm, byte[] key) {
    return Der.sequence(Der.integer(BigInteger.ZERO), algorithm, new Der(Der.OCTET_STRING, key))
        .encoded();
  }

  private static PrivateKey decode(byte[] pkcs8) throws GeneralSecurityException {
    InvalidKeySpecException last = null;
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException ofAnotherAlgorithm) {
        last = ofAnotherAlgorithm;
      }
    }
    throw last;
  }
}
