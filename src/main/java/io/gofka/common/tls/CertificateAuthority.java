package io.gofka.common.tls;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/** A small CA that signs X.509 certificates (RFC 5280) for new keys on the curve P-256. */
public final class CertificateAuthority {
  private static final Der ECDSA_WITH_SHA256 = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));
  private static final Der TRUE = new Der(Der.BOOLEAN, new byte[] {-1});
  private static final Der SERVER = Der.oid("1.3.6.1.5.5.7.3.1");
  private static final Der CLIENT = Der.oid("1.3.6.1.5.5.7.3.2");
  private static final String SUBJECT_KEY_ID = "2.5.29.14";
  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String AUTHORITY_KEY_ID = "2.5.29.35";
  private static final String EXTENDED_KEY_USAGE = "2.5.29.37";

  // Bit strings begin with the number of unused bits.
  private static final Der SIGNS_DATA = new Der(Der.BIT_STRING, new byte[] {7, (byte) 0x80});
  private static final Der SIGNS_CERTIFICATES = new Der(Der.BIT_STRING, new byte[] {1, 0x06});

  private static final int DNS_NAME = Der.IMPLICIT + 2;
  private static final int IP_ADDRESS = Der.IMPLICIT + 7;
  private static final int SERIAL_BITS = 120;
  private static final int KEY_ID_BYTES = 20;
  private static final int FIRST_YEAR_WITH_FOUR_DIGITS = 2050;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final X500Principal name;
  private final KeyPair keys = newKeys();
  private final Identity identity;

  /**
   * @param subject such as {@code CN=Example CA}
   */
  public CertificateAuthority(String subject, Instant from, Instant until) {
    name = new X500Principal(subject);
    identity =
        sign(
            name,
            keys,
            Der.sequence(time(from), time(until)),
            List.of(
                critical(BASIC_CONSTRAINTS, Der.sequence(TRUE)),
                critical(KEY_USAGE, SIGNS_CERTIFICATES)));
  }

  /** The CA's own key and certificate. */
  public Identity identity() {
    return identity;
  }

  /**
   * A new key with a certificate.
   *
   * @param hosts names and addresses of a server; empty for a certificate that is only for a client
   */
  public Identity issue(String subject, List<String> hosts, Instant from, Instant until) {
    List<Der> extensions = new ArrayList<>();
    extensions.add(critical(BASIC_CONSTRAINTS, Der.sequence()));
    extensions.add(critical(KEY_USAGE, SIGNS_DATA));
    extensions.add(
        extension(AUTHORITY_KEY_ID, Der.sequence(new Der(Der.IMPLICIT, keyId(keys.getPublic())))));
    if (hosts.isEmpty()) {
      extensions.add(extension(EXTENDED_KEY_USAGE, Der.sequence(CLIENT)));
    } else {
      extensions.add(extension(EXTENDED_KEY_USAGE, Der.sequence(SERVER, CLIENT)));
      Der[] names = hosts.stream().map(CertificateAuthority::host).toArray(Der[]::new);
      extensions.add(extension(ALTERNATIVE_NAMES, Der.sequence(names)));
    }
    return sign(
        new X500Principal(subject), newKeys(), Der.sequence(time(from), time(until)), extensions);
  }

  private Identity sign(X500Principal subject, KeyPair pair, Der validity, List<Der> extensions) {
    List<Der> all = new ArrayList<>(extensions);
    all.add(extension(SUBJECT_KEY_ID, new Der(Der.OCTET_STRING, keyId(pair.getPublic()))));
    Der content =
        Der.sequence(
            Der.of(Der.EXPLICIT, Der.integer(BigInteger.TWO)), // Version 3.
            Der.integer(new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE)),
            ECDSA_WITH_SHA256,
            Der.parse(name.getEncoded()),
            validity,
            Der.parse(subject.getEncoded()),
            Der.parse(pair.getPublic().getEncoded()),
            Der.of(Der.EXPLICIT + 3, Der.sequence(all.toArray(Der[]::new))));
    try {
      Signature signature = Signature.getInstance("SHA256withECDSA");
      signature.initSign(keys.getPrivate());
      signature.update(content.encoded());
      byte[] signed = signature.sign();
      byte[] bits = new byte[signed.length + 1];
      System.arraycopy(signed, 0, bits, 1, signed.length);
      Der certificate = Der.sequence(content, ECDSA_WITH_SHA256, new Der(Der.BIT_STRING, bits));
      return new Identity(pair.getPrivate(), List.of(Stores.certificate(certificate.encoded())));
    } catch (GeneralSecurityException failure) {
      throw new IllegalStateException("the certificate of " + subject + " can't be made", failure);
    }
  }

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("this JVM has no keys on the curve P-256", missing);
    }
  }

  private static byte[] keyId(PublicKey key) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
      return Arrays.copyOf(hash, KEY_ID_BYTES);
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException("this JVM has no SHA-256", missing);
    }
  }

  private static Der host(String host) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    return address == null
        ? new Der(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII))
        : new Der(IP_ADDRESS, address);
  }

  private static Der time(Instant time) {
    boolean four = time.atOffset(ZoneOffset.UTC).getYear() >= FIRST_YEAR_WITH_FOUR_DIGITS;
    String text =
        DateTimeFormatter.ofPattern((four ? "uuuu" : "uu") + "MMddHHmmss'Z'", Locale.ROOT)
            .format(time.atOffset(ZoneOffset.UTC));
    return new Der(
        four ? Der.GENERALIZED_TIME : Der.UTC_TIME, text.getBytes(StandardCharsets.US_ASCII));
  }

  private static Der extension(String oid, Der value) {
    return Der.sequence(Der.oid(oid), new Der(Der.OCTET_STRING, value.encoded()));
  }

  private static Der critical(String oid, Der value) {
    return Der.sequence(Der.oid(oid), TRUE, new Der(Der.OCTET_STRING, value.encoded()));
  }
}
