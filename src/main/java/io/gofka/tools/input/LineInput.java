package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.NewRecord;
import java.io.IOException;
import java.util.Optional;

/**
 * A record for each line or JSON object.
 *
 * @param skipsBlankLines whether a blank line that the format refuses is skipped
 */
public record LineInput(InputReader reader, LineFormat format, boolean skipsBlankLines)
    implements RecordInput {
  @Override
  public Optional<NewRecord> next() throws IOException, BadLineException {
    for (Optional<byte[]> line = reader.next(); line.isPresent(); line = reader.next()) {
      try {
        return Optional.of(format.read(line.get()));
      } catch (BadLineException bad) {
        if (!skipsBlankLines || !new String(line.get(), UTF_8).isBlank()) {
          throw bad;
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public String place() {
    return reader.place();
  }
}
