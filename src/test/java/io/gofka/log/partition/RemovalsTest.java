package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log that has copied compacted records, and has given records up. */
class RemovalsTest {
  private static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 2), "t", 0);
  private static final String FOLDER = "t-0";
  private static final long GAPS_END = 30;
  private static final Removals WRITTEN = new Removals(10, 40, 21);

  private final MemoryDisk disk = new MemoryDisk();

  @BeforeEach
  void write() throws IOException {
    disk.createFolder(FOLDER);
    WRITTEN.write(disk, FOLDER, ID, GAPS_END);
  }

  @Test
  void allOffsetsAreReadBack() throws IOException {
    assertEquals(WRITTEN, Removals.read(disk, FOLDER, ID, 0, GAPS_END));
  }

  /** That release ignores a file of another length, and would forget the replacing records. */
  @Test
  void compactionsRemovalsHaveTheFormOfRelease030() {
    byte[] file = disk.content(LogFiles.in(FOLDER, LogFiles.CLEANER_REMOVALS));

    assertArrayEquals(
        ByteBuffer.allocate(24).putLong(10).putLong(40).putLong(GAPS_END).array(),
        Stamp.fromBinary(ID, LogFiles.CLEANER_REMOVALS, file).orElseThrow());
  }

  @Test
  void anyGapMayBeGivenUpIfThatFileIsDamaged() throws IOException {
    disk.put(LogFiles.in(FOLDER, "given-up-offset"), new byte[3]);

    assertEquals(new Removals(10, 40, GAPS_END), Removals.read(disk, FOLDER, ID, 0, GAPS_END));
  }
}
