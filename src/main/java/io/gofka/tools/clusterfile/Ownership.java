package io.gofka.tools.clusterfile;

import io.gofka.client.value.TopicNames;
import io.gofka.common.UserGroupNames;
import io.gofka.tools.admin.AclWords;
import io.gofka.tools.admin.Quota;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The names for which a file is complete. A resource that has such a name and isn't in the file is
 * drift, and may be deleted. ACLs are named by their principal, and quotas by their entity.
 *
 * @param patterns each a name, or a prefix followed by {@code *}
 */
public record Ownership(Map<Kind, List<String>> patterns) {
  public static final Ownership NOTHING = new Ownership(Map.of());

  private static final String ANY = "*";

  public static final Ownership EVERYTHING =
      new Ownership(
          Arrays.stream(Kind.values())
              .collect(Collectors.toMap(Function.identity(), kind -> List.of(ANY))));

  public Ownership {
    patterns = Map.copyOf(patterns);
  }

  /**
   * Checks a pattern that a user has written.
   *
   * @throws IllegalArgumentException if no name of this kind can match it
   */
  public static String pattern(Kind kind, String text) {
    if (text.equals(ANY)) {
      return text;
    }
    String start = text.endsWith(ANY) ? text.substring(0, text.length() - 1) : text;
    if (start.isEmpty() || start.contains(ANY)) {
      throw new IllegalArgumentException(
          "'" + text + "' is neither a name nor a prefix with * at its end");
    }
    if (kind == Kind.TOPICS) {
      TopicNames.check(start);
    }
    if (kind == Kind.QUOTAS
        && Quota.TYPES.stream()
            .noneMatch(
                type -> text.startsWith(type + "=") || text.startsWith(Quota.DEFAULT + type))) {
      throw new IllegalArgumentException(
          "'" + text + "' names no quota; write it as in user=shop*, ip=10.* or default-user");
    }
    if (kind == Kind.USER_GROUPS) {
      return UserGroupNames.group(text);
    }
    return kind == Kind.ACLS ? AclWords.principal(text) : text;
  }

  public Ownership without(Kind kind) {
    Map<Kind, List<String>> rest = new HashMap<>(patterns);
    rest.remove(kind);
    return new Ownership(rest);
  }

  public List<String> of(Kind kind) {
    return patterns.getOrDefault(kind, List.of());
  }

  /** The patterns that are whole names. */
  public List<String> names(Kind kind) {
    return of(kind).stream().filter(pattern -> !pattern.endsWith(ANY)).toList();
  }

  /** The other patterns, without their {@code *}. */
  public List<String> prefixes(Kind kind) {
    return of(kind).stream()
        .filter(pattern -> pattern.endsWith(ANY))
        .map(pattern -> pattern.substring(0, pattern.length() - 1))
        .toList();
  }

  public boolean covers(Kind kind, String name) {
    return names(kind).contains(name) || prefixes(kind).stream().anyMatch(name::startsWith);
  }
}
