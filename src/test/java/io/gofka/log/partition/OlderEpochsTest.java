package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.disk.LogFiles;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A loss of power may keep an older file of the leader epochs than of the index behind it. */
class OlderEpochsTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final String FILE = LogFiles.in("topic-0", LogFiles.LEADER_EPOCHS);

  private final LogProcess process = new LogProcess(OsDurability.LOG, NOW);

  private void append(int leaderEpoch, String value) throws IOException {
    ByteBuf bytes = Batches.plain(NOW, value);
    LogAppend append =
        process.log.begin(Batches.view(bytes), bytes.readableBytes(), leaderEpoch, NOW);
    append.write();
    process.log.commit(append, NOW, 0);
    bytes.release();
  }

  private void prove() throws IOException {
    process.log.proveUpToNow();
    process.runAllDiskTasks();
  }

  // KIP-101: by where an epoch ends, replicas find out which records they don't share.
  @Test
  void epochBeginsWhereItDidThoughRecordsFollowThatNoIndexCovers() throws IOException {
    append(1, "a");
    prove();
    byte[] older = process.disk.content(FILE).clone();
    for (int i = 0; i < 3; i++) { // So much that recovery doesn't begin with the first of them.
      append(2, "b".repeat(OsDurability.LOG.indexIntervalBytes()));
    }
    prove();
    append(2, "c");
    process.kill();
    process.disk.put(FILE, older);
    process.open(NOW);
    assertEquals(Optional.of(new OffsetAndEpoch(1, 1)), process.log.epochEnd(1));
    process.log.closeFiles();
  }
}
