package io.gofka.tools.input;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Text of another charset as UTF-8. Bytes that are no text there become a byte that is none here,
 * so that their line is refused.
 */
public final class ToUtf8 extends InputStream {
  private static final int BUFFER_CHARS = 8_192;

  /** Half of a surrogate pair, which no decoded text has alone. */
  private static final String NO_TEXT = "\uDFFF";

  private static final Pattern LONE_NO_TEXT =
      Pattern.compile("(?<![\\x{D800}-\\x{DBFF}])\\x{DFFF}");
  private static final int NO_UTF_8 = 0xFF;

  private final Reader reader;
  private final char[] chars = new char[BUFFER_CHARS];
  private int kept;
  private byte[] bytes = {};
  private int position;

  private ToUtf8(InputStream in, Charset charset) {
    this.reader = reader(in, charset);
  }

  /** Marks the bytes that are no text, so that {@link #isText} finds them. */
  static Reader reader(InputStream in, Charset charset) {
    CharsetDecoder decoder =
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith(NO_TEXT);
    return new InputStreamReader(in, decoder);
  }

  static boolean isText(String decoded) {
    return !decoded.contains(NO_TEXT) || !LONE_NO_TEXT.matcher(decoded).find();
  }

  /**
   * A byte order mark is removed, and says what the input is.
   *
   * @param charset of an input without such a mark; empty for UTF-8
   */
  public static InputStream of(InputStream in, Optional<Charset> charset) throws IOException {
    ByteOrderMark mark = ByteOrderMark.read(in);
    Charset found = mark.charset().or(() -> charset).orElse(StandardCharsets.UTF_8);
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(mark.rest()), in);
    return found.equals(StandardCharsets.UTF_8) ? whole : new ToUtf8(whole, found);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (position == bytes.length && !fill()) {
      return -1;
    }
    int copied = Math.min(length, bytes.length - position);
    System.arraycopy(bytes, position, target, offset, copied);
    position += copied;
    return copied;
  }

  /** The first half of a character that takes two chars waits for its second half. */
  private boolean fill() throws IOException {
    position = 0;
    bytes = new byte[0];
    while (bytes.length == 0) {
      int read = reader.read(chars, kept, chars.length - kept);
      if (read < 0 && kept == 0) {
        return false;
      }
      int length = kept + Math.max(0, read);
      kept = read > 0 && Character.isHighSurrogate(chars[length - 1]) ? 1 : 0;
      bytes = utf8(new String(chars, 0, length - kept));
      chars[0] = chars[length - 1];
    }
    return true;
  }

  private static byte[] utf8(String text) {
    ByteArrayOutputStream utf8 = new ByteArrayOutputStream();
    String[] parts = LONE_NO_TEXT.split(text, -1);
    for (int i = 0; i < parts.length; i++) {
      if (i > 0) {
        utf8.write(NO_UTF_8);
      }
      utf8.writeBytes(parts[i].getBytes(StandardCharsets.UTF_8));
    }
    return utf8.toByteArray();
  }

  @Override
  public void close() throws IOException {
    reader.close();
  }
}
