package io.gofka.common;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds the name of a topic to a regular expression for whole names, or removes it. Neither changes
 * whether another name matches. The empty text stands for no expression.
 */
public final class PatternNames {
  /**
   * A part that doesn't change the meaning of what follows it. Flags, quotations and unusual
   * classes are not among them.
   */
  private static final Pattern TOKEN =
      Pattern.compile("\\\\[^Q]|\\[\\^?[\\w.-]+]|\\(\\?:|\\((?!\\?)|[^\\\\\\[(]");

  private PatternNames() {}

  /** The expression that matches only this name of a topic. */
  public static String exact(String topic) {
    return topic.replace(".", "[.]");
  }

  /** The name comes first, because a flag or an open quotation would apply to a later name. */
  public static String with(String pattern, String topic) {
    return pattern.isEmpty() ? exact(topic) : exact(topic) + "|" + pattern;
  }

  /** Removes the alternatives that match only this name. A wider alternative stays. */
  public static String without(String pattern, String topic) {
    List<String> kept = alternatives(pattern);
    kept.removeIf(it -> it.replace("\\.", "[.]").equals(exact(topic)));
    return String.join("|", kept);
  }

  /** The last alternative has all that follows a part which isn't understood. */
  private static List<String> alternatives(String pattern) {
    List<String> all = new ArrayList<>();
    Matcher token = TOKEN.matcher(pattern);
    int start = 0;
    int depth = 0;
    for (int at = 0; token.region(at, pattern.length()).lookingAt(); at = token.end()) {
      char first = pattern.charAt(at);
      depth += first == '(' ? 1 : first == ')' ? -1 : 0;
      if (first == '|' && depth == 0) {
        all.add(pattern.substring(start, at));
        start = at + 1;
      }
    }
    all.add(pattern.substring(start));
    return all;
  }
}
