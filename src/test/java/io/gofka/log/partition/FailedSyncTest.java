package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.SyncFailedException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.ForwardingFile;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** After a failed sync, no sync of the segment counts until the repair, whatever its handle. */
@ExtendWith(QuietRecovery.class)
class FailedSyncTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final String FOLDER = "topic-0";
  private static final String SEGMENT = LogFiles.segment(FOLDER, 0);

  private final MemoryDisk memory = new MemoryDisk();
  private final FaultyDisk faulty = new FaultyDisk(memory, "faulty");
  private Optional<Runnable> duringFailingSync = Optional.empty();
  private PartitionLog log;
  private byte[] records;

  @BeforeEach
  void writeARecordAndCloseItsSegment() throws IOException {
    var disk =
        new ForwardingDisk(faulty) {
          @Override
          public DiskFile open(String file) throws IOException {
            return new FailingFile(super.open(file));
          }
        };
    log = PartitionLog.create(disk, FOLDER, LogProcess.PARTITION, OsDurability.LOG, NOW, 0);
    log.becomeLeader(0);
    LogAppend append = begin();
    append.write();
    log.commit(append, NOW, 0);
    log.closeFiles();
    records = memory.content(SEGMENT).clone();
  }

  @Test
  void laterSyncsFailUntilTheRepair() throws IOException {
    failNextSync(() -> {});
    assertThrows(SyncFailedException.class, log.flush()::run);

    assertThrows(SyncFailedException.class, log.flush()::run);
    LogAppend append = begin();
    append.write();
    assertThrows(SyncFailedException.class, log.flush()::run);
    assertEquals(0, log.durability().storedSyncedOffset());

    log.durability().removeFailedAppend(append).run();
    repair(true);
    log.flush().run();
    assertEquals(1, log.durability().storedSyncedOffset());
    assertRecordsAreDurable();
  }

  @Test
  void syncWaitsForTheOutcomeOfARunningSync() throws IOException {
    DiskTask flush = log.flush();
    var second =
        new FutureTask<>(
            () -> {
              flush.run();
              return true;
            });
    failNextSync(() -> runUntilBlockedOrEnded(second));
    assertThrows(SyncFailedException.class, log.flush()::run);

    ExecutionException failure = assertThrows(ExecutionException.class, second::get);
    assertInstanceOf(SyncFailedException.class, failure.getCause());
    assertEquals(0, log.durability().storedSyncedOffset());
  }

  @Test
  void repairWritesRecordsAgainIfTheSyncOfARemovedAppendHasFailed() throws IOException {
    LogAppend append = begin();
    append.write();
    failNextSync(() -> {});
    assertThrows(IOException.class, log.durability().removeFailedAppend(append)::run);

    repair(false);
    assertRecordsAreDurable();
  }

  @Test
  void truncationAfterAFailedSyncKeepsTheEarlierRecords() throws IOException {
    appendASecondRecord();
    failNextSync(() -> {});
    assertThrows(SyncFailedException.class, log.flush()::run);

    log.truncateTo(1, NOW).flush().run();
    assertRecordsAreDurable();
  }

  @Test
  void failedSyncOfATruncationKeepsTheEarlierRecords() throws IOException {
    appendASecondRecord();
    failNextSync(() -> {});
    assertThrows(IOException.class, () -> log.truncateTo(1, NOW));

    LogRecovery.open(faulty, FOLDER, LogProcess.PARTITION, OsDurability.LOG, NOW, 0).flush().run();
    assertRecordsAreDurable();
  }

  private void appendASecondRecord() throws IOException {
    LogAppend append = begin();
    append.write();
    log.commit(append, NOW, 0);
  }

  private void failNextSync(Runnable meanwhile) {
    duringFailingSync = Optional.of(meanwhile);
  }

  private static void runUntilBlockedOrEnded(Runnable task) {
    var thread = new Thread(task);
    thread.start();
    while (thread.isAlive() && thread.getState() != Thread.State.BLOCKED) {
      Thread.onSpinWait();
    }
  }

  private void repair(boolean syncFailed) throws IOException {
    for (DiskTask task : log.repair(syncFailed)) {
      task.run();
      task.done();
    }
  }

  private void assertRecordsAreDurable() {
    faulty.losePower(new Random(0));
    assertArrayEquals(records, memory.content(SEGMENT));
  }

  private LogAppend begin() throws IOException {
    ByteBuf built =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(NOW, Optional.empty(), Optional.of(Batches.utf8("a")))
            .build();
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[built.readableBytes()]).setBytes(0, built);
    built.release();
    return log.begin(Batches.view(bytes), bytes.readableBytes(), 0, NOW);
  }

  private final class FailingFile extends ForwardingFile {
    FailingFile(DiskFile file) {
      super(file);
    }

    @Override
    public void sync() throws IOException {
      Optional<Runnable> meanwhile = duringFailingSync;
      duringFailingSync = Optional.empty();
      if (meanwhile.isPresent()) {
        faulty.fail(FaultyDisk.Fault.EIO, 1, false);
      }
      try {
        file.sync();
      } finally {
        meanwhile.ifPresent(Runnable::run);
      }
    }
  }
}
