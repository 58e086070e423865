package io.gofka.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.StandardStreams;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.tools.input.ToUtf8;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;

/** Reads the text of a schema that a command names. */
public final class SchemaInput {
  private SchemaInput() {}

  /**
   * @param file - for the standard input
   */
  public static String read(ClientConnection connection, String file) {
    try (InputStream in = file.equals("-") ? StandardStreams.in() : new FileInputStream(file)) {
      byte[] bytes = ToUtf8.of(in, Optional.empty()).readNBytes(SchemaLimits.MAX_BYTES + 1);
      if (bytes.length > SchemaLimits.MAX_BYTES) {
        throw connection.mistake(
            "A schema may have " + SchemaLimits.MAX_BYTES + " bytes, and " + file + " has more");
      }
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException noText) {
      throw connection.mistake("The file " + file + " is not in UTF-8. Save it as that");
    } catch (IOException unreadable) {
      throw connection.mistake("The file can't be read: " + unreadable.getMessage());
    }
  }
}
