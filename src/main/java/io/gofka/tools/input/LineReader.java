package io.gofka.tools.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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

  /** Whether the rest of a refused line is still unread. */
  private boolean isInRefusedLine;

  /**
   * @param in UTF-8
   */
  public LineReader(InputStream in, int maxLineBytes) {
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
    while (isInRefusedLine && fill()) {
      isInRefusedLine = !passLineEnd();
    }
    if (!fill()) {
      return Optional.empty();
    }
    number++;
    // An array that doubles would need three times the limit before the line is refused.
    List<byte[]> parts = new ArrayList<>();
    int size = 0;
    boolean complete = false;
    while (!complete && fill()) {
      int from = position;
      complete = passLineEnd();
      int length = position - from - (complete ? 1 : 0);
      size += length;
      if (size > maxLineBytes) {
        isInRefusedLine = !complete; // The refusal doesn't wait for an end that may never come.
        throw InputReader.tooLong(maxLineBytes);
      }
      parts.add(Arrays.copyOfRange(buffer, from, from + length));
    }
    return Optional.of(withoutReturn(joined(parts, size)));
  }

  private static byte[] joined(List<byte[]> parts, int size) {
    if (parts.size() == 1) {
      return parts.get(0);
    }
    ByteBuffer line = ByteBuffer.allocate(size);
    parts.forEach(line::put);
    return line.array();
  }

  /** Moves behind the next line end. Returns false if the buffer has no line end. */
  private boolean passLineEnd() {
    while (position < end) {
      if (buffer[position++] == '\n') {
        return true;
      }
    }
    return false;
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
