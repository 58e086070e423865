package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.log.Interception;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What each of many partitions costs in operations of the disk. */
@ExtendWith(QuietRecovery.class)
class ManyLogsBudgetTest {
  private static final int PARTITIONS = ShardClosing.MANY_LOGS;

  /** Calls that need no system call, and closing, which follows from opening. */
  private static final Set<String> FREE =
      Set.of("description", "isSyncing", "requireRoom", "retain", "release", "hashCode", "equals");

  private final MemoryDisk memory = new MemoryDisk();
  private final Map<String, Integer> calls = new TreeMap<>();
  private final ShardFixture fixture = new ShardFixture(counted(Disk.class, memory, ""));
  private final TopicImage topic = ShardFixture.topic("topic", PARTITIONS);

  private <T> T counted(Class<T> type, T real, String prefix) {
    return Interception.of(
        type,
        real,
        (method, arguments, result) -> {
          if (!FREE.contains(method)) {
            calls.merge(prefix + method, 1, Integer::sum);
          }
          return result instanceof DiskFile file ? counted(DiskFile.class, file, "file.") : result;
        });
  }

  @BeforeEach
  void start() throws IOException {
    fixture.change(topic, Map.of());
    fixture.start();
  }

  private void fill(String value) {
    for (int i = 0; i < PARTITIONS; i++) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(topic.partition(i), value));
    }
  }

  private void stop() {
    assertTrue(fixture.stop());
    assertTrue(fixture.shard().isAllDurable());
  }

  /** The calls for each partition. A few calls for the whole directory are rounded away. */
  private void assertEach(String expected) {
    Map<String, Integer> each = new TreeMap<>();
    calls.forEach((method, count) -> each.put(method, (count + PARTITIONS - 5) / PARTITIONS));
    each.values().removeIf(count -> count == 0);
    assertEquals("{" + expected + "}", each.toString());
  }

  @Test
  void firstRecordCreatesAFolderWithThreeFilesAndSyncsNothing() {
    calls.clear();
    fill("value");
    assertEach("createFolder=1, file.size=1, file.write=1, isFolder=1, open=1, write=2");
  }

  @Test
  void firstRecordOfOneOfManyNewPartitionsCreatesNoFile() {
    TopicImage added = ShardFixture.topic("added", PARTITIONS);
    calls.clear();
    int tasks = fixture.host().workerTasks();
    fixture.change(added, Map.of());
    fixture.host().runAll();
    assertEach("createFolder=1, isFolder=1, open=1, write=2");
    assertEquals(
        tasks + PARTITIONS / ShardNewFolders.CREATED_AT_ONCE, fixture.host().workerTasks());

    calls.clear();
    for (int i = 0; i < PARTITIONS; i++) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(added.partition(i), "value"));
    }
    assertEach("file.size=1, file.write=1, open=1");
  }

  @Test
  void fewNewPartitionsCostNoCall() {
    calls.clear();
    fixture.change(ShardFixture.topic("added", PARTITIONS - 1), Map.of());
    fixture.host().runAll();
    assertEquals(Map.of(), calls);
  }

  @Test
  void stopWithShortTailsSyncsOnlyTheSegmentAndWritesOneFile() {
    fill("value");
    calls.clear();
    stop();
    assertEach("file.sync=1, file.write=1, openToWrite=1");
    assertEquals(1, calls.get("syncTogether"));
  }

  @Test
  void stopWithLongTailsSyncsOnlyTheSegment() {
    fill("v".repeat(33 * 1024));
    calls.clear();
    stop();
    assertEach("file.sync=1, rename=2, write=3");
    assertEquals(1, calls.get("syncTogether"));
  }

  @Test
  void startAfterACleanStopReadsTwoSmallFilesAndTheShortTail() throws IOException {
    fill("value");
    stop();
    calls.clear();
    fixture.start();
    assertEach("file.read=2, list=1, open=2, readStart=2, size=1");
  }

  @Test
  void stopWithoutNewRecordsTouchesNoFile() throws IOException {
    fill("value");
    stop();
    fixture.start();
    calls.clear();
    stop();
    assertEquals(Map.of(), calls);
  }

  private void startWithFsync() throws IOException {
    fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    fixture.change(topic, Map.of("gofka.durability", "fsync"));
    fixture.start();
  }

  @Test
  void stopOfJournaledLogsSharesItsSyncAndWritesNoIndex() throws IOException {
    startWithFsync();
    fill("value");
    calls.clear();
    stop();
    assertEach("file.sync=1, file.write=1, openToWrite=1");
    assertEquals(1, calls.get("syncTogether"));
  }

  @Test
  void startAfterAKillSharesTheSyncOfJournaledLogs() throws IOException {
    startWithFsync();
    fill("value");
    memory.kill();
    calls.clear();
    fixture.start();
    assertEquals(1, calls.get("syncTogether"));
    calls.keySet().retainAll(Set.of("file.sync", "syncFolder", "replace", "replaceEventually"));
    assertEach("file.sync=1");
  }

  @Test
  void roundOfTidyingGivesAtMost32SyncedLogsARecoveryPoint() {
    fixture.change(topic, Map.of("gofka.durability", "fsync"));
    fill("first");
    fill("second");
    assertEquals(List.of(), memory.files(LogFiles.INDEX));

    for (int round = 1; round <= 2; round++) {
      fixture.shard().tidy();
      fixture.host().runAll();
      assertEquals(32 * round, memory.files(LogFiles.INDEX).size());
    }
  }

  @Test
  void deletedPartitionsShareSyncsAndTimers() {
    fill("value");
    int timers = fixture.host().timers();
    calls.clear();
    fixture.delete(topic.partition(0));
    fixture.host().runAll();
    assertEach("isFolder=1, rename=1");
    assertEquals(timers + 1, fixture.host().timers());

    ManualShardHost host = fixture.host();
    host.advance(60_000);
    assertEquals(1, host.workBeside(), "one folder is deleted at a time");
    host.runAll();
    assertEquals(0, memory.files("").size());
  }
}
