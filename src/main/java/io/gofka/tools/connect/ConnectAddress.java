package io.gofka.tools.connect;

import io.gofka.schema.rest.RegistryAddress;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The workers of one Connect cluster, and how to log in there. Its text has no password.
 *
 * @param rest URLs, login, trust and timeout, which have the same form as a schema registry's
 * @param identity the client certificate
 */
public record ConnectAddress(RegistryAddress rest, Optional<KeyCertOptions> identity) {
  private static final long LEAST_PATIENCE_MS = 5_000;
  private static final int PATIENCES_PER_TIMEOUT = 6;

  /**
   * @param urls with commas between them; each may have a path, and {@code user:password@}
   * @throws IllegalArgumentException if a URL has another form
   */
  public static ConnectAddress of(String urls) {
    try {
      return new ConnectAddress(RegistryAddress.of(urls), Optional.empty());
    } catch (IllegalArgumentException aboutRegistries) {
      throw new IllegalArgumentException(
          "the URL of a Connect worker must look like http://localhost:8083 or"
              + " https://user:password@host:8083, with commas between several; in a password,"
              + " write %2C for a comma and %25 for a percent sign");
    }
  }

  public ConnectAddress withLogin(String user, String password) {
    return new ConnectAddress(rest.withLogin(user, password), identity);
  }

  public ConnectAddress withToken(String bearerToken) {
    return new ConnectAddress(rest.withToken(bearerToken), identity);
  }

  public ConnectAddress withCa(Path pem) {
    return new ConnectAddress(
        rest.withTrust(new PemTrustOptions().addCertPath(pem.toString())), identity);
  }

  /**
   * @param pem has the certificate and its key
   */
  public ConnectAddress withCertificate(Path pem) {
    var both = new PemKeyCertOptions().addCertPath(pem.toString()).addKeyPath(pem.toString());
    return new ConnectAddress(rest, Optional.of(both));
  }

  public ConnectAddress withTimeout(Duration timeout) {
    return new ConnectAddress(rest.withTimeoutMs(timeout.toMillis()), identity);
  }

  /** After this time without an answer, a worker counts as missing, as a broker does. */
  long patienceMs() {
    long timeoutMs = rest.timeoutMs();
    return Math.min(timeoutMs, Math.max(LEAST_PATIENCE_MS, timeoutMs / PATIENCES_PER_TIMEOUT));
  }

  @Override
  public String toString() {
    return rest.toString();
  }
}
