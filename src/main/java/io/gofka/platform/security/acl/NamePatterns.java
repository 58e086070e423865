package io.gofka.platform.security.acl;

import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Values by literal name and by prefix. Immutable; a changed instance shares most of its memory
 * with the previous one.
 */
record NamePatterns<V>(PMap<String, V> literals, PSortedMap<String, V> prefixes) {
  static <V> NamePatterns<V> empty() {
    return new NamePatterns<>(HashTreePMap.empty(), TreePMap.empty());
  }

  boolean isEmpty() {
    return literals.isEmpty() && prefixes.isEmpty();
  }

  /**
   * Changes the value for the pattern of an ACL.
   *
   * @param none the value of a pattern without an entry
   */
  NamePatterns<V> with(Acl acl, V none, UnaryOperator<V> change) {
    String name = acl.name();
    if (acl.pattern() == PatternType.LITERAL) {
      V next = change.apply(literals.getOrDefault(name, none));
      return new NamePatterns<>(
          next.equals(none) ? literals.minus(name) : literals.plus(name, next), prefixes);
    }
    V next = change.apply(prefixes.getOrDefault(name, none));
    return new NamePatterns<>(
        literals, next.equals(none) ? prefixes.minus(name) : prefixes.plus(name, next));
  }

  /** Tests the values of the patterns that apply to a resource. */
  boolean anyFor(String resource, Predicate<V> test) {
    V exact = literals.get(resource);
    return (exact != null && test.test(exact)) || anyForAllWith(resource, test);
  }

  /** Tests the values of the patterns that apply to all resources with this prefix. */
  boolean anyForAllWith(String prefix, Predicate<V> test) {
    V wildcard = literals.get(Acl.WILDCARD);
    if (wildcard != null && test.test(wildcard)) {
      return true;
    }
    Map.Entry<String, V> entry = prefixes.floorEntry(prefix);
    while (entry != null) {
      String key = entry.getKey();
      int common = commonLength(key, prefix);
      if (common < key.length()) { // No key between the common part and this one is a prefix.
        entry = prefixes.floorEntry(prefix.substring(0, common));
      } else if (test.test(entry.getValue())) {
        return true;
      } else {
        entry = prefixes.lowerEntry(key);
      }
    }
    return false;
  }

  /** Tests the values of all patterns. */
  boolean any(Predicate<V> test) {
    return literals.values().stream().anyMatch(test) || prefixes.values().stream().anyMatch(test);
  }

  private static int commonLength(String one, String other) {
    int end = Math.min(one.length(), other.length());
    int length = 0;
    while (length < end && one.charAt(length) == other.charAt(length)) {
      length++;
    }
    return length;
  }
}
