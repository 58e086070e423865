package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.partition.LogDirectory.PartitionFolder;
import io.gofka.platform.disk.MemoryDisk;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogDirectoryTest {
  /** Otherwise the start after a crash grows with the square of the number of partitions. */
  @Test
  void hashDoesNotDependOnTheFolders() {
    var disk = new MemoryDisk();
    var folder = new PartitionFolder("orders-0", "orders", 0, Optional.empty(), 0);

    assertEquals(
        new LogDirectory(disk, List.of(), List.of(), List.of(), List.of()).hashCode(),
        new LogDirectory(disk, List.of(folder), List.of(), List.of(), List.of()).hashCode());
  }
}
