package io.gofka.schema.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import java.util.Optional;

/**
 * Marks a descriptor in Base64 as sent by Confluent's client for Node.js. That client doesn't count
 * the entries of maps, and other clients send the same bytes and do. The mark is the file's name:
 * it passes from node to node inside the schema, and is not stored.
 */
public final class NodeJsDescriptor {
  /** Field 1 with 7 bytes. The last value of a field counts. */
  private static final String NAME_FIELD = "\n\7Node.js";

  private NodeJsDescriptor() {}

  /** A schema that is not in Base64 stays as it is. */
  public static String marked(String schema) {
    return decoded(schema)
        .map(bytes -> Base64.getEncoder().encodeToString((bytes + NAME_FIELD).getBytes(ISO_8859_1)))
        .orElse(schema);
  }

  static boolean isMarked(String schema) {
    return decoded(schema).filter(bytes -> bytes.endsWith(NAME_FIELD)).isPresent();
  }

  private static Optional<String> decoded(String schema) {
    try {
      return Optional.of(new String(Base64.getDecoder().decode(schema), ISO_8859_1))
          .filter(bytes -> !bytes.isEmpty());
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }
}
