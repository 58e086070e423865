package io.gofka.tools.connect;

import io.gofka.common.http.RestAddress;
import java.time.Duration;

/** The workers of one Connect cluster, and how to log in there. Its text has no password. */
public record ConnectAddress(RestAddress rest) {
  private static final long LEAST_PATIENCE_MS = 5_000;
  private static final int PATIENCES_PER_TIMEOUT = 6;

  /** See {@link RestAddress#of}. */
  public static ConnectAddress of(String urls) {
    return new ConnectAddress(
        RestAddress.of(
            urls,
            "the URL of a Connect worker must look like http://localhost:8083 or"
                + " https://user:password@host:8083"));
  }

  public ConnectAddress withTimeout(Duration timeout) {
    return new ConnectAddress(rest.withTimeoutMs(timeout.toMillis()));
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
