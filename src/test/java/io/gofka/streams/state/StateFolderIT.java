package io.gofka.streams.state;

import static io.gofka.streams.state.NumberedWrites.IDENTITY;
import static io.gofka.streams.state.NumberedWrites.LEFT;
import static io.gofka.streams.state.NumberedWrites.MEMORY_BYTES;
import static io.gofka.streams.state.NumberedWrites.assertAtItsCheckpoint;
import static io.gofka.streams.state.NumberedWrites.next;
import static io.gofka.streams.state.NumberedWrites.writeUpTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Uuids;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.SmallDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state folder whose process is killed, or whose disk is full. */
@InLongRuns
class StateFolderIT {

  @TempDir Path path;

  private StateFolder open() {
    return StateFolder.open(path, "shop", UUID.randomUUID());
  }

  @Test
  void folderIsLockedUntilItsProcessIsKilledAndThenIsAtACheckpoint(@TempDir Path library) {
    long before = 0;
    for (int kill = 0; kill < 2; kill++) {
      try (var writer =
          ForkedProcess.start(
              Java.onClassPath(
                  System.getProperty("java.class.path"),
                  "64m",
                  NumberedWrites.class.getName(),
                  List.of(path.toString())),
              Map.of("ROCKSDB_SHAREDLIB_DIR", library.toString()),
              null)) {
        Await.until(writer::err, () -> writer.out().contains("flushed"));
        String told = assertThrows(StoreException.class, this::open).getMessage();
        assertTrue(told.startsWith("Another instance uses"), told);
        writer.kill();
      }
      try (StateFolder folder = open()) {
        Store store = folder.store(IDENTITY, MEMORY_BYTES);
        assertTrue(next(store) > before, "it has kept what was flushed");
        assertAtItsCheckpoint(store);
        before = next(store);
      }
    }
  }

  /** The first flush meets the smallest disk; on the others a compaction may be the first. */
  @ParameterizedTest
  @ValueSource(ints = {256 << 10, 6 << 20, 20 << 20})
  void fullDiskFailsAWriteAndLosesNoFlushedState(int diskBytes) throws IOException {
    try (var disk = SmallDisk.mount(path, diskBytes)) {
      for (int start = 0; start < 2; start++) {
        try (StateFolder folder = open()) {
          assertFull(
              assertThrows(
                  StoreException.class,
                  () -> writeUpTo(Long.MAX_VALUE, folder.store(IDENTITY, MEMORY_BYTES))));
        }
      }

      disk.resize(200 << 20);
      try (StateFolder folder = open()) {
        Store store = folder.store(IDENTITY, MEMORY_BYTES);
        assertEquals(diskBytes > 1 << 20, next(store) > 0);
        writeUpTo(next(store) + 100, store);
        assertAtItsCheckpoint(store);
      }
    }
  }

  /** No write buffer fills here, so only the flush of each interval meets the full disk. */
  @Test
  void failedFlushInTheBackgroundFailsALaterWrite() throws IOException {
    try (var disk = SmallDisk.mount(path, 256 << 10);
        Store store = RocksStore.open(disk.root().resolve("rocksdb"), 256 << 20, 10)) {
      store.write(
          IntStream.range(0, 20).mapToObj(NumberedWrites::write).flatMap(List::stream).toList());
      Await.until(
          "a write fails",
          () -> {
            try {
              store.write(
                  List.of(new StateWrite(LEFT, List.of(), new Checkpoint(Uuids.ZERO, 20, 0))));
              return false;
            } catch (StoreException failure) {
              assertFull(failure);
              return true;
            }
          });
    }
  }

  private static void assertFull(StoreException failure) {
    String told = failure.getMessage();
    assertTrue(told.contains(" is full (") && told.contains("Free some space"), told);
  }
}
