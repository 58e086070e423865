package io.gofka.tools.input;

import java.io.IOException;
import java.util.Optional;

/** Cuts the input into the pieces that become records. No more than one piece is in memory. */
public interface InputReader {
  /** More can't be sent: it doesn't fit into the client's buffer. */
  int MAX_BYTES = 32 << 20;

  /**
   * The next piece; empty at the end of the input.
   *
   * @throws BadLineException when it can't become a record; the next call reads what follows it
   */
  Optional<byte[]> next() throws IOException, BadLineException;

  /** Where the piece that was read last is, such as {@code line 7}. */
  String place();

  static BadLineException tooLong(int maxBytes) {
    return new BadLineException(
        "longer than " + maxBytes + " bytes, which is more than can be sent");
  }
}
