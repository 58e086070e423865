package io.gofka.common;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Parts of sentences for users. {@link Counts} writes numbers of things. */
public final class Words {
  private static final int MAX_NAMED = 5;

  private Words() {}

  /** The first five names, and the number of the others. */
  public static String list(Collection<?> names) {
    return list(names, MAX_NAMED);
  }

  /** {@code a, b and 1,200 more}. */
  public static String list(Collection<?> names, int maxNamed) {
    int more = names.size() - maxNamed;
    return first(names, maxNamed) + (more > 0 ? " and " + Counts.text(more) + " more" : "");
  }

  /** {@code a, b and 1200 more}: without separators in the number, as in logs. */
  public static String plainList(Collection<?> names, int maxNamed) {
    return first(names, maxNamed) + andMore(names.size() - maxNamed);
  }

  /** The end of a {@link #plainList}. Empty unless the count is positive. */
  public static String andMore(int count) {
    return count > 0 ? " and " + count + " more" : "";
  }

  private static String first(Collection<?> names, int count) {
    return names.stream().limit(count).map(String::valueOf).collect(Collectors.joining(", "));
  }

  /** Such as {@code topic a} or {@code topics a, b}. */
  public static String named(String kind, Collection<?> names) {
    return kind + (names.size() == 1 ? " " : "s ") + list(names);
  }

  /** Such as {@code 2031-05-04 10:30 UTC}. */
  public static String time(Instant time) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT)
        .format(time.atOffset(ZoneOffset.UTC));
  }

  /** The text with a capital first letter. */
  public static String capital(String text) {
    return text.isEmpty()
        ? text
        : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /** The text with a capital first letter and a full stop. An empty text stays empty. */
  public static String sentence(String text) {
    return capital(text) + (text.isEmpty() || text.endsWith(".") ? "" : ".");
  }
}
