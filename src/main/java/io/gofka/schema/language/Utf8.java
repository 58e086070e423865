package io.gofka.schema.language;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/** Checks text without decoding it. */
public final class Utf8 {
  private Utf8() {}

  /** Whether the bytes from {@code start} to before {@code end} are well-formed UTF-8. */
  public static boolean isValid(byte[] bytes, int start, int end) {
    for (int at = start; at < end; at++) {
      if (bytes[at] < 0) {
        return ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), at, end - at, UTF_8);
      }
    }
    return true;
  }
}
