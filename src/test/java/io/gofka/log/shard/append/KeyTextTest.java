package io.gofka.log.shard.append;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class KeyTextTest {
  private static String of(String key) {
    byte[] bytes = key.getBytes(UTF_8);
    return KeyText.of(Arrays.copyOf(bytes, Math.min(bytes.length, KeyText.MAX_BYTES)));
  }

  @Test
  void textIsShownAsItIsUpTo64Characters() {
    assertEquals("", of(""));
    assertEquals("Größe 東京 🙂", of("Größe 東京 🙂"));
    assertEquals("x".repeat(64), of("x".repeat(64)));
    assertEquals("x".repeat(64) + "…", of("x".repeat(65)));
    assertEquals("x".repeat(63) + "…", of("x".repeat(63) + "🙂🙂"), "no half character");
    assertEquals("🙂".repeat(32) + "…", of("🙂".repeat(10_000)), "cut within a character");
    assertEquals("€".repeat(64) + "…", of("€".repeat(10_000)));
  }

  @Test
  void otherBytesAreShownAsHexadecimalDigits() {
    assertEquals("0x0000000000000007", KeyText.of(new byte[] {0, 0, 0, 0, 0, 0, 0, 7}));
    assertEquals("0xff", KeyText.of(new byte[] {-1}));
    assertEquals("0xe282", KeyText.of(new byte[] {(byte) 0xe2, (byte) 0x82}), "half a character");
    assertEquals("0x" + "ff".repeat(32) + "…", KeyText.of(filled(33)));
    assertEquals("0x" + "ff".repeat(32) + "…", KeyText.of(filled(KeyText.MAX_BYTES)));
  }

  private static byte[] filled(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) -1);
    return bytes;
  }
}
