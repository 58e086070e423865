package io.gofka.dashboard.login.sso;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The dashboard's address as the browser sees it. The page tells it, because a proxy may change
 * scheme and path. The provider redirects only to addresses that are registered there.
 *
 * @param origin such as {@code https://tools.example.com}
 * @param path such as {@code /kafka}; empty at the top
 */
public record PageAddress(String origin, String path) {
  static final String LOGIN = "/login/";

  /** Where a login begins, below the page. */
  public static final String START = LOGIN + "start";

  /** Where the provider sends the browser back to, below the page. */
  public static final String CALLBACK = LOGIN + "callback";

  private static final int MAX_CHARS = 500;

  private static final Pattern FORM =
      Pattern.compile("(https?://[\\w.:\\[\\]-]+)((?:/[\\w~%@:+=-][\\w~%@:+=.-]*)*)");

  public static Optional<PageAddress> parse(String text) {
    Matcher parts = FORM.matcher(text);
    return text.length() <= MAX_CHARS && parts.matches()
        ? Optional.of(new PageAddress(parts.group(1), parts.group(2)))
        : Optional.empty();
  }

  /** The redirect URI. */
  public String callback() {
    return this + CALLBACK;
  }

  /** The first page, to which the browser returns after a logout. */
  public String home() {
    return this + "/";
  }

  boolean isEncrypted() {
    return origin.startsWith("https:");
  }

  @Override
  public String toString() {
    return origin + path;
  }
}
