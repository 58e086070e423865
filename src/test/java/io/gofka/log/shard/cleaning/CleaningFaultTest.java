package io.gofka.log.shard.cleaning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CleanLog;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The disk fails at every single operation of a round of compaction, and the process goes on. */
class CleaningFaultTest {
  private static final int KEPT_MS = 3_600_000;

  private static final List<String> COMPACTED = List.of("0=a", "2=b", "4=c", "5=d", "6=active");

  /** A log of four segments, of which one is left to compact and one is written to. */
  private static final class Scene {
    private final MemoryDisk memory = new MemoryDisk();
    private final FaultyDisk disk = new FaultyDisk(memory, "memory");
    private final ShardFixture fixture = new ShardFixture(disk);
    private final ManualShardHost host = fixture.host();
    private final TopicIdPartition partition;

    Scene() throws IOException {
      fixture.start();
      partition =
          fixture.create(
              "topic",
              Map.of(
                  "cleanup.policy", "compact,delete",
                  "segment.ms", "1000",
                  "retention.ms", Integer.toString(KEPT_MS)));
      append("a", "b");
      append("b", "c");
      append("c", "d");
      append("active");
    }

    private void append(String... values) {
      fixture.append(partition, values);
      host.runAll();
      host.elapse(2000);
    }

    void clean() {
      fixture.shard().cleanings().clean(new CleanLog(partition, Cleanings.UNLIMITED), ended -> {});
      finish();
    }

    void finish() {
      do {
        host.runAll();
      } while (host.runCleaning());
    }

    /** Whatever is tried again after a failure has been tried. */
    void recover() {
      disk.heal();
      for (int i = 0; i < 10; i++) {
        host.advance(ShardCleaning.RETRY_MS / 10);
        finish();
      }
    }
  }

  @Test
  void whatHasFailedOnceIsMadeUpForByTheSameProcess() throws IOException {
    int refused = 0;
    for (int at = 1; ; at++) {
      Scene scene = new Scene();
      scene.disk.fail(Fault.EIO, at, false);
      scene.clean();
      if (!scene.disk.hasFailed()) {
        break;
      }
      refused += scene.fixture.state(scene.partition) == LogState.WRITES_REFUSED ? 1 : 0;
      scene.recover();
      scene.clean();
      String when = "failure of operation " + at;
      assertEquals(LogState.SERVING, scene.fixture.state(scene.partition), when);
      assertEquals(COMPACTED, scene.fixture.records(scene.partition), when);
      assertEquals(List.of(), scene.memory.files(LogFiles.CLEANED), when);
      assertEquals(List.of(), scene.memory.files(LogFiles.SWAP), when);
      scene.memory.kill();
      scene.fixture.start();
      assertEquals(COMPACTED, scene.fixture.records(scene.partition), when);
    }
    assertTrue(refused > 10, "the swap has failed at " + refused + " operations only");
  }

  @Test
  void logThatIsNotSwappedForLackOfSpaceMakesRoom() throws IOException {
    int refused = 0;
    for (int at = 1; ; at++) {
      Scene scene = new Scene();
      scene.disk.fail(Fault.ENOSPC, at, true);
      scene.clean();
      if (!scene.disk.hasFailed()) {
        break;
      }
      boolean hasBegun =
          !scene.memory.files(LogFiles.SWAP).isEmpty()
              || !scene.memory.files(LogFiles.REPLACED).isEmpty();
      if (scene.fixture.state(scene.partition) == LogState.WRITES_REFUSED && !hasBegun) {
        refused++;
        scene.host.elapse(2 * KEPT_MS);
        scene.fixture.shard().tidy();
        assertEquals(1, scene.fixture.log(scene.partition).segmentCount(), "operation " + at);
      }
    }
    assertTrue(refused > 1, "refused " + refused + " times");
  }
}
