package io.gofka.platform.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Principal;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * A principal on its way to another part of the cluster, with the groups of its bearer token.
 *
 * <p>Without groups, the text is {@code User:alice}. With groups, it begins with a colon.
 */
public final class PrincipalText {
  private static final String SEPARATOR = ":";

  private PrincipalText() {}

  /** Equal principals have equal texts. */
  public static String write(Principal principal) {
    Set<String> groups = principal.tokenGroups().orElse(Set.of());
    if (groups.isEmpty()) {
      return principal.toString();
    }
    StringBuilder text = new StringBuilder(SEPARATOR);
    text.append(URLEncoder.encode(principal.toString(), UTF_8));
    for (String group : new TreeSet<>(groups)) {
      text.append(SEPARATOR).append(URLEncoder.encode(group, UTF_8));
    }
    return text.toString();
  }

  /**
   * @throws IllegalArgumentException when the text is no principal
   */
  public static Principal read(String text) {
    if (!text.startsWith(SEPARATOR)) {
      return Principal.parse(text);
    }
    String[] parts = text.split(SEPARATOR, -1);
    Set<String> groups = new HashSet<>();
    for (int i = 2; i < parts.length; i++) {
      groups.add(URLDecoder.decode(parts[i], UTF_8));
    }
    return Principal.parse(URLDecoder.decode(parts[1], UTF_8)).withTokenGroups(groups);
  }
}
