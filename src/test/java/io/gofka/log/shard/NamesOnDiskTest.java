package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogDirectory;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Java reads numbers in many forms; a folder or a file has one name. */
class NamesOnDiskTest {
  private static final String ARABIC_THREE = "\u0663";

  @Test
  void folderOfAPartitionIsFoundUnderItsOnlyName() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    for (String number : List.of("3", ARABIC_THREE, "03", "+3", "x")) {
      disk.put("orders-" + number + "/00000000000000000000.log", new byte[0]);
    }
    assertEquals(
        List.of("orders-3"),
        LogDirectory.open(disk, (topic, partition) -> true).folders().stream()
            .map(LogDirectory.PartitionFolder::name)
            .toList());
  }

  @Test
  void segmentIsFoundUnderItsOnlyName() {
    String zeros = "0".repeat(19);
    assertEquals(OptionalLong.of(3), LogFiles.offset(zeros + "3.log", ".log"));
    assertEquals(OptionalLong.empty(), LogFiles.offset(zeros + ARABIC_THREE + ".log", ".log"));
    assertEquals(OptionalLong.empty(), LogFiles.offset("+" + zeros.substring(1) + "3.log", ".log"));
  }
}
