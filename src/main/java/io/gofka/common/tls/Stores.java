package io.gofka.common.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads keys and certificates from PEM, PKCS#12, JKS and JCEKS; the content shows which it is. All
 * methods throw a {@link TlsException} for what can't be used.
 */
final class Stores {
  private final TlsSettings settings;

  Stores(TlsSettings settings) {
    this.settings = settings;
  }

  /** At least one identity, by alias. Several contents together must be PEM, and have one key. */
  Map<String, Identity> identities(List<StoreContent> contents) {
    return contents.size() == 1 && !contents.get(0).isPem()
        ? storedIdentities(contents.get(0))
        : Map.of("key", pemIdentity(contents));
  }

  private Identity pemIdentity(List<StoreContent> contents) {
    String origin = contents.stream().map(each -> each.origin).collect(Collectors.joining(" and "));
    List<PrivateKey> keys = new ArrayList<>();
    List<X509Certificate> chain = new ArrayList<>();
    for (StoreContent content : contents) {
      List<Pem> blocks = Pem.parse(content.text(), content.origin);
      chain.addAll(certificates(blocks, content.origin));
      blocks.stream().filter(PemKeys::isKey).forEach(key -> keys.add(pemKey(key, content.origin)));
    }
    if (keys.size() != 1 || chain.isEmpty()) {
      throw new TlsException(
          origin
              + " must contain one private key and its certificate in PEM, not "
              + keys.size()
              + " keys and "
              + chain.size()
              + " certificates");
    }
    X509Certificate own =
        chain.stream()
            .filter(certificate -> Identity.belongTogether(keys.get(0), certificate))
            .findFirst()
            .orElseThrow(() -> mismatch(origin));
    chain.removeIf(own::equals);
    chain.add(0, own);
    return new Identity(keys.get(0), chain);
  }

  private PrivateKey pemKey(Pem block, String origin) {
    return PemKeys.read(
        block,
        settings.text(TlsSettings.KEY_PASSWORD),
        origin,
        settings.fullName(TlsSettings.KEY_PASSWORD));
  }

  private static TlsException mismatch(String origin) {
    return new TlsException("the key and the certificate in " + origin + " don't belong together");
  }

  private Map<String, Identity> storedIdentities(StoreContent content) {
    KeyStore store = open(content, TlsSettings.KEYSTORE_PASSWORD);
    boolean own = settings.text(TlsSettings.KEY_PASSWORD).isPresent();
    String passwordName = own ? TlsSettings.KEY_PASSWORD : TlsSettings.KEYSTORE_PASSWORD;
    Map<String, Identity> identities = new LinkedHashMap<>();
    try {
      for (String alias : Collections.list(store.aliases())) {
        if (store.isKeyEntry(alias) && key(store, alias, passwordName) instanceof PrivateKey key) {
          identities.put(
              alias, storedIdentity(key, store.getCertificateChain(alias), content.origin));
        }
      }
    } catch (GeneralSecurityException unreadable) {
      throw new TlsException(
          settings.text(passwordName).isEmpty()
              ? content.origin + " needs a password; set " + settings.fullName(passwordName)
              : settings.fullName(passwordName)
                  + " is not the password of the key in "
                  + content.origin
                  + (own ? "" : "; set " + settings.fullName(TlsSettings.KEY_PASSWORD)));
    }
    if (identities.isEmpty()) {
      throw new TlsException(content.origin + " contains no private key; is it a trust store?");
    }
    return identities;
  }

  /** An empty ssl.key.password is the key's password, or stands for that of the store. */
  private Key key(KeyStore store, String alias, String passwordName)
      throws GeneralSecurityException {
    try {
      return store.getKey(alias, settings.text(passwordName).orElse("").toCharArray());
    } catch (UnrecoverableKeyException wrong) {
      if (settings.password(TlsSettings.KEY_PASSWORD).filter(String::isEmpty).isEmpty()) {
        throw wrong;
      }
      return store.getKey(alias, new char[0]);
    }
  }

  private static Identity storedIdentity(PrivateKey key, Certificate[] chain, String origin) {
    if (chain == null || !Identity.belongTogether(key, (X509Certificate) chain[0])) {
      throw mismatch(origin);
    }
    return new Identity(key, Arrays.stream(chain).map(X509Certificate.class::cast).toList());
  }

  /** At least one certificate from each content, if they are used. */
  List<X509Certificate> trusted(List<StoreContent> contents) {
    List<X509Certificate> all = new ArrayList<>();
    for (StoreContent content : contents) {
      List<X509Certificate> some =
          content.isPem()
              ? certificates(Pem.parse(content.text(), content.origin), content.origin)
              : storedCertificates(content);
      if (some.isEmpty() && settings.usesTrust()) {
        boolean locked =
            !content.isPem() && settings.text(TlsSettings.TRUSTSTORE_PASSWORD).isEmpty();
        throw new TlsException(
            content.origin
                + " contains no trusted certificate"
                + (locked
                    ? ", or needs " + settings.fullName(TlsSettings.TRUSTSTORE_PASSWORD)
                    : ""));
      }
      all.addAll(some);
    }
    return all;
  }

  private List<X509Certificate> storedCertificates(StoreContent content) {
    KeyStore store = open(content, TlsSettings.TRUSTSTORE_PASSWORD);
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      for (String alias : Collections.list(store.aliases())) {
        if (store.getCertificate(alias) instanceof X509Certificate certificate) {
          certificates.add(certificate);
        }
      }
    } catch (KeyStoreException impossible) {
      throw new IllegalStateException("a store that was loaded is not loaded", impossible);
    }
    return certificates;
  }

  private KeyStore open(StoreContent content, String passwordName) {
    Optional<String> password = settings.text(passwordName);
    try {
      return password.isPresent()
          ? load(content, password.get().toCharArray())
          : loadWithoutPassword(content);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException unreadable) {
      throw new TlsException(
          unreadable.getCause() instanceof UnrecoverableKeyException
              ? settings.fullName(passwordName) + " is not the password of " + content.origin
              : content.origin + " is incomplete, or is not in PEM, PKCS#12 or JKS");
    }
  }

  /** The certificates in PKCS#12 are encrypted also when the password is empty. */
  private static KeyStore loadWithoutPassword(StoreContent content)
      throws IOException, GeneralSecurityException {
    try {
      return load(content, new char[0]);
    } catch (IOException hasPassword) {
      return load(content, null);
    }
  }

  private static KeyStore load(StoreContent content, char[] password)
      throws IOException, GeneralSecurityException {
    // The reader of PKCS#12 reads JKS, too.
    KeyStore store = KeyStore.getInstance(content.isJceks() ? "JCEKS" : "PKCS12");
    store.load(new ByteArrayInputStream(content.bytes), password);
    return store;
  }

  private static List<X509Certificate> certificates(List<Pem> blocks, String origin) {
    List<X509Certificate> certificates = new ArrayList<>();
    for (Pem block : blocks) {
      if (block.label.endsWith("CERTIFICATE")) {
        try {
          certificates.add(certificate(block.bytes));
        } catch (CertificateException unreadable) {
          throw new TlsException("a certificate in " + origin + " is damaged");
        }
      }
    }
    return certificates;
  }

  static X509Certificate certificate(byte[] encoded) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }
}
