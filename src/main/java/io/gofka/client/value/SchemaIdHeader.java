package io.gofka.client.value;

import io.gofka.client.CodecContext;
import io.gofka.client.Header;
import io.gofka.schema.Envelope;
import java.nio.ByteBuffer;
import java.util.List;

/** The header that has the id of a schema, in place of a prefix of the key or value. */
public enum SchemaIdHeader {
  KEY(Envelope.KEY_HEADER),
  VALUE(Envelope.VALUE_HEADER);

  private final String headerName;

  SchemaIdHeader(String headerName) {
    this.headerName = headerName;
  }

  /**
   * @param part key or value
   */
  public static SchemaIdHeader of(String part) {
    return part.equals("key") ? KEY : VALUE;
  }

  public static SchemaIdHeader of(CodecContext context) {
    return context.isKey() ? KEY : VALUE;
  }

  /** The value of the last such header, or null. */
  public byte[] valueIn(List<Header> headers) {
    for (int i = headers.size() - 1; i >= 0; i--) {
      if (matches(headers.get(i))) {
        return headers.get(i).value();
      }
    }
    return null;
  }

  public Header with(byte[] id) {
    return new Header(headerName, id);
  }

  public boolean matches(Header header) {
    return header.name().equals(headerName);
  }

  /**
   * The record with this header as a prefix of its key or value, for a place that keeps no headers.
   */
  public StoredRecord movedIntoData(StoredRecord record) {
    byte[] id = valueIn(record.headers());
    if (id == null) {
      return record;
    }
    return new StoredRecord(
        record.topic(),
        record.partition(),
        record.offset(),
        record.timestampMs(),
        this == KEY ? joined(id, record.key()) : record.key(),
        this == VALUE ? joined(id, record.value()) : record.value(),
        record.headers().stream().filter(header -> !matches(header)).toList());
  }

  /** The data with the id as its prefix; null for null. */
  public static byte[] joined(byte[] id, byte[] data) {
    return data == null
        ? null
        : ByteBuffer.allocate(id.length + data.length).put(id).put(data).array();
  }
}
