package io.gofka.log.shard.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.SyncWaits.Totals;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.message.MeasureLogs.SyncMeasures;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a shard reports of its syncs and its journal. */
class SyncMeasuresTest {
  private static final String LARGE = "x".repeat(128 * 1024);
  private static final int PAGE_BYTES = 4096;

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();
  private final TopicIdPartition orders =
      fixture.create("orders", Map.of("gofka.durability", "fsync"));

  @BeforeEach
  void start() throws IOException {
    fixture.withJournals(1 << 20);
    fixture.start();
  }

  @Test
  void eachAppendCountsForTheSyncThatItWaitsFor() {
    long small = append("a", 3) + append("b", 4);
    long large = append(LARGE, 20) + append(LARGE, 30);
    host.advance(1_000); // The journal notes the segment's end, for which nobody waits.
    host.runAll();

    assertEquals(new Totals(2, 7, small), measured().ofJournal());
    assertEquals(new Totals(2, 50, large), measured().ofSegments());
  }

  @Test
  void appendsThatNeedNoSyncDoNotCount() {
    fixture.configure(orders, Map.of("gofka.durability", "os"));
    append(LARGE, 5);
    fixture.configure(orders, Map.of("gofka.durability", "fsync"));
    host.runAll();

    assertEquals(Totals.NONE, measured().ofSegments());
  }

  @Test
  void minuteOfSlowSyncsIsReported() {
    for (int i = 0; i < 150; i++) {
      append("a", 400);
    }

    assertEquals(400, measured().slowMeanMs());
  }

  @Test
  void sizeOfTheJournalIsThatOfItsFiles() {
    append("a", 0);

    assertEquals(
        disk.content(LogFiles.JOURNAL + 0).length + disk.content(LogFiles.JOURNAL + 1).length,
        measured().journalBytes());
  }

  @Test
  void crashesAndStopsLeaveNoDamage() throws IOException {
    append("a", 0);
    disk.restore(disk.image());
    fixture.start();
    assertFalse(measured().wasJournalDamaged());

    assertTrue(fixture.stop());
    fixture.start();
    assertFalse(measured().wasJournalDamaged());
  }

  @Test
  void damagedBlockIsReported() throws IOException {
    append("a", 0);
    append("b", 0);
    byte[] journal = disk.content(LogFiles.JOURNAL + 0).clone();
    journal[PAGE_BYTES + 100] ^= 1;
    disk.put(LogFiles.JOURNAL + 0, journal);

    fixture.start();

    assertTrue(measured().wasJournalDamaged());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void missingFileIsReported(int file) throws IOException {
    append("a", 0);
    SortedMap<String, byte[]> files = disk.image();
    files.remove(LogFiles.JOURNAL + file);
    disk.restore(files);

    fixture.start();

    assertTrue(measured().wasJournalDamaged());
  }

  @Test
  void batchesThatDoNotContinueTheirLogAreReported() throws IOException {
    append("a", 0);
    append("b", 0);
    SortedMap<String, byte[]> files = disk.image();
    files.keySet().removeIf(name -> !name.startsWith(LogFiles.JOURNAL));
    disk.restore(new TreeMap<>());
    fixture.start();
    append("other", 0);
    assertTrue(fixture.stop());
    files.putAll(disk.image());
    disk.restore(files);

    fixture.start();

    assertEquals(1, disk.files(LogFiles.UNREPLAYED).size());
    assertTrue(measured().wasJournalDamaged());
  }

  @Test
  void lossOfBothFilesIsReportedOnce() throws IOException {
    append("a", 0);
    SortedMap<String, byte[]> files = disk.image();
    files.keySet().removeIf(name -> name.startsWith(LogFiles.JOURNAL));
    disk.restore(files);

    fixture.start();
    assertTrue(measured().wasJournalDamaged());

    disk.kill();
    fixture.start();
    assertFalse(measured().wasJournalDamaged());
  }

  /** Returns the size of the batch. */
  private long append(String value, long syncMs) {
    long before = fixture.log(orders).sizeBytes();
    fixture.append(orders, value);
    host.elapse(syncMs);
    host.runAll();
    return fixture.log(orders).sizeBytes() - before;
  }

  private SyncMeasures measured() {
    List<LogMeasures> answer = new ArrayList<>();
    fixture.shard().measure(MeasureLogs.WITHOUT_PARTITIONS, answer::add);
    return answer.getFirst().directories().getFirst().syncs();
  }
}
