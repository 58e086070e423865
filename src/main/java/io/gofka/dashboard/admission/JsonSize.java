package io.gofka.dashboard.admission;

import java.nio.ByteBuffer;

/** Counts the objects, lists and entries of JSON that arrives in parts, without parsing it. */
final class JsonSize {
  private long values;
  private long valuesInTexts;
  private boolean inText;
  private boolean escaped;

  JsonSize add(ByteBuffer part) {
    while (part.hasRemaining()) {
      byte next = part.get();
      if (escaped) {
        escaped = false;
      } else if (next == '\\') {
        escaped = inText;
      } else if (next == '"') {
        inText = !inText;
      } else if (next == '{' || next == '[' || next == ',' || next == ':') {
        values += inText ? 0 : 1;
        valuesInTexts += inText ? 1 : 0;
      }
    }
    return this;
  }

  long values() {
    return values;
  }

  /** A schema or the row of a file is a text that is parsed in turn. */
  long valuesInTexts() {
    return valuesInTexts;
  }
}
