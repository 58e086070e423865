package io.gofka.log.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.Clock;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.StrictDisks;
import io.gofka.platform.disk.memory.MemoryDisks;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CaseSensitiveDiskTest {
  private final MemoryDisks memory = new MemoryDisks(1 << 20, Clock.SYSTEM);
  private final Disk stored = memory.disk("/", FileReserve.none());

  @BeforeEach
  void createDirectoryOfAnEarlierRelease() throws IOException {
    stored.replace(LogFiles.DIRECTORY_ID, new byte[1]);
    create(stored, "Orders-0", 1);
  }

  private Disk shard() throws IOException {
    return CaseSensitiveDisk.of(StrictDisks.asOnWindows(stored));
  }

  private static void create(Disk disk, String folder, int bytes) throws IOException {
    disk.createFolder(folder);
    disk.replace(folder + "/file", new byte[bytes]);
    disk.syncFolder(Disk.ROOT);
  }

  @Test
  void fileSystemThatTellsCasesApartIsUsedAsItIs() throws IOException {
    assertSame(stored, CaseSensitiveDisk.of(stored));
  }

  @Test
  void missingFolderIsNotConfusedWithOneInAnotherCase() throws IOException {
    Disk disk = shard();
    assertFalse(disk.isFolder("orders-0"));
    assertEquals(List.of(), disk.list("orders-0"));
    assertThrows(NoSuchFileException.class, () -> disk.open("orders-0/file"));
    assertThrows(NoSuchFileException.class, () -> disk.rename("orders-0", "other"));
    disk.delete("orders-0/file");
    disk.delete("orders-0");
    disk.delete("aux.x-0");
    assertEquals(1, stored.size("Orders-0/file"));
  }

  @Test
  void savedEntriesOfTheJournalCanBeReplaced() throws IOException {
    Disk disk = shard();
    disk.write(LogFiles.SAVED_ENTRIES + Disk.TEMPORARY, new byte[7]);

    disk.rename(LogFiles.SAVED_ENTRIES + Disk.TEMPORARY, LogFiles.SAVED_ENTRIES);

    assertEquals(7, stored.size(LogFiles.SAVED_ENTRIES));
  }

  @Test
  void foldersOfSeveralShardsAreFoundAfterAPowerFailureAndOnLinux() throws IOException {
    Disk one = shard();
    Disk other = shard();
    create(one, "orders-0", 2);
    create(other, "ORDERS-0.future", 3);
    other.rename("ORDERS-0.future", "ORDERS-0");
    create(other, "aux.x.y-0", 4);
    memory.losePower();
    assertEquals(List.of("+1", "+2", LogFiles.DIRECTORY_ID, "Orders-0"), stored.list(Disk.ROOT));
    for (Disk disk : List.of(shard(), CaseSensitiveDisk.of(stored))) {
      assertEquals(
          List.of(LogFiles.DIRECTORY_ID, "ORDERS-0", "Orders-0", "aux.x.y-0", "orders-0"),
          disk.list(Disk.ROOT));
      assertEquals(1, disk.size("Orders-0/file"));
      assertEquals(2, disk.size("orders-0/file"));
      assertEquals(3, disk.size("ORDERS-0/file"));
      assertEquals(4, disk.size("aux.x.y-0/file"));
    }
  }
}
