package io.gofka.streams.assign;

import io.gofka.protocol.WireException;
import io.gofka.protocol.WireReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The user data of the consumer protocol, in both directions: a format (2 bytes), then fields in
 * the types of Kafka's protocol. A later release adds its fields at the end, where this one doesn't
 * look; the format changes only when this one would misread the rest.
 */
final class UserData {
  private static final short FORMAT = 1;

  /** Any client can join a group. This is enough for copies of 50,000 tasks. */
  static final int MAX_BYTES = 1 << 20;

  private UserData() {}

  static byte[] write(Consumer<ByteBuf> fields) {
    ByteBuf out = Unpooled.buffer().writeShort(FORMAT);
    fields.accept(out);
    return ByteBufUtil.getBytes(out);
  }

  static void writeString(ByteBuf out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeShort(bytes.length).writeBytes(bytes);
  }

  static <T> void writeList(ByteBuf out, Collection<T> all, Consumer<T> element) {
    out.writeInt(all.size());
    all.forEach(element);
  }

  /**
   * @throws WireException when the data is missing, too large or of another format
   */
  static WireReader reader(byte[] data, String what) {
    int size = data == null ? 0 : data.length;
    if (size < Short.BYTES || size > MAX_BYTES) {
      throw new WireException(what + " has " + size + " bytes, not 2 to " + MAX_BYTES);
    }
    ByteBuf in = Unpooled.wrappedBuffer(data);
    return new WireReader(in, what, in.readShort(), FORMAT, FORMAT);
  }

  static <T> List<T> readList(WireReader in, String name, Supplier<T> element) {
    List<T> all = new ArrayList<>();
    for (int left = in.arrayLength(false, false, Short.BYTES, name); left > 0; left--) {
      all.add(element.get());
    }
    return all;
  }
}
