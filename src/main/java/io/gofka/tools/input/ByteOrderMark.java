package io.gofka.tools.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * What the first bytes of a file say of its charset. Editors on Windows write such a mark.
 *
 * @param charset empty without a mark
 * @param rest the bytes that were read and belong to the text
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record ByteOrderMark(Optional<Charset> charset, byte[] rest) {
  private static final byte[] UTF_8 = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
  private static final byte[] UTF_16LE = {(byte) 0xFF, (byte) 0xFE};
  private static final byte[] UTF_16BE = {(byte) 0xFE, (byte) 0xFF};

  /** The charset that the mark of a file names; empty without a mark. */
  public static Optional<Charset> charsetOf(byte[] content) {
    try {
      return read(new ByteArrayInputStream(content)).charset();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Reads no byte more than is needed to decide: somebody who types must not have to type three
   * bytes before the first line is sent.
   */
  static ByteOrderMark read(InputStream in) throws IOException {
    byte[] start = {};
    while (begins(UTF_8, start) || begins(UTF_16LE, start) || begins(UTF_16BE, start)) {
      int next = in.read();
      if (next < 0) {
        break;
      }
      start = Arrays.copyOf(start, start.length + 1);
      start[start.length - 1] = (byte) next;
      if (Arrays.equals(start, UTF_8)) {
        return new ByteOrderMark(Optional.of(StandardCharsets.UTF_8), new byte[0]);
      }
      if (Arrays.equals(start, UTF_16LE)) {
        return new ByteOrderMark(Optional.of(StandardCharsets.UTF_16LE), new byte[0]);
      }
      if (Arrays.equals(start, UTF_16BE)) {
        return new ByteOrderMark(Optional.of(StandardCharsets.UTF_16BE), new byte[0]);
      }
    }
    return new ByteOrderMark(Optional.empty(), start);
  }

  private static boolean begins(byte[] mark, byte[] start) {
    return start.length < mark.length
        && Arrays.equals(mark, 0, start.length, start, 0, start.length);
  }
}
