package io.gofka.dashboard.area.message;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/** Shows the bytes of keys, values and headers as text, or as hex when they are no text. */
final class RecordText {
  private static final HexFormat HEX = HexFormat.of();
  private static final int LONGEST_CHARACTER = 4;

  private RecordText() {}

  /** UTF-8 without control characters other than tabs and line ends; empty when it isn't that. */
  static Optional<String> text(byte[] bytes) {
    return text(bytes, 0, bytes.length);
  }

  private static Optional<String> text(byte[] bytes, int from, int to) {
    try {
      CharBuffer decoded =
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, to - from));
      boolean readable =
          decoded
              .chars()
              .noneMatch(
                  one -> (one < ' ' && one != '\n' && one != '\r' && one != '\t') || one == 0x7f);
      return readable ? Optional.of(decoded.toString()) : Optional.empty();
    } catch (CharacterCodingException other) {
      return Optional.empty();
    }
  }

  /**
   * A piece of at most {@code length} bytes for a table, with "…" where something is left out. It
   * begins a little before {@code at}, so that what was searched for is seen.
   */
  static Optional<String> excerpt(byte[] bytes, int at, int length) {
    int before = 12;
    int from = at > 3 * before ? characterStart(bytes, at - before) : 0;
    int to = from + length >= bytes.length ? bytes.length : characterStart(bytes, from + length);
    return text(bytes, from, to)
        .map(text -> (from > 0 ? "…" : "") + text + (to < bytes.length ? "…" : ""));
  }

  /** The begin of the character that this byte belongs to. */
  private static int characterStart(byte[] bytes, int index) {
    int start = index;
    while (start > 0 && index - start < LONGEST_CHARACTER && (bytes[start] & 0xc0) == 0x80) {
      start--;
    }
    return start;
  }

  /** The first bytes as hex. */
  static String hex(byte[] bytes, int length) {
    return HEX.formatHex(bytes, 0, Math.min(length, bytes.length))
        + (bytes.length > length ? "…" : "");
  }

  /** JSON may have the control character DEL as it is, which would make all of it hex. */
  static byte[] ofJson(String json) {
    return json.replace("\177", "\\u007f").getBytes(StandardCharsets.UTF_8);
  }
}
