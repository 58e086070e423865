package io.gofka.metadata;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** Named examples of what released nodes store and send, from {@code released-bytes.properties}. */
public final class ReleasedBytes {
  private ReleasedBytes() {}

  public static String hex(String name) {
    Properties examples = new Properties();
    try (InputStream in =
        ReleasedBytes.class.getResourceAsStream("/metadata/released-bytes.properties")) {
      examples.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String hex = examples.getProperty(name);
    assertNotNull(hex, "no bytes for " + name);
    return hex;
  }

  public static ByteBuf of(String name) {
    return Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex(name)));
  }
}
