package io.gofka.log.shard.append;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The key of a record for people: as text if it is one, or else as hexadecimal digits. */
final class KeyText {
  private static final int MAX_CHARACTERS = 64;

  /** Enough for one character more than are shown, whatever they are. */
  static final int MAX_BYTES = 4 * (MAX_CHARACTERS + 1);

  private static final int MAX_HEX_BYTES = MAX_CHARACTERS / 2;

  private KeyText() {}

  /**
   * @param start of the key, up to {@link #MAX_BYTES}
   */
  static String of(byte[] start) {
    CharBuffer text = CharBuffer.allocate(start.length);
    // A longer key may be cut within a character.
    CoderResult result =
        StandardCharsets.UTF_8
            .newDecoder()
            .decode(ByteBuffer.wrap(start), text, start.length < MAX_BYTES);
    text.flip();
    if (result.isError() || text.chars().anyMatch(Character::isISOControl)) {
      int shown = Math.min(start.length, MAX_HEX_BYTES);
      return "0x" + HexFormat.of().formatHex(start, 0, shown) + (shown < start.length ? "…" : "");
    }
    if (text.length() <= MAX_CHARACTERS) {
      return text.toString();
    }
    int end =
        Character.isHighSurrogate(text.charAt(MAX_CHARACTERS - 1))
            ? MAX_CHARACTERS - 1
            : MAX_CHARACTERS;
    return text.subSequence(0, end) + "…";
  }
}
