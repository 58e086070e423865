package io.gofka.platform.disk.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.ReserveUse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemoryDisksTest {
  private static final int MAX_BYTES = 8 << 20;

  private final MemoryDisks disks = new MemoryDisks(MAX_BYTES, Clock.SYSTEM);
  private final Disk disk = disks.disk("/a/disk", FileReserve.none());

  private static void write(DiskFile file, byte[] bytes, long position) throws IOException {
    file.write(Unpooled.wrappedBuffer(bytes), 0, bytes.length, position);
  }

  private byte[] content(String file) throws IOException {
    return disk.read(file, Integer.MAX_VALUE).orElseThrow();
  }

  @Test
  void fileHasWhatWasWrittenAndAfterAPowerFailureWhatWasSynced() throws IOException {
    disk.create();
    DiskFile file = disk.open("file");
    disk.syncFolder(Disk.ROOT);
    Random random = new Random(17);
    byte[] expected = new byte[0];
    byte[] synced = expected;
    for (int step = 0; step < 2_000; step++) {
      int at = random.nextInt(4) > 0 ? expected.length : random.nextInt(expected.length + 2_000);
      switch (random.nextInt(10)) {
        case 0 -> {
          expected = Arrays.copyOf(expected, Math.min(at, expected.length));
          file.truncate(at);
        }
        case 1 -> {
          file.sync();
          synced = expected;
        }
        case 2 -> {
          disks.losePower();
          expected = synced;
        }
        default -> {
          byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 100 : 20_000)];
          random.nextBytes(bytes);
          write(file, bytes, at);
          if (bytes.length > 0) {
            expected = Arrays.copyOf(expected, Math.max(expected.length, at + bytes.length));
            System.arraycopy(bytes, 0, expected, at, bytes.length);
          }
        }
      }
      assertEquals(expected.length, file.size(), "step " + step);
      assertArrayEquals(expected, content("file"), "step " + step);
      int from = random.nextInt(expected.length + 1);
      int length = random.nextInt(expected.length - from + 1);
      ByteBuf region = (ByteBuf) file.region(from, length).part();
      assertArrayEquals(
          Arrays.copyOfRange(expected, from, from + length), ByteBufUtil.getBytes(region));
      if (expected.length > MAX_BYTES / 8) {
        expected = new byte[0];
        file.truncate(0);
      }
    }
    disk.delete("file");
    assertEquals(MAX_BYTES, disks.space("/a/disk").usableBytes());
  }

  @Test
  void powerFailureTakesNamesThatWereNotSynced() throws IOException {
    disk.createFolder("logs/one-0");
    disk.replace("logs/one-0/kept", new byte[] {1});
    disk.syncFolder("logs");
    disk.replace("logs/one-0/replaced", new byte[] {2});
    disk.replaceEventually("logs/one-0/replaced", new byte[] {3});
    disk.rename("logs/one-0", "logs/two-0");
    disk.delete("logs/two-0/kept");
    disk.write("logs/two-0/new", new byte[5]);
    disks.losePower();
    assertEquals(List.of("one-0"), disk.list("logs"));
    assertEquals(List.of("kept", "replaced"), disk.list("logs/one-0"));
    assertArrayEquals(new byte[] {1}, content("logs/one-0/kept"));
    assertArrayEquals(new byte[] {2}, content("logs/one-0/replaced"));
  }

  @Test
  void deletedFileCanStillBeReadByWhoHasItOpen() throws IOException {
    disk.create();
    DiskFile file = disk.open("file");
    write(file, new byte[] {1, 2, 3}, 0);
    disk.delete("file");
    assertEquals(List.of(), disk.list(Disk.ROOT));
    assertArrayEquals(new byte[] {2, 3}, ByteBufUtil.getBytes((ByteBuf) file.region(1, 2).part()));
  }

  @Test
  void fullMemoryHasRoomOnlyForWhatIsNeededToDelete() throws IOException {
    Disk limited =
        disks.disk(
            "/logs",
            "/logs",
            FileReserve.none(),
            name -> name.endsWith(".log") ? ReserveUse.NONE : ReserveUse.ALL);
    limited.create();
    DiskFile log = limited.open("records.log");
    write(log, new byte[MAX_BYTES / 2], 0);
    String why =
        assertThrows(
                IOException.class, () -> write(log, new byte[MAX_BYTES / 2 + 1], MAX_BYTES / 2))
            .getMessage();
    assertTrue(why.startsWith("No space left on device: the files in memory have reached"), why);
    assertEquals(MAX_BYTES / 2, log.size());
    assertTrue(limited.refusesWrites(MAX_BYTES / 2));
    limited.write("deletion", new byte[MAX_BYTES]);
    assertThrows(IOException.class, () -> limited.requireRoom("more.log"));
    limited.delete("deletion");
    limited.requireRoom("more.log");
  }

  @Test
  void directoryIsLockedForOneNodeAtATime() throws IOException {
    Closeable lock = disks.lock("/data");
    assertThrows(Disks.LockedException.class, () -> disks.lock("/data"));
    lock.close();
    disks.lock("/data").close();
  }
}
