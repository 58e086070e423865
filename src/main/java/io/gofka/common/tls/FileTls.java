package io.gofka.common.tls;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SSLOptions;
import io.vertx.core.net.TrustOptions;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;

/**
 * The TLS material of a server or client, which follows its files: new connections get what the
 * files contain now, and open ones stay as they are. Files are used once they have stayed the same
 * from one look to the next. If they can't be used, the previous material stays, and the log says
 * why.
 *
 * <p>Can be used from any thread. {@link #load} blocks.
 */
public final class FileTls implements AutoCloseable {
  private static final Logger LOG = Loggers.of(FileTls.class);

  private static final long LOOK_INTERVAL_MS = 1_000;
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(7);

  /**
   * Files that were refused are tried again after this time: a certificate may be valid by then.
   */
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final TlsSettings settings;
  private final String owner;
  private final CurrentKeys keys;
  private volatile TlsMaterial current;
  private volatile Runnable stopWatching = () -> {};
  private volatile Runnable changed = () -> {};

  // Only for look, which never runs twice at once.
  private FileStores used;
  private FileStores seen;
  private Instant nextTry = Instant.MIN;
  private Instant nextExpiryWarning = Instant.MIN;
  private String lastProblem = "";

  private FileTls(TlsSettings settings, String owner, Instant now) {
    this.settings = settings;
    this.owner = owner;
    used = FileStores.read(settings);
    seen = used;
    current = new TlsMaterial(settings, used.keys(), used.trust(), now);
    keys = new CurrentKeys(current.keyManager());
  }

  /**
   * Reads and checks the material. Settings without a key are accepted, because a client needs
   * none.
   *
   * @param owner begins lines in the log, such as "The listener SSL"
   * @throws TlsException when the material can't be used
   */
  public static FileTls load(TlsSettings settings, String owner) {
    return new FileTls(settings, owner, now());
  }

  /**
   * Follows the files on worker threads, until {@link #close} or the end of the calling verticle.
   */
  public FileTls watch(Vertx vertx) {
    AtomicBoolean looking = new AtomicBoolean();
    long timer =
        vertx.setPeriodic(
            LOOK_INTERVAL_MS,
            tick -> {
              if (looking.compareAndSet(false, true)) {
                vertx
                    .executeBlocking(() -> look(now()), false)
                    .onFailure(bug -> LOG.error("{} can't check its TLS files", owner, bug))
                    .onComplete(done -> looking.set(false));
              }
            });
    stopWatching = () -> vertx.cancelTimer(timer);
    return this;
  }

  private static Instant now() {
    return Instant.ofEpochMilli(Clock.SYSTEM.timestampMs());
  }

  /** Looks at the files once; returns whether that has replaced the material. */
  boolean look(Instant now) {
    warnOfExpiry(now);
    try {
      FileStores found = FileStores.read(settings);
      if (!found.hasSameBytes(seen)) {
        seen = found; // Somebody may still be writing.
        nextTry = Instant.MIN;
      } else if (found.hasSameBytes(used)) {
        lastProblem = "";
      } else if (now.isAfter(nextTry)) {
        nextTry = now.plus(RETRY);
        use(found, now);
        return true;
      }
    } catch (TlsException problem) {
      if (!problem.getMessage().equals(lastProblem)) {
        lastProblem = problem.getMessage();
        LOG.warn("{} keeps its previous keys and certificates: {}.", owner, lastProblem);
      }
    }
    return false;
  }

  private void use(FileStores found, Instant now) {
    TlsMaterial next = new TlsMaterial(settings, found.keys(), found.trust(), now);
    keys.replace(next.keyManager());
    current = next;
    used = found;
    lastProblem = "";
    nextExpiryWarning = Instant.MIN;
    LOG.info("{} has read its changed TLS files, and now has {}.", owner, next);
    changed.run();
  }

  /** Runs the action after each replacement of the material, on a thread that may block. */
  public void onChange(Runnable action) {
    changed = action;
  }

  /** Once a day, and at the moment of the expiry. */
  private void warnOfExpiry(Instant now) {
    Instant until = current.validUntil().orElse(Instant.MAX);
    if (now.plus(EXPIRY_NOTICE).isAfter(until) && now.isAfter(nextExpiryWarning)) {
      boolean expired = now.isAfter(until);
      Instant tomorrow = now.plus(Duration.ofDays(1));
      nextExpiryWarning = expired || tomorrow.isBefore(until) ? tomorrow : until;
      LOG.warn(
          "{} has a certificate that {} at {}; renew it.",
          owner,
          expired ? "expired" : "expires",
          until);
    }
  }

  /** For a client's new connection, instead of {@link #watch}: looks at the files first. Blocks. */
  public synchronized TlsMaterial latest() {
    look(now());
    look(now()); // A change is used at the second look.
    return current;
  }

  public TlsMaterial current() {
    return current;
  }

  public TlsSettings settings() {
    return settings;
  }

  /** Whether a full handshake would accept this chain of a client now. */
  public boolean trustsClient(List<Certificate> chain) {
    X509Certificate[] all = chain.toArray(X509Certificate[]::new);
    try {
      current.trustManager().checkClientTrusted(all, all[0].getPublicKey().getAlgorithm());
      return true;
    } catch (CertificateException untrusted) {
      return false;
    }
  }

  /** For Vert.x: always the current keys. */
  public KeyCertOptions keyCertOptions() {
    return KeyCertOptions.wrap(keys);
  }

  /** For other libraries: always the current trust. */
  public TrustManager[] trustManagers() {
    return new TrustManager[] {new CurrentTrust(() -> current.trustManager())};
  }

  /** For Vert.x: always the current trust. */
  public TrustOptions trustOptions() {
    return TrustOptions.wrap(trustManagers()[0]);
  }

  /**
   * Sets keys, trust, protocols and cipher suites in the options of a Vert.x server or client,
   * which then needs no update when the files change. Client certificates and host names are left
   * to the caller, and so are resumed sessions, for which Java checks no certificate.
   */
  public <T extends SSLOptions> T applyTo(T options) {
    if (settings.hasKey()) {
      options.setKeyCertOptions(keyCertOptions());
    }
    options.setTrustOptions(trustOptions());
    options.setEnabledSecureTransportProtocols(new LinkedHashSet<>(current.protocols()));
    current.cipherSuites().forEach(options::addEnabledCipherSuite);
    return options;
  }

  @Override
  public void close() {
    stopWatching.run();
  }
}
