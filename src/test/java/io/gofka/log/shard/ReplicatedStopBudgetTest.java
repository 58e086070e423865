package io.gofka.log.shard;

import static io.gofka.log.shard.StoppingReplicas.LONG_VALUE;
import static io.gofka.log.shard.StoppingReplicas.SHORT_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Interception;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Which of many replicated logs make the device flush its cache at a stop. */
@ExtendWith(QuietRecovery.class)
class ReplicatedStopBudgetTest {
  private final List<String> synced = new ArrayList<>();
  private boolean reportsErrors = true;
  private StoppingReplicas replicas;

  @BeforeEach
  void start() throws IOException {
    replicas = new StoppingReplicas(broker -> counted(broker.disk()), SHORT_VALUE, LONG_VALUE);
  }

  @AfterEach
  void stop() {
    replicas.cluster.stop();
  }

  private Disk counted(Disk disk) {
    return Interception.of(
        Disk.class,
        disk,
        (method, arguments, result) -> {
          if (method.equals("syncFolder")) {
            synced.add((String) arguments[0]);
          }
          if (result instanceof DiskFile file) {
            return counted(file, (String) arguments[0]);
          }
          return method.equals("reportsErrorsTogether") ? reportsErrors : result;
        });
  }

  private DiskFile counted(DiskFile file, String name) {
    return Interception.of(
        DiskFile.class,
        file,
        (method, arguments, result) -> {
          if (method.equals("sync")) {
            synced.add(name);
          }
          return result instanceof DiskFile retained ? counted(retained, name) : result;
        });
  }

  private void assertStopSyncsSegmentsOf(String... folders) {
    synced.clear();
    assertTrue(replicas.stopsCleanly());
    assertEquals(
        List.of(folders).stream().map(folder -> LogFiles.segment(folder, 0)).toList(),
        synced.stream().sorted().toList());
  }

  @Test
  void logsInSyncNeedOnlyTheSharedSync() {
    assertStopSyncsSegmentsOf();
  }

  @Test
  void logsThatWereHandedOverNeedOnlyTheSharedSync() {
    replicas.handOver();
    assertStopSyncsSegmentsOf();
  }

  @Test
  void lastReplicasInSyncNeedOnlyTheSharedSync() {
    replicas.isolate();
    replicas.partitions.forEach(partition -> replicas.cluster.lead(partition.topic(), 1, 1, 1));
    assertStopSyncsSegmentsOf();
  }

  @Test
  void logWithAnUncopiedRecordIsSyncedByItself() {
    replicas.isolate();
    replicas.cluster.append(replicas.partitions.get(0), 1, "uncopied");
    assertStopSyncsSegmentsOf("t0-0");
  }

  @Test
  void eachLogIsSyncedIfTheSharedSyncReportsNoErrors() {
    reportsErrors = false;
    assertStopSyncsSegmentsOf("t0-0", "t1-0");
  }
}
