package io.gofka.common;

import java.util.Set;

/**
 * The names of user groups and of their members. Mistakes are {@link IllegalArgumentException}s.
 */
public final class UserGroupNames {
  /** For one bearer token, and for one user in the cluster's list. */
  public static final int MAX_GROUPS = 500;

  public static final int MAX_GROUP_CHARS = 255;

  /** The subject of a certificate can be long. */
  private static final int MAX_USER_CHARS = 1_000;

  private static final String GROUP = "Group:";
  private static final String USER = "User:";

  private UserGroupNames() {}

  /** The name in what a person has written: {@code payments} or {@code Group:payments}. */
  public static String group(String text) {
    return checkGroup(without(GROUP, text));
  }

  /** The name in what a person has written: {@code ann} or {@code User:ann}. */
  public static String member(String text) {
    return checkMember(without(USER, text));
  }

  /** Adds a name from a token. A path such as {@code /shop/eu} also counts as {@code shop/eu}. */
  public static void addFromToken(String name, Set<String> groups) {
    groups.add(name);
    if (name.startsWith("/")) {
      groups.add(name.substring(1));
    }
    groups.remove("");
  }

  private static String without(String prefix, String text) {
    return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
  }

  public static String checkGroup(String name) {
    return check("a user group", name, MAX_GROUP_CHARS);
  }

  public static String checkMember(String name) {
    if (name.startsWith(GROUP)) {
      throw new IllegalArgumentException(
          "a user group can't contain %.100s; add the users of that group".formatted(name));
    }
    return check("a member", name, MAX_USER_CHARS);
  }

  private static String check(String what, String name, int maxChars) {
    if (name.isBlank() || name.length() > maxChars) {
      throw new IllegalArgumentException(
          "the name of %s needs 1 to %d characters".formatted(what, maxChars));
    }
    if (name.equals("*") || name.startsWith(GROUP) || name.startsWith(USER)) {
      throw new IllegalArgumentException(
          "the name of %s can't be '*' or begin with User: or Group:, as '%.100s' does"
              .formatted(what, name));
    }
    return name;
  }
}
