package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.tools.inspect.DataFormat;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * A JSON value as it was written, but for the space between its tokens. A parser's tree would
 * change numbers, drop repeated fields, and replace bytes that are no UTF-8.
 *
 * @param written one char for each byte
 */
record JsonSource(String written) {
  static final JsonSource NULL = new JsonSource("null");

  static JsonSource of(byte[] json) throws BadLineException {
    String text = new String(json, UTF_8);
    if (text.indexOf('\0') >= 0) {
      throw new BadLineException(LineWarnings.ZERO_BYTES);
    }
    LineFormat.read(DataFormat.JSON, text.getBytes(UTF_8)); // From here on, the syntax is right.
    ByteArrayOutputStream compact = new ByteArrayOutputStream(json.length);
    JsonNesting nesting = new JsonNesting();
    int from = 0;
    for (int i = 0; i < json.length; i++) {
      nesting.pass(json[i]);
      if (!nesting.isInString() && JsonNesting.isSpace(json[i])) {
        compact.write(json, from, i - from);
        from = i + 1;
      }
    }
    compact.write(json, from, json.length - from);
    return new JsonSource(compact.toString(ISO_8859_1));
  }

  boolean isObject() {
    return written.charAt(0) == '{';
  }

  boolean isArray() {
    return written.charAt(0) == '[';
  }

  boolean isString() {
    return written.charAt(0) == '"';
  }

  boolean isNull() {
    return equals(NULL);
  }

  /** The elements of an array, or names and values of an object in turn. */
  List<JsonSource> parts() {
    List<JsonSource> parts = new ArrayList<>();
    JsonNesting nesting = new JsonNesting();
    int last = written.length() - 1;
    int from = 1;
    for (int i = 1; i <= last; i++) {
      char next = written.charAt(i);
      if (i > from && nesting.isOutside() && (next == ',' || next == ':' || i == last)) {
        parts.add(new JsonSource(written.substring(from, i)));
        from = i + 1;
      }
      nesting.pass(next);
    }
    return parts;
  }

  byte[] json() {
    return written.getBytes(ISO_8859_1);
  }

  /** The text of {@link #content}, which must be UTF-8. */
  String text() throws BadLineException {
    return LineFormat.text(content());
  }

  /** What a string stands for; of anything else, its JSON. */
  byte[] content() throws BadLineException {
    byte[] json = json();
    if (!isString()) {
      return json;
    }
    ByteArrayOutputStream content = new ByteArrayOutputStream(json.length);
    int from = 1;
    for (int at = written.indexOf('\\'); at >= 0; at = written.indexOf('\\', from)) {
      content.write(json, from, at - from);
      from = unescape(at, content);
    }
    content.write(json, from, json.length - 1 - from);
    return content.toByteArray();
  }

  /** Returns where the escape sequence ends. */
  private int unescape(int at, ByteArrayOutputStream content) throws BadLineException {
    char kind = written.charAt(at + 1);
    if (kind != 'u') {
      content.write("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(kind)));
      return at + 2;
    }
    StringBuilder chars = new StringBuilder();
    int end = at;
    for (; written.startsWith("\\u", end); end += 6) {
      chars.append((char) Integer.parseInt(written, end + 2, end + 6, 16));
    }
    if (chars.codePoints().anyMatch(each -> Character.getType(each) == Character.SURROGATE)) {
      throw new BadLineException(
          "a string with half of a surrogate pair, which UTF-8 can't store; write bytes as base64");
    }
    content.writeBytes(chars.toString().getBytes(UTF_8));
    return end;
  }

  @Override
  public String toString() {
    return new String(json(), UTF_8);
  }
}
