package io.gofka.tools.input;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Cuts UTF-8 into JSON objects: in a line each, formatted over several lines, or the elements of
 * arrays. An object is returned as soon as it is closed, so that a pipe that stays open is
 * followed. One that is cut off ends before the next line that begins with a brace.
 */
public final class JsonReader implements InputReader {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int END = -1;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int end;
  private byte[] piece = new byte[BUFFER_BYTES];
  private long line = 1;
  private long firstLine;
  private boolean inArray;
  private long element;

  public JsonReader(InputStream in) {
    this.in = in;
  }

  @Override
  public String place() {
    return "line " + firstLine + (inArray ? ", element " + element : "");
  }

  @Override
  public Optional<byte[]> next() throws IOException, BadLineException {
    skipToValue();
    firstLine = line;
    element++;
    if (peek() != END) {
      return Optional.of(value());
    }
    if (inArray) {
      inArray = false;
      throw new BadLineException("the input ends before its array is closed");
    }
    return Optional.empty();
  }

  private void skipToValue() throws IOException {
    for (int next = peek(); ; next = peek()) {
      if (next == (inArray ? ']' : '[')) {
        inArray = !inArray;
        element = 0;
      } else if (!JsonNesting.isSpace(next) && !(inArray && next == ',')) {
        return;
      }
      take();
    }
  }

  private byte[] value() throws IOException, BadLineException {
    JsonNesting nesting = new JsonNesting();
    boolean object = peek() == '{';
    boolean formatted = false;
    long length = 0;
    int last = END;
    int lastToken = END;
    for (int next = peek(); next != END; next = peek()) {
      // Formatted without indentation, an inner object begins a line, too.
      boolean inner = formatted && "[,:".indexOf(lastToken) >= 0;
      if ((next == '\n' && (nesting.isInString() || (!object && !inArray)))
          || (next == '{' && last == '\n' && !inner)
          || (inArray && nesting.isOutside() && (next == ',' || next == ']'))) {
        break;
      }
      formatted |= length == 1 && (next == '\n' || next == '\r');
      store(length++, take());
      nesting.pass(next);
      if (object && nesting.isOutside()) {
        break;
      }
      last = next;
      lastToken = JsonNesting.isSpace(next) ? lastToken : next;
    }
    if (length > MAX_BYTES) {
      throw InputReader.tooLong(MAX_BYTES);
    }
    return Arrays.copyOf(piece, (int) length);
  }

  private void store(long at, byte next) {
    if (at < MAX_BYTES) {
      piece =
          at < piece.length ? piece : Arrays.copyOf(piece, Math.min(MAX_BYTES, 2 * piece.length));
      piece[(int) at] = next;
    }
  }

  private byte take() {
    line += buffer[position] == '\n' ? 1 : 0;
    return buffer[position++];
  }

  private int peek() throws IOException {
    if (position == end) {
      position = 0;
      end = in.read(buffer, 0, buffer.length);
    }
    return end < 0 ? END : buffer[position] & 0xFF;
  }
}
