package io.gofka.tools.input;

import io.gofka.client.NewRecord;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.DataFormat;
import java.nio.charset.StandardCharsets;

/** Makes a record of each piece of the input. */
public interface LineFormat {
  NewRecord read(byte[] line) throws BadLineException;

  /** The data that these bytes stand for; in a format for text, they themselves. */
  static byte[] read(DataFormat format, byte[] written) throws BadLineException {
    boolean asItIs = format == DataFormat.AUTO || format == DataFormat.TEXT;
    try {
      return asItIs ? written : format.read(text(written));
    } catch (BadDataException malformed) {
      throw new BadLineException(malformed.getMessage());
    }
  }

  static String text(byte[] utf8) throws BadLineException {
    if (!DataFormat.isUtf8(utf8)) {
      throw new BadLineException(
          "not UTF-8: say its --charset, for instance windows-1252, or send a binary file with"
              + " --whole");
    }
    return new String(utf8, StandardCharsets.UTF_8);
  }
}
