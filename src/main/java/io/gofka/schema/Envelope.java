package io.gofka.schema;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A key or value, split into the id of its schema and its payload. The id is in a header of the
 * record, or else in a prefix of the data.
 *
 * @param bytes the payload from {@code payloadOffset} on. For Protobuf it begins with the message
 *     indexes, even if they are in the header.
 */
@SuppressWarnings("ArrayRecordComponent") // Shared to avoid a copy, and never compared.
public record Envelope(SchemaId id, boolean inHeader, byte[] bytes, int payloadOffset) {
  public static final String KEY_HEADER = "__key_schema_id";
  public static final String VALUE_HEADER = "__value_schema_id";

  /**
   * Empty for a tombstone, for data without an id, and for a malformed header.
   *
   * @param data may be null
   * @param header the value of the last {@link #KEY_HEADER} or {@link #VALUE_HEADER}, or null
   */
  public static Optional<Envelope> of(byte[] data, byte[] header) {
    if (data == null) {
      return Optional.empty();
    }
    ByteBuffer rest = ByteBuffer.wrap(header == null ? data : header);
    return SchemaId.read(rest)
        .map(
            id ->
                header == null
                    ? new Envelope(id, false, data, rest.position())
                    : new Envelope(id, true, joined(rest, data), 0));
  }

  public byte[] payload() {
    return Arrays.copyOfRange(bytes, payloadOffset, bytes.length);
  }

  private static byte[] joined(ByteBuffer indexes, byte[] data) {
    return indexes.hasRemaining()
        ? ByteBuffer.allocate(indexes.remaining() + data.length).put(indexes).put(data).array()
        : data;
  }
}
