package io.gofka.node.config;

import io.gofka.common.Units;
import java.util.regex.Pattern;

/** The durations in a node's configuration: the forms of {@link Units}, or a number of ms. */
final class Durations {
  static final String TEXT = "a duration such as 250ms, 5s, 10m, 2h or 7d, or a number of ms";

  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

  private Durations() {}

  /**
   * The duration in ms.
   *
   * @throws IllegalArgumentException when the text is no duration
   */
  static long parseMs(String text) {
    return hasNoUnit(text)
        ? Long.parseLong(text.strip())
        : Units.durationMs(text)
            .orElseThrow(() -> new IllegalArgumentException("not a duration: " + text));
  }

  /** Whether the text is a bare number, which means ms. */
  static boolean hasNoUnit(String text) {
    return NUMBER.matcher(text.strip()).matches();
  }

  /** The shortest text that {@link #parseMs} reads as this duration. */
  static String format(long ms) {
    for (String unit : new String[] {"d", "h", "m", "s"}) {
      long unitMs = parseMs("1" + unit);
      if (ms > 0 && ms % unitMs == 0) {
        return ms / unitMs + unit;
      }
    }
    return ms + "ms";
  }
}
