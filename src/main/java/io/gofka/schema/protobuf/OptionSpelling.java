package io.gofka.schema.protobuf;

/**
 * Follows the tokens of a .proto text, and respells the text format inside an option's braces for
 * Wire's parser: angle brackets, a list without a colon, and the type URL of an Any.
 */
final class OptionSpelling {
  /** Stands for the slash in a type URL. Wire takes it as part of a name. */
  static final String SLASH = ".-.";

  private static final char NAME = 'n';
  private static final char VALUE = 'v';

  /** A character for each open bracket: '{' for a message, '[' for a list, or NAME. */
  private final StringBuilder open = new StringBuilder();

  /** The last token: a punctuation mark, NAME or VALUE. */
  private char previous;

  void onWord() {
    previous = previous == ':' || previous == '-' ? VALUE : NAME;
  }

  void onString() {
    previous = VALUE;
  }

  /** Takes each character that is not in a word, a string or a comment. */
  String respell(char c) {
    String same = String.valueOf(c);
    if (c <= ' ') {
      return same;
    }
    char before = previous;
    previous = c;
    if (open.isEmpty() && (c != '{' || before != '=')) {
      return same;
    }
    return switch (c) {
      case '{', '<' -> {
        open.append('{');
        yield "{";
      }
      case '[' -> {
        open.append(before == NAME || before == ':' ? '[' : NAME);
        yield before == NAME ? ":[" : same;
      }
      case '}', '>', ']' -> {
        previous = isInName() ? NAME : VALUE;
        open.setLength(open.length() - 1);
        yield c == '>' ? "}" : same;
      }
      case '/' -> isInName() ? SLASH : same;
      default -> same;
    };
  }

  private boolean isInName() {
    return open.charAt(open.length() - 1) == NAME;
  }
}
