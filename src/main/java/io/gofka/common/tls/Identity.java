package io.gofka.common.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;

/**
 * A private key with its certificates.
 *
 * @param chain the key's own certificate, followed by those of the CAs above it
 */
public record Identity(PrivateKey key, List<X509Certificate> chain) {
  private static final int PSS_SALT_BYTES = 32;

  public Identity {
    chain = List.copyOf(chain);
  }

  public X509Certificate certificate() {
    return chain.get(0);
  }

  /** The key in PEM, not encrypted. */
  public String keyPem() {
    return Pem.write("PRIVATE KEY", key.getEncoded());
  }

  /** The certificates in PEM. */
  public String chainPem() {
    return pem(chain);
  }

  static String pem(List<X509Certificate> certificates) {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      try {
        text.append(Pem.write("CERTIFICATE", certificate.getEncoded()));
      } catch (CertificateEncodingException impossible) {
        throw new IllegalStateException("a certificate that was read has no bytes", impossible);
      }
    }
    return text.toString();
  }

  /** Whether the certificate verifies what the key signs. */
  static boolean belongTogether(PrivateKey key, X509Certificate certificate) {
    byte[] message = {1};
    try {
      Signature signature = signature(key);
      signature.initSign(key);
      signature.update(message);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(message);
      return signature.verify(signed);
    } catch (GeneralSecurityException ofAnotherKind) {
      return false;
    }
  }

  private static Signature signature(PrivateKey key) throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "RSA", "DSA" -> "SHA256with" + key.getAlgorithm();
              case "EC" -> "SHA256withECDSA";
              default -> key.getAlgorithm();
            });
    if (key.getAlgorithm().equals("RSASSA-PSS")) {
      signature.setParameter(
          new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSS_SALT_BYTES, 1));
    }
    return signature;
  }

  /** Without the key. */
  @Override
  public String toString() {
    return certificate().getSubjectX500Principal().getName();
  }
}
