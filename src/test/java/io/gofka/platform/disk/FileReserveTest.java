package io.gofka.platform.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileReserveTest {
  @TempDir Path directory;
  private int tries;

  private Path file() {
    return directory.resolve(FileReserve.NAME);
  }

  /** Fails the first {@code failures} times. */
  private int work(int failures, String error) throws IOException {
    if (++tries <= failures) {
      throw new IOException(error);
    }
    return tries;
  }

  @Test
  void workThatFindsNoRoomIsDoneWithTheReserve() throws IOException {
    for (String full : new String[] {"No space left on device", "Disk quota exceeded"}) {
      FileReserve reserve = FileReserve.in(directory);
      reserve.restore();
      assertTrue(Files.size(file()) > 0);
      assertFalse(reserve.isUsed());
      tries = 0;
      assertEquals(2, reserve.withRoom(() -> work(1, full)));
      assertTrue(reserve.isUsed(), "records have to wait");
      assertFalse(Files.exists(file()));
      reserve.restore();
      assertFalse(reserve.isUsed());
      assertTrue(Files.size(file()) > 0);
    }
  }

  @Test
  void workThatFailsForAnotherReasonLeavesTheReserveAlone() throws IOException {
    FileReserve reserve = FileReserve.in(directory);
    reserve.restore();
    assertThrows(IOException.class, () -> reserve.withRoom(() -> work(1, "Input/output error")));
    assertFalse(reserve.isUsed());
    assertTrue(Files.exists(file()));
  }

  @Test
  void workThatFindsNoRoomEvenThenFails() throws IOException {
    FileReserve reserve = FileReserve.in(directory);
    reserve.restore();
    assertThrows(
        IOException.class, () -> reserve.withRoom(() -> work(2, "No space left on device")));
    assertEquals(2, tries);
  }

  /** As in a chroot, where the file system isn't among those that are mounted, and in memory. */
  @Test
  void diskThatDoesNotTellItsSizeTakesRecords() throws IOException {
    for (Path unknown : new Path[] {directory.resolve("missing"), Path.of("/proc")}) {
      FileReserve reserve = FileReserve.in(unknown);
      assertFalse(reserve.isUsed());
      reserve.restore();
      assertFalse(reserve.isUsed());
    }
  }
}
