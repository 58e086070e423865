package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.streams.Origin;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Several fields in one value. Numbers are big-endian; bytes have their length in front. */
public final class Fields {
  private static final int MAX_LENGTH_BYTES = 5;

  private Fields() {}

  public static final class Writer {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream(64);

    public Writer number(long number) {
      return rest(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    /** An unsigned varint of the length plus one; 0 for {@code null}. */
    public Writer bytes(byte[] bytes) {
      int length = bytes == null ? 0 : bytes.length + 1;
      for (; length >= 0x80; length >>>= 7) {
        out.write(length | 0x80);
      }
      out.write(length);
      return bytes == null ? this : rest(bytes);
    }

    /** Without a length, as the last field. */
    public Writer rest(byte[] bytes) {
      out.writeBytes(bytes);
      return this;
    }

    /** As the last field: topic, partition (4 bytes) and offset (8). Nothing for {@code null}. */
    public Writer origin(Origin origin) {
      return origin == null
          ? this
          : bytes(origin.topic().getBytes(StandardCharsets.UTF_8))
              .rest(Codec.int32().encode(origin.partition()))
              .number(origin.offset());
    }

    /** As the last field. */
    public Writer headers(List<Header> headers) {
      headers.forEach(
          header -> bytes(header.name().getBytes(StandardCharsets.UTF_8)).bytes(header.value()));
      return this;
    }

    public byte[] done() {
      return out.toByteArray();
    }
  }

  public static byte[] bytes(ByteBuffer in) {
    int length = length(in);
    return length < 0 ? null : take(in, length);
  }

  static void skip(ByteBuffer in) {
    int length = Math.max(0, length(in));
    in.position(in.position() + length);
  }

  /** Negative for {@code null}. */
  private static int length(ByteBuffer in) {
    int length = 0;
    byte each;
    int shift = 0;
    do {
      each = in.get();
      length |= (each & 0x7f) << shift;
      shift += 7;
    } while (each < 0);
    if (length < 0 || length - 1 > in.remaining()) {
      throw new BufferUnderflowException();
    }
    return length - 1;
  }

  public static byte[] rest(ByteBuffer in) {
    return take(in, in.remaining());
  }

  public static Origin origin(ByteBuffer in) {
    byte[] topic = in.hasRemaining() ? bytes(in) : null;
    return topic == null
        ? null
        : new Origin(new String(topic, StandardCharsets.UTF_8), in.getInt(), in.getLong());
  }

  public static List<Header> headers(ByteBuffer in) {
    List<Header> headers = new ArrayList<>();
    while (in.hasRemaining()) {
      headers.add(new Header(new String(bytes(in), StandardCharsets.UTF_8), bytes(in)));
    }
    return List.copyOf(headers);
  }

  /** An upper bound for the bytes of headers and fields, with their lengths. */
  static int sizeOf(List<Header> headers, byte[]... fields) {
    int size =
        new Writer().headers(headers).done().length
            + (2 * headers.size() + fields.length) * MAX_LENGTH_BYTES;
    for (byte[] field : fields) {
      size += field == null ? 0 : field.length;
    }
    return size;
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
