package io.gofka.dashboard.web;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells requests of the dashboard's own page from those that other pages make the user's browser
 * send.
 *
 * <p>A foreign page can have its host name lead to this node (DNS rebinding), so only names that
 * are known to belong to the node are accepted, and addresses in numbers, which no DNS server
 * answers.
 */
final class OwnPage {
  private static final Pattern HOST =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9._-]+)(?::([0-9]{1,5}))?");

  private static final Pattern NUMBERS =
      Pattern.compile("\\[.*]|(25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");

  private static final Pattern DEFAULT_PORT = Pattern.compile(":(80|443)$");

  private final Set<String> names;

  /**
   * @param names of the node, beside localhost
   */
  OwnPage(Set<String> names) {
    this.names =
        names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
  }

  /**
   * Why a request is refused because of the name that the browser knows this node by; empty when it
   * isn't.
   *
   * @param host the request's header; null when there is none
   */
  Optional<String> refusesHost(String host) {
    if (host == null) {
      return Optional.of("The request has no Host header.");
    }
    var parts = HOST.matcher(host);
    String name = parts.matches() ? parts.group(1).toLowerCase(Locale.ROOT) : "";
    boolean own =
        !name.isEmpty()
            && (NUMBERS.matcher(name).matches()
                || name.equals("localhost")
                || name.endsWith(".localhost")
                || names.contains(name));
    return own
        ? Optional.empty()
        : Optional.of(
            "This node doesn't know that it can be opened as "
                + printable(host)
                + ". Use its address in numbers, or add this name to http.hosts in the node's"
                + " configuration and restart it.");
  }

  /**
   * Why a request is refused because another page has sent it; empty when it isn't.
   *
   * @param origin the request's header; null when there is none, as from programs
   * @param site the header {@code Sec-Fetch-Site}; null when there is none
   */
  Optional<String> refusesOrigin(String host, String origin, String site) {
    boolean foreign =
        origin == null
            ? site != null && !site.equals("same-origin") && !site.equals("none")
            : !isOriginOf(host, origin);
    return foreign
        ? Optional.of(
            "Only the dashboard's own page may do this, not "
                + (origin == null ? "another page" : printable(origin))
                + ".")
        : Optional.empty();
  }

  /** Whether an origin has the host and port of the header Host. */
  static boolean isOriginOf(String host, String origin) {
    return authority(origin).equals(withoutDefaultPort(host));
  }

  private static String authority(String origin) {
    int slashes = origin.indexOf("://");
    return slashes < 0 ? "" : withoutDefaultPort(origin.substring(slashes + 3));
  }

  /** A proxy may receive HTTPS, and its port is then in neither header or in one of them. */
  private static String withoutDefaultPort(String authority) {
    return DEFAULT_PORT.matcher(authority.toLowerCase(Locale.ROOT)).replaceFirst("");
  }

  /** Text from outside, for messages and the log. */
  static String printable(String text) {
    String line = text.replaceAll("[^\\x20-\\x7e]", "?");
    return line.length() > 200 ? line.substring(0, 200) + "…" : line;
  }
}
