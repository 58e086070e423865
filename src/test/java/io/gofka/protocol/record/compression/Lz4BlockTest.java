package io.gofka.protocol.record.compression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The library that Kafka's clients use writes the blocks, and judges the damaged ones. */
class Lz4BlockTest {
  private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();
  private static final int MARGIN = 40;

  private final Random random = new Random(6);

  /** Literals and matches, short and long, near and far. */
  private byte[] content(int bytes) {
    byte[] content = new byte[bytes];
    random.nextBytes(content);
    for (int at = 1 + length(); at < bytes; at += length()) {
      int distance = 1 + random.nextInt(Math.min(at, random.nextBoolean() ? 30 : 70_000));
      for (int end = Math.min(bytes, at + length()); at < end; at++) {
        content[at] = content[at - distance];
      }
    }
    return content;
  }

  private int length() {
    return random.nextInt(random.nextInt(10) == 0 ? 800 : 25);
  }

  /** Other bytes surround the block and the room, and must be neither used nor changed. */
  private static byte[] inflate(byte[] block, int room, int other) {
    byte[] in = new byte[block.length + 2 * MARGIN];
    Arrays.fill(in, (byte) other);
    System.arraycopy(block, 0, in, MARGIN, block.length);
    byte[] out = new byte[room + MARGIN];
    Arrays.fill(out, (byte) other);
    try {
      return Arrays.copyOf(out, Lz4Block.inflate(in, MARGIN, MARGIN + block.length, out, room));
    } finally {
      for (int at = room; at < out.length; at++) {
        assertEquals((byte) other, out[at], "a byte behind the room");
      }
    }
  }

  private static Optional<byte[]> inflateOrRefuse(byte[] block, int room, int other) {
    try {
      return Optional.of(inflate(block, room, other));
    } catch (LZ4Exception damaged) {
      return Optional.empty();
    }
  }

  @Test
  void blockNeedsExactlyTheRoomOfItsContent() {
    for (int i = 1; i < 600; i++) {
      byte[] content = content(i < 560 ? i : random.nextInt(1, 140_000));
      for (LZ4Compressor compressor : List.of(LZ4.fastCompressor(), LZ4.highCompressor())) {
        byte[] block = compressor.compress(content);
        assertArrayEquals(content, inflate(block, content.length, 0));
        assertArrayEquals(content, inflate(block, content.length + 100, -1));
        assertThrows(LZ4Exception.class, () -> inflate(block, content.length - 1, 0));
      }
    }
  }

  @Test
  void damagedBlockIsRefusedOrReadAsTheLibraryReadsIt() {
    int refused = 0;
    int read = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] content = content(random.nextInt(1, 400));
      byte[] block = damaged(LZ4.fastCompressor().compress(content));
      int room = content.length + random.nextInt(50);

      Optional<byte[]> ours = inflateOrRefuse(block, room, 0);
      assertArrayEquals(ours.orElse(null), inflateOrRefuse(block, room, -1).orElse(null));
      if (ours.isEmpty()) {
        refused++;
      } else if (ours.get().length > 0) {
        read++;
        assertLibraryAgrees(block, ours.get());
      }
    }
    assertTrue(refused > 1_000 && read > 1_000, refused + " refused, " + read + " read");
  }

  private byte[] damaged(byte[] block) {
    if (random.nextInt(4) == 0) {
      return Arrays.copyOf(block, random.nextInt(block.length + 5));
    }
    int[] values = {0, 0x0f, 0xf0, 0xff, random.nextInt()};
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      block[random.nextInt(block.length)] = (byte) values[random.nextInt(values.length)];
    }
    return block;
  }

  /**
   * The library wants more literals at the end of a block than these blocks may have. So the last
   * sequence gets a match, and a sequence of literals follows. Its token is {@code d0} if the
   * match's length takes {@code e0} as a further byte, and {@code e0} otherwise.
   */
  private static void assertLibraryAgrees(byte[] block, byte[] ours) {
    byte[] ending = HexFormat.of().parseHex("0100e0d0" + "00".repeat(13));
    byte[] longer = Arrays.copyOf(block, block.length + ending.length);
    System.arraycopy(ending, 0, longer, block.length, ending.length);
    byte[] theirs = LZ4.safeDecompressor().decompress(longer, ours.length + 1_000);
    assertArrayEquals(Arrays.copyOf(theirs, ours.length), ours);
  }

  @ParameterizedTest
  @CsvSource({
    "'', the last literals are missing",
    "10610100, the last literals are missing",
    "2061, literals are too long",
    "106101, a distance is incomplete",
    "1061000000, a match is outside of the block",
    "1061020000, a match is outside of the block",
    "1f6101006000, a match is too long",
    "f0, a length is incomplete or too large",
    "f0ffff00, a length is incomplete or too large"
  })
  void damageIsNamed(String block, String problem) {
    byte[] bytes = HexFormat.of().parseHex(block);
    assertEquals(
        problem, assertThrows(LZ4Exception.class, () -> inflate(bytes, 100, 0)).getMessage());
  }
}
