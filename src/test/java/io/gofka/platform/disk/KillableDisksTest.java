package io.gofka.platform.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KillableDisksTest {
  @TempDir private Path folder;

  private final KillableDisks disks = new KillableDisks(FileDisks.LOCAL);
  private Disk killed;

  @BeforeEach
  void open() {
    killed = disks.disk(folder.toString(), FileReserve.none());
  }

  private static void append(DiskFile file, int length) throws IOException {
    file.write(Unpooled.wrappedBuffer(new byte[length]), 0, length, file.size());
  }

  @Test
  void killedRunChangesNothingAndDoesNotNotice() throws IOException {
    killed.write("small", new byte[] {1});
    try (DiskFile log = killed.open("log")) {
      append(log, 10);
      disks.kill();
      append(log, 5);
      log.sync();
      assertEquals(15, log.size());
    }
    try (DiskFile next = killed.open("next")) {
      append(next, 7);
      assertEquals(7, killed.size("next"));
    }
    killed.replace("small", new byte[] {2});
    killed.rename("small", "other");
    killed.delete("log");
    killed.createFolder("folder");

    FileDisk disk = new FileDisk(folder);
    assertEquals(List.of("log", "small"), disk.list(Disk.ROOT));
    assertEquals(10, disk.size("log"));
    assertArrayEquals(new byte[] {1}, disk.read("small", 10).orElseThrow());
  }
}
