package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.platform.disk.FileDisk;
import io.gofka.support.InCi;
import io.gofka.support.TestRun;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a log that is written to is synced, so that a crash costs no more than it has to. */
@InCi
class RecoveryPointTest {
  private static final long NOW = 1_700_000_000_000L;

  /** With a broker's thresholds, these tests write 800 MB. */
  private static final RecoveryPoint.Thresholds THRESHOLDS =
      TestRun.CURRENT == TestRun.LONG
          ? RecoveryPoint.Thresholds.DEFAULT
          : new RecoveryPoint.Thresholds(64 << 10, 256 << 10);

  private static final int BATCH_BYTES = THRESHOLDS.intervalBytes() / 8;
  private static final String FOLDER = "topic-0";

  @TempDir Path directory;
  private final TopicIdPartition partition = new TopicIdPartition(Uuids.random(), "topic", 0);
  private PartitionLog log;

  @AfterEach
  void close() throws IOException {
    for (DiskTask task : log.close().stream().toList()) {
      task.run();
    }
  }

  @BeforeEach
  void create() {
    log =
        new PartitionLog(
            new FileDisk(directory), FOLDER, partition, OsDurability.LOG, NOW, 0, THRESHOLDS);
  }

  /** Appends a little more than that, in so long. */
  private void append(int bytes, long fromMs, long durationMs) throws IOException {
    int last = bytes / BATCH_BYTES;
    for (int i = 0; i <= last; i++) {
      append(fromMs + durationMs * i / last);
    }
  }

  private void append(long nowMs) throws IOException {
    ByteBuf records = Batches.plain(NOW, "x".repeat(BATCH_BYTES / 2)); // As key and value.
    try {
      LogAppend append = log.begin(Batches.view(records), records.readableBytes(), 0, NOW);
      append.write();
      log.commit(append, NOW, nowMs);
    } finally {
      records.release();
    }
  }

  /** Whether an append finds that it is time. */
  private boolean isProven(long nowMs) throws IOException {
    append(nowMs);
    return hasDiskTasks();
  }

  private boolean hasDiskTasks() throws IOException {
    List<DiskTask> tasks = log.takeDiskTasks();
    for (DiskTask task : tasks) {
      task.run();
      task.done();
    }
    boolean proven = !tasks.isEmpty();
    assertTrue(!proven || Files.exists(directory.resolve(LogFiles.index(FOLDER, 0))));
    return proven;
  }

  @Test
  void whatTheKernelHasWrittenInTheMeantimeIsSynced() throws IOException {
    append(THRESHOLDS.intervalBytes(), 0, RecoveryPoint.WRITTEN_BACK_MS);
    assertTrue(isProven(RecoveryPoint.WRITTEN_BACK_MS));
  }

  @Test
  void littleIsNotSynced() throws IOException {
    append(THRESHOLDS.intervalBytes() / 2, 0, 10 * RecoveryPoint.WRITTEN_BACK_MS);
    assertFalse(isProven(10 * RecoveryPoint.WRITTEN_BACK_MS));
  }

  @Test
  void whatWasJustWrittenWaitsForTheKernel() throws IOException {
    append(THRESHOLDS.intervalBytes(), 0, RecoveryPoint.WRITTEN_BACK_MS - 1);
    assertFalse(isProven(RecoveryPoint.WRITTEN_BACK_MS));
  }

  @Test
  void muchDoesNotWait() throws IOException {
    append(THRESHOLDS.maxBytes(), 0, 2_000);
    assertTrue(isProven(2_000));
  }

  @Test
  void theTimeIsThatOfWhatIsNotProvenYet() throws IOException {
    append(THRESHOLDS.intervalBytes(), 0, RecoveryPoint.WRITTEN_BACK_MS);
    assertTrue(isProven(RecoveryPoint.WRITTEN_BACK_MS));
    append(THRESHOLDS.intervalBytes(), RecoveryPoint.WRITTEN_BACK_MS, 1_000);
    assertFalse(isProven(2 * RecoveryPoint.WRITTEN_BACK_MS));
  }

  @Test
  void whatNobodyAddsToAnyMoreIsSynced() throws IOException {
    append(THRESHOLDS.intervalBytes(), 0, 1_000);
    log.tidy(NOW, 1_000);
    assertFalse(hasDiskTasks(), "it was written to just now");
    log.tidy(NOW, 1_001);
    assertTrue(hasDiskTasks());
    log.tidy(NOW, 1_001);
    assertFalse(hasDiskTasks(), "nothing has come since");
  }

  @Test
  void littleIsNotSyncedForBeingOld() throws IOException {
    append(THRESHOLDS.intervalBytes() / 2, 0, 1_000);
    log.tidy(NOW, Long.MAX_VALUE);
    assertFalse(hasDiskTasks());
  }

  /** Recovery leaves a tail of that length as it is. */
  @Test
  void whatACrashHasLeftUnprovenIsSyncedOnceItIsIdle() throws IOException {
    append(THRESHOLDS.intervalBytes(), 0, 1_000);
    log =
        new LogRecovery(
                new FileDisk(directory), FOLDER, partition, OsDurability.LOG, NOW, THRESHOLDS)
            .openLog(1_000, ProducerMemory.ofHeap(64 << 20));
    log.tidy(NOW, 0);
    assertTrue(hasDiskTasks());
  }
}
