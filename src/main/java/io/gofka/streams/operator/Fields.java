package io.gofka.streams.operator;

import io.gofka.client.Header;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Several fields in one value. Numbers are big-endian; bytes have their length in front. */
public final class Fields {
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
    return length == 0 ? null : take(in, length - 1);
  }

  public static byte[] rest(ByteBuffer in) {
    return take(in, in.remaining());
  }

  public static List<Header> headers(ByteBuffer in) {
    List<Header> headers = new ArrayList<>();
    while (in.hasRemaining()) {
      headers.add(new Header(new String(bytes(in), StandardCharsets.UTF_8), bytes(in)));
    }
    return List.copyOf(headers);
  }

  private static byte[] take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
