package io.gofka.log.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A damaged file keeps no node from starting: it has fewer high watermarks to begin with. */
class WatermarkCheckpointTest {
  private static final int ENTRIES = 12;

  private final TreeMap<TopicPartition, Long> watermarks = new TreeMap<>();
  private byte[] file;

  @BeforeEach
  void encode() {
    for (int i = 0; i < ENTRIES; i++) {
      watermarks.put(new TopicPartition("topic" + i % 3, i), 1L << (5 * i));
    }
    file = WatermarkCheckpoint.encode(watermarks);
    assertEquals(watermarks, WatermarkCheckpoint.decode(file));
  }

  @Test
  void tornFileSaysNothingOrTooLittle() {
    for (int length = 0; length < file.length; length++) {
      Map<TopicPartition, Long> found = WatermarkCheckpoint.decode(Arrays.copyOf(file, length));
      for (Map.Entry<TopicPartition, Long> entry : found.entrySet()) {
        assertTrue(
            entry.getValue() <= watermarks.get(entry.getKey()), entry + " torn at " + length);
      }
    }
  }

  @Test
  void flippedBitConcernsNoOtherLine() {
    for (int at = 0; at < file.length; at++) {
      for (int bit = 0; bit < 8; bit++) {
        byte[] flipped = file.clone();
        flipped[at] ^= (byte) (1 << bit);
        Map<TopicPartition, Long> found = WatermarkCheckpoint.decode(flipped);
        long right =
            watermarks.entrySet().stream()
                .filter(entry -> entry.getValue().equals(found.get(entry.getKey())))
                .count();
        // One partition may be taken for another, which then has two lines.
        assertTrue(found.isEmpty() || right >= ENTRIES - 2, "byte " + at + " bit " + bit);
      }
    }
  }

  @Test
  void garbageBehindAnyByteIsNoFailure() {
    Random random = new Random(1);
    for (int length = 0; length < file.length; length++) {
      byte[] garbage = new byte[file.length];
      random.nextBytes(garbage);
      System.arraycopy(file, 0, garbage, 0, length);
      assertTrue(WatermarkCheckpoint.decode(garbage).size() <= ENTRIES, "from byte " + length);
    }
  }
}
