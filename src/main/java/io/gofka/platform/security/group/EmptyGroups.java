package io.gofka.platform.security.group;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the user groups in which the cluster lists nobody. */
public final class EmptyGroups {
  private EmptyGroups() {}

  /** The groups among these without a listed member. {@code *} has the members of all groups. */
  public static SortedSet<String> among(
      Collection<String> groups, Map<String, ? extends Set<String>> groupsByUser) {
    SortedSet<String> empty = new TreeSet<>(groups);
    if (!groupsByUser.isEmpty()) {
      empty.remove("*");
    }
    for (Set<String> ofUser : groupsByUser.values()) {
      if (empty.isEmpty()) {
        break;
      }
      ofUser.forEach(empty::remove);
    }
    return empty;
  }
}
