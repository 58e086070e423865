package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import java.util.regex.Pattern;

/** Refuses lists and wildcards: as regular expressions they are valid, and match other names. */
public final class PatternOptions {
  /** Quotations, escapes, classes and counts. */
  private static final Pattern ENCLOSED =
      Pattern.compile("\\\\Q.*?\\\\E|\\\\.|\\[[^]]*]|\\{\\d+,\\d*}");

  private static final Pattern WILDCARD = Pattern.compile("(^|[\\w|-])\\*");

  private PatternOptions() {}

  /**
   * @param text null if the option isn't given
   */
  public static void check(ClientConnection connection, String option, String text) {
    String open = text == null ? "" : ENCLOSED.matcher(text).replaceAll(".");
    if (open.contains(",")) {
      throw connection.mistake(
          option + " takes a regular expression: separate names with |, or write [,] for a comma");
    }
    if (WILDCARD.matcher(open).find()) {
      throw connection.mistake(
          option + " takes a regular expression: write .* for any text, or [x]* to repeat an x");
    }
  }
}
