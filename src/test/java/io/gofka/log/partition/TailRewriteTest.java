package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.log.Batches;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Several waiting tasks may each want to write again the tail that recovery has read. */
@ExtendWith(QuietRecovery.class)
class TailRewriteTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final String SEGMENT = LogFiles.segment("topic-0", 0);

  @Test
  void tailIsNotWrittenAgainAfterASyncHasMadeItDurable() throws IOException {
    for (int seed = 0; seed < 50; seed++) {
      var process = new LogProcess(LogConfig.DEFAULT, NOW);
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
      var process = new LogProcess(LogConfig.DEFAULT, NOW);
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
