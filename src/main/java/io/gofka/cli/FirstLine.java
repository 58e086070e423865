package io.gofka.cli;

import io.gofka.tools.input.BadLineException;
import io.gofka.tools.input.LineReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads an answer or a password from the standard input, which may be endless. */
public final class FirstLine {
  private static final int MAX_BYTES = 64 << 10;

  private FirstLine() {}

  /**
   * Empty at the end of the input.
   *
   * @throws IllegalArgumentException if the line is too long for an answer or a password
   */
  public static Optional<String> read() throws IOException {
    try {
      return new LineReader(System.in, MAX_BYTES)
          .next()
          .map(line -> new String(line, StandardCharsets.UTF_8));
    } catch (BadLineException tooLong) {
      throw new IllegalArgumentException(
          "The first line of the standard input is longer than 64 KiB; check what is piped into the command",
          tooLong);
    }
  }
}
