package io.gofka.tools.input;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;

/** Cuts an input into lines of UTF-8. Windows line ends are ends, too. */
public final class LineReader implements InputReader {
  private static final int BUFFER_BYTES = 64 << 10;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final int maxLineBytes;
  private int position;
  private int end;
  private long number;

  private LineReader(InputStream in, int maxLineBytes) {
    this.in = in;
    this.maxLineBytes = maxLineBytes;
  }

  /**
   * @param charset of a file without a byte order mark; empty for UTF-8
   */
  public static LineReader of(InputStream in, Optional<Charset> charset) throws IOException {
    return of(in, charset, MAX_BYTES);
  }

  static LineReader of(InputStream in, Optional<Charset> charset, int maxLineBytes)
      throws IOException {
    return new LineReader(ToUtf8.of(in, charset), maxLineBytes);
  }

  public long line() {
    return number;
  }

  @Override
  public String place() {
    return "line " + number;
  }

  @Override
  public Optional<byte[]> next() throws IOException, BadLineException {
    if (!fill()) {
      return Optional.empty();
    }
    number++;
    ByteArrayOutputStream line = new ByteArrayOutputStream(0);
    boolean tooLong = false;
    boolean complete = false;
    while (!complete && fill()) {
      int from = position;
      while (position < end && buffer[position] != '\n') {
        position++;
      }
      complete = position < end;
      tooLong |= line.size() + (position - from) > maxLineBytes;
      if (tooLong) {
        line.reset();
      } else {
        line.write(buffer, from, position - from);
      }
      position += complete ? 1 : 0;
    }
    if (tooLong) {
      throw InputReader.tooLong(maxLineBytes);
    }
    return Optional.of(withoutReturn(line.toByteArray()));
  }

  private static byte[] withoutReturn(byte[] line) {
    return line.length > 0 && line[line.length - 1] == '\r'
        ? Arrays.copyOf(line, line.length - 1)
        : line;
  }

  /** Whether there is something in the buffer, now or after reading. */
  private boolean fill() throws IOException {
    if (position == end) {
      position = 0;
      end = Math.max(0, in.read(buffer, 0, buffer.length));
    }
    return end > 0;
  }
}
