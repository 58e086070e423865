package io.gofka.tools.input;

/** Follows JSON byte by byte, and knows how deep it is nested. It checks nothing. */
final class JsonNesting {
  private int depth;
  private boolean inString;
  private boolean escaped;

  void pass(int next) {
    if (inString) {
      inString = escaped || next != '"';
      escaped = !escaped && next == '\\';
    } else if (next == '"') {
      inString = true;
    } else if (next == '{' || next == '[') {
      depth++;
    } else if (next == '}' || next == ']') {
      depth--;
    }
  }

  boolean isInString() {
    return inString;
  }

  /** Whether all brackets and strings are closed. */
  boolean isOutside() {
    return depth <= 0 && !inString;
  }

  static boolean isSpace(int next) {
    return next == ' ' || next == '\n' || next == '\r' || next == '\t';
  }
}
