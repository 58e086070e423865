package io.gofka.platform.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileBreakableDiskTest {
  @TempDir Path folder;

  private final DiskFaults faults = new DiskFaults();

  private Disk disk() {
    return new FileBreakableDisk(
        new FileDisk(folder),
        faults,
        file -> file.equals("records") ? ReserveUse.NONE : ReserveUse.ALL);
  }

  private static ByteBuf bytes(int count) {
    return Unpooled.wrappedBuffer(new byte[count]);
  }

  @Test
  void onAFullDiskRecordsCannotGrowAndEverythingElseCan() throws IOException {
    Disk disk = disk();
    try (DiskFile records = disk.open("records");
        DiskFile other = disk.open("index")) {
      records.write(bytes(10), 0, 10, 0);
      faults.set(new DiskFaults.State(0, true, false));

      IOException full =
          assertThrows(IOException.class, () -> records.write(List.of(bytes(1)), 10));
      assertTrue(full.getMessage().contains("No space left on device"), full.getMessage());
      assertEquals(10, records.size());
      records.write(bytes(10), 0, 10, 0); // Overwriting needs no space.
      records.read(ByteBuffer.allocate(10), 0);
      other.write(bytes(5), 0, 5, 0);
      disk.replace("small", new byte[3]);
      assertTrue(disk.refusesWrites(1));
      assertTrue(disk.isFull());
      assertThrows(IOException.class, () -> disk.requireRoom("records"));
      disk.requireRoom("index");
      assertThrows(IOException.class, disk::restoreReserve);

      faults.set(DiskFaults.State.NONE);
      disk.restoreReserve();
      disk.requireRoom("records");
      records.write(List.of(bytes(1), bytes(2)), 10);
      assertEquals(13, records.size());
      assertFalse(disk.refusesWrites(1));
    }
  }

  @Test
  void aSlowDiskTakesItsTimeForWritesAndSyncsOnly() throws IOException {
    Disk disk = disk();
    try (DiskFile records = disk.open("records")) {
      faults.set(new DiskFaults.State(30, false, false));
      long begin = System.nanoTime();
      records.write(List.of(bytes(10)), 0);
      records.sync();
      long tookMs = (System.nanoTime() - begin) / 1_000_000;
      assertTrue(tookMs >= 60, "only " + tookMs + " ms");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void writeToAHungDiskBlocksUntilTheFaultEndsOrTheNodeStops(boolean stops) throws Exception {
    Disk disk = disk();
    try (DiskFile records = disk.open("records")) {
      faults.set(new DiskFaults.State(0, false, true));
      var write =
          new FutureTask<>(
              () -> {
                records.write(List.of(bytes(10)), 0);
                return records.size();
              });
      var writer = new Thread(write);
      writer.start();
      Await.until(
          "the write blocks or ends",
          () -> writer.getState() == Thread.State.WAITING || write.isDone());
      assertEquals(0, records.size());
      assertTrue(disk.isSyncing());

      if (stops) {
        faults.onStopping();
      } else {
        faults.set(DiskFaults.State.NONE);
      }

      assertEquals(10, write.get(Hang.LIMIT.toSeconds(), TimeUnit.SECONDS));
      assertFalse(disk.isSyncing());
    }
  }
}
