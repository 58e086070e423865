package io.gofka.log.journal;

import static io.gofka.log.journal.JournalFormat.PAGE_BYTES;
import static io.gofka.log.journal.JournalRules.MAX_FILE_AGE_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.journal.JournalContent.LogKey;
import io.gofka.log.journal.JournalRules.CreateFiles;
import io.gofka.log.journal.JournalRules.Ending;
import io.gofka.log.journal.JournalRules.Place;
import io.gofka.log.journal.JournalRules.Release;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class JournalRulesTest {
  private static final int SHARDS = 2;

  /** A header and two blocks. */
  private static final int FILE_BYTES = 3 * PAGE_BYTES;

  private final JournalRules rules = new JournalRules(SHARDS);

  @Test
  void journalOpensWhenAllShardsHaveSyncedWhatTheLastRunLeft() {
    assertFalse(rules.onLogsSynced(0, 0, List.of()));
    assertFalse(rules.onLogsSynced(0, 0, List.of()));
    assertFalse(rules.mayEnd());

    assertTrue(rules.onLogsSynced(1, 0, List.of()));
    assertEquals(new CreateFiles(), rules.end());
    assertFalse(rules.takesEntries());

    rules.onEnded(FILE_BYTES, 0);
    assertTrue(rules.takesEntries());
  }

  @Test
  void blocksOfAFullFileAreNeededUntilTheCheckpointEnds() {
    assertEquals(new CreateFiles(), endCheckpoint());
    fillFile();

    assertTrue(rules.maybeSwitch(0));
    assertEquals(new Place(1, PAGE_BYTES, 2, 0), rules.place(PAGE_BYTES));

    assertEquals(new Release(0, FILE_BYTES), endCheckpoint());
    assertEquals(new Place(1, 2 * PAGE_BYTES, 3, 2), rules.place(PAGE_BYTES));
  }

  @Test
  void fileIsNotReusedBeforeItsCheckpointEnds() {
    assertEquals(new CreateFiles(), endCheckpoint());
    fillFile();
    assertTrue(rules.maybeSwitch(0));
    fillFile();

    assertFalse(rules.maybeSwitch(MAX_FILE_AGE_MS));
    assertFalse(rules.takesEntries());

    assertEquals(new Release(0, FILE_BYTES), endCheckpoint());
    assertTrue(rules.maybeSwitch(0));
    assertEquals(new Place(0, PAGE_BYTES, 4, 2), rules.place(PAGE_BYTES));
  }

  @Test
  void oldFileIsCutToItsHeader() {
    assertEquals(new CreateFiles(), endCheckpoint());
    assertEquals(new Place(0, PAGE_BYTES, 0, 0), rules.place(PAGE_BYTES));

    assertFalse(rules.maybeSwitch(MAX_FILE_AGE_MS - 1));
    assertTrue(rules.maybeSwitch(MAX_FILE_AGE_MS));

    assertEquals(new Release(0, PAGE_BYTES), endCheckpoint());
  }

  @Test
  void syncsBeforeAFailureDoNotCountForItsCheckpoint() {
    assertEquals(new CreateFiles(), endCheckpoint());
    fillFile();
    assertTrue(rules.maybeSwitch(0));
    long before = rules.checkpoint();
    assertFalse(rules.onLogsSynced(0, before, List.of()));

    rules.onFailed();

    assertFalse(rules.takesEntries());
    assertFalse(rules.onLogsSynced(1, before, List.of()));
    assertFalse(rules.onLogsSynced(1, rules.checkpoint(), List.of()));
    assertEquals(new CreateFiles(), endCheckpoint());
    assertEquals(new Place(0, PAGE_BYTES, 2, 2), rules.place(PAGE_BYTES));
  }

  @Test
  void unsyncedLogGetsNoEntryUntilALaterCheckpointHasSyncedIt() {
    var log = new LogKey(new UUID(1, 2), 3);
    assertEquals(new CreateFiles(), endCheckpoint());
    rules.expire(0);
    assertTrue(rules.maybeSwitch(0));

    assertFalse(rules.onLogsSynced(0, rules.checkpoint(), List.of(log)));
    assertFalse(rules.takesEntriesOf(log));
    assertTrue(rules.takesEntriesOf(new LogKey(log.topicId(), 4)));
    assertEquals(Set.of(log), rules.unsyncedLogs());
    assertEquals(new Release(0, PAGE_BYTES), endCheckpoint());

    assertTrue(rules.maybeSwitch(MAX_FILE_AGE_MS));
    assertFalse(rules.takesEntriesOf(log));
    assertEquals(new Release(1, PAGE_BYTES), endCheckpoint());
    assertTrue(rules.takesEntriesOf(log));
  }

  private void fillFile() {
    while (rules.takesEntries()) {
      assertTrue(rules.place(PAGE_BYTES).position() < FILE_BYTES);
    }
  }

  private Ending endCheckpoint() {
    for (int shard = 0; shard < SHARDS; shard++) {
      boolean isLast = rules.onLogsSynced(shard, rules.checkpoint(), List.of());
      assertTrue(!isLast || rules.mayEnd());
    }
    Ending ending = rules.end();
    rules.onEnded(FILE_BYTES, 0);
    return ending;
  }
}
