package io.gofka.cli.chaos;

import java.net.URI;
import java.util.Locale;

/** Reads the value of {@code --page}. */
public final class PageAddress {
  private PageAddress() {}

  /**
   * @param tls whether an address without a scheme has {@code https}
   * @throws IllegalArgumentException when it isn't the address of a page
   */
  public static URI parse(String page, boolean tls) {
    try {
      URI address = URI.create(page.contains("://") ? page : (tls ? "https://" : "http://") + page);
      String scheme = String.valueOf(address.getScheme()).toLowerCase(Locale.ROOT);
      if (address.getHost() != null && (scheme.equals("http") || scheme.equals("https"))) {
        return address;
      }
    } catch (IllegalArgumentException unreadable) {
      // Explained below.
    }
    throw new IllegalArgumentException(
        "--page must be an address such as http://127.0.0.1:8080, not " + page + ".");
  }
}
