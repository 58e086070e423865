package io.gofka.common.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts private keys. A wrong password gives a {@link GeneralSecurityException}, or bytes that
 * are no key.
 */
final class KeyDecryption {
  private static final String PBES2 = "1.2.840.113549.1.5.13";
  private static final String PBKDF2 = "1.2.840.113549.1.5.12";
  private static final int TRADITIONAL_SALT_BYTES = 8;

  private static final Map<String, String> HASHES =
      Map.of(
          "1.2.840.113549.2.7", "SHA1",
          "1.2.840.113549.2.8", "SHA224",
          "1.2.840.113549.2.9", "SHA256",
          "1.2.840.113549.2.10", "SHA384",
          "1.2.840.113549.2.11", "SHA512");

  private record Scheme(String name, String oid, String algorithm, int keyBytes) {}

  private static final List<Scheme> SCHEMES =
      List.of(
          new Scheme("AES-128-CBC", "2.16.840.1.101.3.4.1.2", "AES", 16),
          new Scheme("AES-192-CBC", "2.16.840.1.101.3.4.1.22", "AES", 24),
          new Scheme("AES-256-CBC", "2.16.840.1.101.3.4.1.42", "AES", 32),
          new Scheme("DES-EDE3-CBC", "1.2.840.113549.3.7", "DESede", 24));

  private KeyDecryption() {}

  /** An EncryptedPrivateKeyInfo (RFC 5958). The JDK reads only some of those with PBES2. */
  static byte[] pkcs8(byte[] encoded, String password, String origin)
      throws GeneralSecurityException {
    Der info = Der.parse(encoded);
    if (!info.child(0).child(0).isOid(PBES2)) {
      return pbes1(encoded, password, origin);
    }
    Der derivation = info.child(0).child(1).child(0);
    Der encryption = info.child(0).child(1).child(1);
    Scheme scheme = scheme(each -> encryption.child(0).isOid(each.oid()), origin);
    if (!derivation.child(0).isOid(PBKDF2)) {
      throw unsupported(origin);
    }
    Der parameters = derivation.child(1);
    PBEKeySpec spec =
        new PBEKeySpec(
            password.toCharArray(),
            parameters.child(0).content(),
            new BigInteger(parameters.child(1).content()).intValue(),
            scheme.keyBytes() * Byte.SIZE);
    byte[] key =
        SecretKeyFactory.getInstance("PBKDF2WithHmac" + hash(parameters, origin))
            .generateSecret(spec)
            .getEncoded();
    return decrypt(scheme, key, encryption.child(1).content(), info.child(1).content());
  }

  /** The hash is the last parameter, and SHA-1 if it is left out (RFC 8018, A.2). */
  private static String hash(Der parameters, String origin) {
    Der last = parameters.child(parameters.children().size() - 1);
    if (last.tag() != Der.SEQUENCE) {
      return "SHA1";
    }
    return HASHES.keySet().stream()
        .filter(last.child(0)::isOid)
        .findAny()
        .map(HASHES::get)
        .orElseThrow(() -> unsupported(origin));
  }

  private static byte[] pbes1(byte[] encoded, String password, String origin)
      throws GeneralSecurityException {
    try {
      EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(encoded);
      Cipher cipher = Cipher.getInstance(info.getAlgName());
      cipher.init(
          Cipher.DECRYPT_MODE,
          SecretKeyFactory.getInstance(info.getAlgName())
              .generateSecret(new PBEKeySpec(password.toCharArray())),
          info.getAlgParameters());
      return cipher.doFinal(info.getEncryptedData());
    } catch (IOException | NoSuchAlgorithmException unknown) {
      throw unsupported(origin);
    }
  }

  /**
   * OpenSSL's traditional form: the key is a chain of MD5 hashes of the password and the beginning
   * of the initialization vector.
   *
   * @param header the cipher, a comma, and the initialization vector
   */
  static byte[] traditional(byte[] encrypted, String header, String password, String origin)
      throws GeneralSecurityException {
    String[] parts = header.split(",", -1);
    Scheme scheme = scheme(each -> each.name().equals(parts[0]), origin);
    byte[] vector = HexFormat.of().parseHex(parts[1]);
    MessageDigest md5 = MessageDigest.getInstance("MD5");
    byte[] key = new byte[scheme.keyBytes()];
    byte[] hash = {};
    for (int at = 0; at < key.length; at += hash.length) {
      md5.update(hash);
      md5.update(password.getBytes(StandardCharsets.UTF_8));
      hash = md5.digest(Arrays.copyOf(vector, TRADITIONAL_SALT_BYTES));
      System.arraycopy(hash, 0, key, at, Math.min(hash.length, key.length - at));
    }
    return decrypt(scheme, key, vector, encrypted);
  }

  private static Scheme scheme(Predicate<Scheme> wanted, String origin) {
    return SCHEMES.stream().filter(wanted).findAny().orElseThrow(() -> unsupported(origin));
  }

  private static byte[] decrypt(Scheme scheme, byte[] key, byte[] vector, byte[] encrypted)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(scheme.algorithm() + "/CBC/PKCS5Padding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(key, scheme.algorithm()),
        new IvParameterSpec(vector));
    return cipher.doFinal(encrypted);
  }

  private static TlsException unsupported(String origin) {
    return new TlsException(
        "the key in "
            + origin
            + " is encrypted in a way that Gofka can't read; convert it with openssl pkcs8 -topk8"
            + " -v2 aes-256-cbc");
  }
}
