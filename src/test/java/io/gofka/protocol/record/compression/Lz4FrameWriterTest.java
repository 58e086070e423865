package io.gofka.protocol.record.compression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;
import org.apache.kafka.common.compress.Lz4BlockOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Lz4FrameWriterTest {
  private static final int HIGH_LEVEL = 12;

  /** A block of repeated bytes, a block of noise, and a rest with both. */
  private static byte[] content(int bytes) {
    byte[] content = new byte[200_000];
    new Random(4).nextBytes(content);
    Arrays.fill(content, 0, 65_536, (byte) 'x');
    Arrays.fill(content, 150_000, 190_000, (byte) 'y');
    return Arrays.copyOf(content, bytes);
  }

  private static byte[] kafkasFrame(byte[] content, int level) throws IOException {
    var frame = new ByteArrayOutputStream();
    try (OutputStream out = new Lz4BlockOutputStream(frame, level, false)) {
      out.write(content);
    }
    return frame.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100, 65_535, 65_536, 65_537, 131_072, 200_000})
  void frameHasTheBytesThatKafkasProducerWrites(int bytes) throws IOException {
    byte[] content = content(bytes);
    for (int level : new int[] {Codec.LZ4_DEFAULT_LEVEL, HIGH_LEVEL}) {
      var atOnce = new ByteArrayOutputStream();
      var byteByByte = new ByteArrayOutputStream();
      try (OutputStream first = new Lz4FrameWriter(atOnce, level);
          OutputStream second = new Lz4FrameWriter(byteByByte, level)) {
        first.write(content);
        for (byte each : content) {
          second.write(each);
        }
      }
      assertArrayEquals(kafkasFrame(content, level), atOnce.toByteArray());
      assertArrayEquals(kafkasFrame(content, level), byteByByte.toByteArray());
    }
  }

  @Test
  void closedFrameTakesNoMoreBytes() throws IOException {
    var frame = new ByteArrayOutputStream();
    OutputStream out = new Lz4FrameWriter(frame, Codec.LZ4_DEFAULT_LEVEL);
    out.write(content(100));
    out.close();
    out.close();

    assertThrows(IOException.class, () -> out.write(1));
    assertArrayEquals(kafkasFrame(content(100), Codec.LZ4_DEFAULT_LEVEL), frame.toByteArray());
  }
}
