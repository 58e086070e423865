package io.gofka.common.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * One checked state of the keys, trusted certificates, protocols and cipher suites of a server or
 * client. Immutable. It has its own sessions: a client can't resume one that an earlier state has
 * accepted.
 */
public final class TlsMaterial {
  private static final String TLS_13 = "TLSv1.3";
  private static final List<String> PROTOCOLS = List.of("TLSv1.2", TLS_13);
  private static final int TLS_13_SUITES = 3;

  /** The JVM refuses them in a handshake, so they mean nothing in a list. */
  private static final String OLD_PROTOCOLS = "SSLv(2Hello|3)|TLSv1(\\.1)?";

  /** Bounds the memory of sessions that clients may resume. */
  private static final int MAX_SESSIONS = 2_048;

  /** For the store that exists only in memory. */
  private static final char[] NO_PASSWORD = {};

  private final List<Identity> identities;
  private final List<X509Certificate> trusted;
  private final X509ExtendedKeyManager keyManager;
  private final X509ExtendedTrustManager trustManager;
  private final SSLContext context;
  private final List<String> protocols;
  private final List<String> cipherSuites;
  private final boolean suitesAreSet;

  /**
   * @param keys empty for a client without a certificate
   * @param trust empty to trust the JVM's public CAs
   * @throws TlsException when something can't be used, or no certificate of the keys is valid now
   */
  TlsMaterial(
      TlsSettings settings, List<StoreContent> keys, List<StoreContent> trust, Instant now) {
    Stores stores = new Stores(settings);
    Map<String, Identity> byAlias =
        keys.isEmpty()
            ? Map.of()
            : valid(stores.identities(keys), keys.get(keys.size() - 1).origin, now);
    identities = List.copyOf(byAlias.values());
    trusted = stores.trusted(trust);
    try {
      keyManager = keyManager(byAlias, settings);
      trustManager = trustManager(trusted, settings);
      context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keyManager}, new TrustManager[] {trustManager}, null);
    } catch (GeneralSecurityException | IOException refused) {
      throw new TlsException("this JVM can't use the ssl.* settings: " + refused.getMessage());
    }
    context.getServerSessionContext().setSessionCacheSize(MAX_SESSIONS);
    protocols = protocols(settings);
    cipherSuites = cipherSuites(settings, context, protocols);
    suitesAreSet = !settings.list(TlsSettings.CIPHER_SUITES).isEmpty();
  }

  /** A store may have old keys beside the current one. */
  private static Map<String, Identity> valid(
      Map<String, Identity> all, String origin, Instant now) {
    Map<String, Identity> valid = new LinkedHashMap<>(all);
    valid.values().removeIf(identity -> whyInvalid(identity, origin, now).isPresent());
    if (valid.isEmpty()) {
      throw new TlsException(whyInvalid(all.values().iterator().next(), origin, now).orElseThrow());
    }
    return valid;
  }

  private static Optional<String> whyInvalid(Identity identity, String origin, Instant now) {
    Instant from = identity.certificate().getNotBefore().toInstant();
    Instant until = identity.certificate().getNotAfter().toInstant();
    String subject = "the certificate of " + identity + " in " + origin;
    if (now.isAfter(until)) {
      return Optional.of(subject + " expired at " + until + "; renew it");
    }
    if (now.isBefore(from)) {
      return Optional.of(subject + " is not valid before " + from + "; check the clock");
    }
    return Optional.empty();
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  /** The JVM chooses among several keys by their aliases, so these are kept. */
  private static X509ExtendedKeyManager keyManager(
      Map<String, Identity> identities, TlsSettings settings)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Map.Entry<String, Identity> entry : identities.entrySet()) {
      Identity identity = entry.getValue();
      X509Certificate[] chain = identity.chain().toArray(X509Certificate[]::new);
      store.setKeyEntry(entry.getKey(), identity.key(), NO_PASSWORD, chain);
    }
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(settings.text(TlsSettings.KEY_MANAGER).orElse("SunX509"));
    factory.init(store, NO_PASSWORD);
    return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
  }

  private static X509ExtendedTrustManager trustManager(
      List<X509Certificate> trusted, TlsSettings settings)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (X509Certificate certificate : trusted) {
      store.setCertificateEntry("ca" + store.size(), certificate);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(settings.text(TlsSettings.TRUST_MANAGER).orElse("PKIX"));
    factory.init(trusted.isEmpty() ? null : store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private static List<String> protocols(TlsSettings settings) {
    List<String> wanted = settings.list(TlsSettings.PROTOCOLS);
    List<String> current = wanted.stream().filter(name -> !name.matches(OLD_PROTOCOLS)).toList();
    if (!PROTOCOLS.containsAll(current) || current.isEmpty() != wanted.isEmpty()) {
      throw new TlsException(
          settings.fullName(TlsSettings.PROTOCOLS) + " may contain only TLSv1.2 and TLSv1.3");
    }
    return wanted.isEmpty() ? PROTOCOLS : current;
  }

  private static List<String> cipherSuites(
      TlsSettings settings, SSLContext context, List<String> protocols) {
    List<String> wanted = settings.list(TlsSettings.CIPHER_SUITES);
    if (wanted.isEmpty()) {
      return List.of(context.getDefaultSSLParameters().getCipherSuites()).stream()
          .filter(suite -> isOfTls13(suite) || suite.matches("TLS_(EC)?DHE_.*_(GCM|POLY1305)_.*"))
          // AES-128 takes less processor time than the JVM's first choice.
          .sorted(Comparator.comparing(suite -> !suite.matches("TLS_(ECDHE.*_)?AES_128_GCM.*")))
          .toList();
    }
    String name = settings.fullName(TlsSettings.CIPHER_SUITES);
    List<String> known = List.of(context.getSupportedSSLParameters().getCipherSuites());
    for (String suite : wanted) {
      if (!hasName(suite, context)) {
        throw new TlsException(
            name
                + " contains "
                + suite
                + ", which this JVM doesn't offer; names have the form TLS_AES_128_GCM_SHA256");
      }
    }
    List<String> usable = wanted.stream().filter(known::contains).toList();
    if (usable.stream()
        .noneMatch(suite -> protocols.contains(isOfTls13(suite) ? TLS_13 : "TLSv1.2"))) {
      throw new TlsException(name + " contains no cipher suite for " + protocols.get(0));
    }
    return usable;
  }

  /** Also true of suites that the JVM has switched off as too weak. */
  private static boolean hasName(String suite, SSLContext context) {
    try {
      context.createSSLEngine().setEnabledCipherSuites(new String[] {suite});
      return true;
    } catch (IllegalArgumentException unknown) {
      return false;
    }
  }

  private static boolean isOfTls13(String suite) {
    return suite.startsWith("TLS_AES_") || suite.startsWith("TLS_CHACHA20_");
  }

  /** An engine for one connection to a server; it doesn't ask for a client certificate yet. */
  public SSLEngine serverEngine() {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters =
        new SSLParameters(cipherSuites.toArray(String[]::new), protocols.toArray(String[]::new));
    parameters.setUseCipherSuitesOrder(true);
    engine.setSSLParameters(parameters);
    return engine;
  }

  /** For sockets of the JDK. It has the keys and the trust, not the protocols and cipher suites. */
  public SSLContext context() {
    return context;
  }

  /**
   * The key and the trusted certificates as settings that name no file.
   *
   * @throws TlsException when there are several valid keys
   */
  public Map<String, String> asPemSettings() {
    if (identities.size() > 1) {
      throw new TlsException("the key store has several valid keys; give one with a single key");
    }
    Map<String, String> settings = new LinkedHashMap<>();
    for (Identity identity : identities) {
      settings.put(TlsSettings.KEY, identity.keyPem());
      settings.put(TlsSettings.CHAIN, identity.chainPem());
    }
    if (!trusted.isEmpty()) {
      settings.put(TlsSettings.TRUSTED, Identity.pem(trusted));
    }
    return settings;
  }

  public List<String> protocols() {
    return protocols;
  }

  /** In order of preference. */
  public List<String> cipherSuites() {
    return cipherSuites;
  }

  /** Whether neither {@code ssl.cipher.suites} nor the JVM's own settings take anything away. */
  public boolean hasDefaultAlgorithms() {
    return !suitesAreSet
        && context.getProvider().getName().equals("SunJSSE")
        && cipherSuites.stream().filter(TlsMaterial::isOfTls13).count() == TLS_13_SUITES
        && List.of(context.createSSLEngine().getEnabledProtocols()).containsAll(protocols);
  }

  /** This side's keys; usually one. */
  public List<Identity> identities() {
    return identities;
  }

  /** The certificates of this side's keys; usually one. */
  public List<X509Certificate> certificates() {
    return identities.stream().map(Identity::certificate).toList();
  }

  /** When the first of this side's certificates expires. */
  Optional<Instant> validUntil() {
    return certificates().stream()
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }

  /** When the first certificate in this side's chains expires, which can be a CA's certificate. */
  public Optional<Instant> chainsValidUntil() {
    return identities.stream()
        .flatMap(identity -> identity.chain().stream())
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder());
  }

  X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  public X509ExtendedTrustManager trustManager() {
    return trustManager;
  }

  /** For the log. */
  @Override
  public String toString() {
    String owners = identities.stream().map(Identity::toString).collect(Collectors.joining("; "));
    return validUntil()
            .map(until -> "the certificate of " + owners + ", valid until " + until)
            .orElse("no certificate")
        + (trusted.isEmpty() ? "" : "; trusted certificates: " + trusted.size());
  }
}
