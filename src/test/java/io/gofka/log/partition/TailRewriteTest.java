package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records that count as durable aren't written again: a power failure could tear that write. */
@ExtendWith(QuietRecovery.class)
class TailRewriteTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final String SEGMENT = LogFiles.segment("topic-0", 0);

  @Test
  void tailIsNotWrittenAgainAfterASyncHasMadeItDurable() throws IOException {
    for (int seed = 0; seed < 50; seed++) {
      var process = new LogProcess(OsDurability.LOG, NOW);
      process.log.becomeLeader(0);
      append(process.log);
      process.kill();
      process.open(NOW);
      byte[] records = process.disk.content(SEGMENT).clone();

      process.pending.add(process.log.flush());
      List<DiskTask> ofTheStop = process.log.closeAmongMany().prepare();
      process.pending.addAll(ofTheStop);
      process.runAllDiskTasks();
      process.losePower(new Random(seed));

      assertArrayEquals(records, process.disk.content(SEGMENT), "seed " + seed);
    }
  }

  @Test
  void waitingSyncDoesNotWriteTheTailAgainAfterARepair() throws IOException {
    for (int seed = 0; seed < 50; seed++) {
      var process = new LogProcess(OsDurability.LOG, NOW);
      process.log.becomeLeader(0);
      append(process.log);
      process.kill();
      process.open(NOW);
      byte[] records = process.disk.content(SEGMENT).clone();

      DiskTask waiting = process.log.flush();
      // A worker runs all queued tasks before the log learns that any task is done.
      for (DiskTask task : process.log.repair(false)) {
        task.run();
      }
      process.disk.dieAfter(1);
      assertThrows(UncheckedIOException.class, waiting::run);
      process.losePower(new Random(seed));

      assertArrayEquals(records, process.disk.content(SEGMENT), "seed " + seed);
    }
  }

  @ParameterizedTest
  @CsvSource({"true,0", "true,1", "false,0", "false,1"})
  void syncedRecordsAreNotWrittenAgainAfterAKill(boolean fsync, int unsynced) throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      var process = new LogProcess(fsync ? OsDurability.LOG.withFsync() : OsDurability.LOG, NOW);
      byte[] synced = appendAndSync(process);
      for (int i = 0; i < unsynced; i++) {
        append(process.log);
      }
      process.kill();

      loseAnyWrite(
          process,
          seed,
          () -> {
            process.open(NOW);
            process.log.flush().run();
          });

      assertArrayEquals(
          synced, Arrays.copyOf(process.disk.content(SEGMENT), synced.length), "seed " + seed);
    }
  }

  @Test
  void syncedRecordsAreNotWrittenAgainAfterAFailedSync() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      var process = new LogProcess(OsDurability.LOG, NOW);
      byte[] synced = appendAndSync(process);
      append(process.log);

      loseAnyWrite(
          process,
          seed,
          () -> {
            for (DiskTask task : process.log.repair(true)) {
              task.run();
            }
          });

      assertArrayEquals(
          synced, Arrays.copyOf(process.disk.content(SEGMENT), synced.length), "seed " + seed);
    }
  }

  @Test
  void recordsThatAStartHasSyncedAreNotWrittenAgain() throws IOException {
    for (int seed = 0; seed < 300; seed++) {
      var process = new LogProcess(OsDurability.LOG.withFsync(), NOW);
      process.log.becomeLeader(0);
      append(process.log);
      process.kill();
      process.open(NOW);
      byte[] synced = process.disk.content(SEGMENT).clone();
      process.kill();

      loseAnyWrite(process, seed, () -> process.open(NOW));

      assertArrayEquals(synced, process.disk.content(SEGMENT), "seed " + seed);
    }
  }

  /** Each sector then has the same bytes, whether or not its write reaches the disk. */
  @Test
  void startWithoutTheSyncedOffsetNeverChangesAByteOfSyncedRecords() throws IOException {
    var process = new LogProcess(OsDurability.LOG.withFsync(), NOW);
    byte[] synced = appendAndSync(process);
    process.kill();
    process.disk.delete(LogFiles.in("topic-0", LogFiles.SYNCED_OFFSET));
    process.disk.beforeWrite(() -> assertArrayEquals(synced, process.disk.content(SEGMENT)));

    process.open(NOW);

    assertArrayEquals(synced, process.disk.content(SEGMENT));
    assertEquals(1, process.log.flushedOffset());
  }

  /** The power fails before the first sync of the work. */
  private static void loseAnyWrite(LogProcess process, int seed, Executable work) {
    process.disk.dieAfter(1);
    assertThrows(UncheckedIOException.class, work);
    // The first draws of Random hardly differ between small seeds.
    process.losePower(new Random(new SplittableRandom(seed).nextLong()));
  }

  /** Returns the segment's content. */
  private static byte[] appendAndSync(LogProcess process) throws IOException {
    process.log.becomeLeader(0);
    append(process.log);
    process.pending.add(process.log.flush());
    process.runAllDiskTasks();
    return process.disk.content(SEGMENT).clone();
  }

  private static void append(PartitionLog log) throws IOException {
    ByteBuf bytes =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(NOW, Optional.empty(), Optional.of(Batches.utf8("a")))
            .build();
    LogAppend append = log.begin(Batches.view(bytes), bytes.readableBytes(), 0, NOW);
    append.write();
    log.commit(append, NOW, 0);
    bytes.release();
  }
}
