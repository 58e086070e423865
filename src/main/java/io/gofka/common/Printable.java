package io.gofka.common;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Writes the characters that control a terminal as Unicode escapes. Inside a JSON string, such an
 * escape stands for the same character.
 */
public final class Printable {
  private static final int LINE_SEPARATOR = 0x2028;
  private static final int RIGHT_TO_LEFT_OVERRIDE = 0x202E;
  private static final int LEFT_TO_RIGHT_ISOLATE = 0x2066;
  private static final int POP_DIRECTIONAL_ISOLATE = 0x2069;
  private static final int ARABIC_LETTER_MARK = 0x061C;
  private static final int LEFT_TO_RIGHT_MARK = 0x200E;
  private static final int RIGHT_TO_LEFT_MARK = 0x200F;

  private Printable() {}

  /** C0, DEL, C1, the line and paragraph separators, and what changes the direction of text. */
  static boolean isControl(int character) {
    return Character.isISOControl(character)
        || (character >= LINE_SEPARATOR && character <= RIGHT_TO_LEFT_OVERRIDE)
        || (character >= LEFT_TO_RIGHT_ISOLATE && character <= POP_DIRECTIONAL_ISOLATE)
        || character == ARABIC_LETTER_MARK
        || character == LEFT_TO_RIGHT_MARK
        || character == RIGHT_TO_LEFT_MARK;
  }

  /** The text in one line. */
  public static String of(String text) {
    return escape(text, false);
  }

  /** The text with its line ends and tabs. */
  public static String withLayout(String text) {
    return escape(text, true);
  }

  /** The lines of a format with these values. A value can't begin a new line. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  public static List<String> lines(String format, Object... values) {
    return String.format(Locale.ROOT, format, values(values)).lines().toList();
  }

  /** The values for a format, each in one line. Numbers stay numbers. */
  public static Object[] values(Object... values) {
    return Stream.of(values)
        .map(value -> value instanceof Number ? value : of(String.valueOf(value)))
        .toArray();
  }

  private static String escape(String text, boolean keepsLayout) {
    StringBuilder shown = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (isControl(character) && !(keepsLayout && isLayout(text, i))) {
        shown.append("\\u").append(Integer.toHexString(0x10000 | character), 1, 5);
      } else {
        shown.append(character);
      }
    }
    return shown.toString();
  }

  private static boolean isLayout(String text, int at) {
    return text.charAt(at) == '\n' || text.charAt(at) == '\t' || text.startsWith("\r\n", at);
  }
}
