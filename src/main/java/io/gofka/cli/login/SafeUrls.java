package io.gofka.cli.login;

import java.net.URI;

/** Where the command line may send a password or token by HTTP. */
public final class SafeUrls {
  private SafeUrls() {}

  /** Whether the URL has HTTPS, or plain HTTP to this machine. */
  public static boolean isSafe(URI url) {
    boolean isLocal = String.valueOf(url.getHost()).matches("localhost|127\\.[\\d.]+|\\[::1]");
    return "https".equalsIgnoreCase(url.getScheme())
        || ("http".equalsIgnoreCase(url.getScheme()) && isLocal);
  }
}
