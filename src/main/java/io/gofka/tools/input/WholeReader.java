package io.gofka.tools.input;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** The whole input as one piece, with its line ends. */
public final class WholeReader implements InputReader {
  private final InputStream in;
  private boolean done;

  public WholeReader(InputStream in) {
    this.in = in;
  }

  @Override
  public Optional<byte[]> next() throws IOException, BadLineException {
    if (done) {
      return Optional.empty();
    }
    done = true;
    byte[] all = in.readNBytes(MAX_BYTES + 1);
    if (all.length > MAX_BYTES) {
      throw InputReader.tooLong(MAX_BYTES);
    }
    return Optional.of(all);
  }

  @Override
  public String place() {
    return "the input";
  }
}
