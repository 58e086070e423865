package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalScan;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.BrokenFolderDisk;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two logs have a record that only the journal has synced. The disk then fails for the first. */
class SavedEntriesTest {
  private static final int PAGE_BYTES = 4096;
  private static final Map<String, String> FSYNC = Map.of("gofka.durability", "fsync");

  private final MemoryDisk memory = new MemoryDisk();
  private final BrokenFolderDisk disk = new BrokenFolderDisk(memory);
  private final ShardFixture fixture = new ShardFixture(disk);
  private TopicIdPartition broken;
  private TopicIdPartition healthy;

  @BeforeEach
  void breakTheFirstLog() throws IOException {
    fixture.withJournals(1 << 20);
    fixture.start();
    broken = fixture.create("broken", FSYNC);
    healthy = fixture.create("healthy", FSYNC);
    fixture.host().runAll();
    append(broken, "precious");
    append(healthy, "secret");
    disk.breakFolder(broken.toString());
  }

  @Test
  void otherRecordsLeaveTheJournalWithinTwoHoursOfAFailedSync() throws IOException {
    passMinutes(120);

    assertEquals(List.of(), journalFilesWith("secret"));
    assertEquals(List.of(LogFiles.SAVED_ENTRIES), journalFilesWith("precious"));
    disk.mend();
    restartWithoutTheRecordsOfTheBrokenLog();
    assertEquals(List.of("0=precious"), fixture.records(broken));
  }

  @Test
  void otherLogsUseTheJournalWhileALogCannotBeOpened() throws IOException {
    restartWithoutTheRecordsOfTheBrokenLog();
    passMinutes(2);

    append(healthy, "later");

    assertEquals(LogState.UNOPENED, fixture.state(broken));
    assertEquals(List.of(), journalFilesWith("secret"));
    assertEquals(List.of(LogFiles.JOURNAL + 0), journalFilesWith("later"));
  }

  @Test
  void logThatOpensAfterSeveralStartsGetsItsRecordsAndTheJournalBack() throws IOException {
    for (int start = 0; start < 3; start++) {
      restartWithoutTheRecordsOfTheBrokenLog();
      passMinutes(2);
    }

    disk.mend();
    passMinutes(5);
    append(broken, "first");

    assertEquals(List.of("0=precious", "1=first"), fixture.records(broken));
    assertEquals(List.of(), memory.files(LogFiles.SAVED_ENTRIES));
    append(broken, "later");
    assertFalse(journalFilesWith("later").isEmpty());
  }

  @Test
  void cleanStopKeepsTheSavedEntries() throws IOException {
    restartWithoutTheRecordsOfTheBrokenLog();
    passMinutes(2);
    assertTrue(fixture.stop());

    disk.mend();
    fixture.start();

    assertEquals(List.of("0=precious"), fixture.records(broken));
  }

  @Test
  void savedEntriesGoWithTheirTopic() throws IOException {
    restartWithoutTheRecordsOfTheBrokenLog();
    passMinutes(2);

    fixture.delete(broken);
    passMinutes(120);

    assertEquals(List.of(), journalFilesWith("precious"));
  }

  @Test
  void damageOfTheJournalIsNotForgottenBySaving() throws IOException {
    append(healthy, "behind the damage");
    byte[] journal = memory.content(LogFiles.JOURNAL + 0).clone();
    journal[2 * PAGE_BYTES + 40] ^= 1;
    memory.put(LogFiles.JOURNAL + 0, journal);
    restartWithoutTheRecordsOfTheBrokenLog();

    passMinutes(2);

    assertEquals(List.of(), journalFilesWith("behind the damage"));
    assertTrue(JournalScan.read(memory).isDamaged());
  }

  @Test
  void damageAndLossOfTheSavedEntriesAreNoticed() throws IOException {
    passMinutes(120);
    assertFalse(JournalScan.read(memory).isDamaged());
    byte[] whole = memory.content(LogFiles.SAVED_ENTRIES).clone();

    memory.flip(LogFiles.SAVED_ENTRIES, PAGE_BYTES + 100, 0);
    assertTrue(JournalScan.read(memory).isDamaged());
    memory.put(LogFiles.SAVED_ENTRIES, Arrays.copyOf(whole, whole.length - PAGE_BYTES));
    assertTrue(JournalScan.read(memory).isDamaged());
    memory.delete(LogFiles.SAVED_ENTRIES);
    assertTrue(JournalScan.read(memory).isDamaged());
  }

  private void append(TopicIdPartition partition, String value) {
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, value));
  }

  private void passMinutes(int count) {
    for (int second = 0; second < count * 60; second++) {
      fixture.host().advance(1_000);
      fixture.host().runAll();
    }
  }

  private void restartWithoutTheRecordsOfTheBrokenLog() throws IOException {
    SortedMap<String, byte[]> files = memory.image();
    files.put(LogFiles.segment(broken.toString(), 0), new byte[0]);
    memory.restore(files);
    fixture.start();
  }

  private List<String> journalFilesWith(String text) {
    return memory.files("").stream()
        .filter(name -> name.startsWith(LogFiles.JOURNAL))
        .filter(
            name -> new String(memory.content(name), StandardCharsets.ISO_8859_1).contains(text))
        .toList();
  }
}
