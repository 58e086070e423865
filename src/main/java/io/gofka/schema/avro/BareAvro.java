package io.gofka.schema.avro;

import io.gofka.schema.language.BareReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.SchemaNormalization;

/** Reads Avro's binary encoding, also behind the header of its single-object encoding. */
final class BareAvro {
  private static final byte[] MARKER = {(byte) 0xc3, 1};

  private final Schema schema;
  private final byte[] header;

  private BareAvro(Schema schema) {
    this.schema = schema;
    this.header =
        ByteBuffer.allocate(MARKER.length + Long.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(MARKER)
            .putLong(SchemaNormalization.parsingFingerprint64(schema))
            .array();
  }

  /**
   * @param type chooses from a schema that is a list of types
   */
  static BareReader reader(Schema schema, Optional<String> type) {
    Optional<Schema> chosen = type.map(name -> choose(schema, name));
    return new BareReader(
        chosen.map(Schema::getFullName), new BareAvro(chosen.orElse(schema))::toJson);
  }

  private static Schema choose(Schema schema, String name) {
    List<Schema> all = schema.isUnion() ? schema.getTypes() : List.of(schema);
    return all.stream()
        .filter(type -> type.getFullName().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "The schema has no type \"%s\" at its top. It has %s."
                        .formatted(
                            name,
                            all.stream()
                                .map(Schema::getFullName)
                                .collect(Collectors.joining(", ")))));
  }

  private byte[] toJson(byte[] data) {
    boolean hasHeader =
        data.length >= header.length
            && Arrays.equals(data, 0, header.length, header, 0, header.length);
    int offset = hasHeader ? header.length : 0;
    try {
      AvroChecker.checkBare(schema, data, offset);
    } catch (IllegalArgumentException misfit) {
      throw schema.isUnion()
          ? new IllegalArgumentException(
              misfit.getMessage()
                  + " The schema is a list, which is read as a union. To read one of its types, name that type as the message.",
              misfit)
          : misfit;
    }
    return AvroToJson.convert(
        schema, data, schema.getType() == Schema.Type.BYTES ? afterLength(data, offset) : offset);
  }

  /**
   * {@link AvroToJson} expects the type bytes as Confluent's serializers write it: without a
   * length.
   */
  private static int afterLength(byte[] data, int offset) {
    int last = offset;
    while (data[last] < 0) {
      last++;
    }
    return last + 1;
  }
}
