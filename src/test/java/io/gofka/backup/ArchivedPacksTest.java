package io.gofka.backup;

import static io.gofka.backup.BackupFixture.HOUR_MS;
import static io.gofka.backup.restore.Selection.EVERYTHING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.run.Round;
import io.gofka.backup.store.ArchivedPacks;
import io.gofka.backup.store.Backup;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lifecycle rule has moved the packs of 20 rounds to an archive. */
class ArchivedPacksTest {
  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedSource plain = fixture.cluster.log(new TopicPartition("plain", 0));
  private List<String> packs;

  @BeforeEach
  void archive() {
    for (int round = 0; round < 20; round++) {
      plain.produce(false);
      plain.endTransactions();
      assertFalse(warnsAfter(HOUR_MS));
    }
    packs = fixture.bucket.keys().stream().filter(key -> key.endsWith(".pack")).toList();
    packs.forEach(fixture.bucket::archive);
  }

  private boolean warnsAfter(long pauseMs) {
    fixture.cluster.pass(pauseMs);
    Round.Result round = fixture.round();
    assertTrue(round.name().isComplete(), "the point can be restored once the packs are back");
    return ArchivedPacks.areNamedIn(round.point().warnings());
  }

  @Test
  void everyRoundWarnsUntilThePacksAreRestored() {
    assertTrue(warnsAfter(HOUR_MS));
    assertTrue(warnsAfter(1));
    assertTrue(warnsAfter(1));
    packs.forEach(fixture.bucket::restore);
    assertFalse(warnsAfter(1));
  }

  @Test
  void fullRoundEndsTheWarning() {
    assertTrue(warnsAfter(HOUR_MS));
    var _ = fixture.round(new Backup(fixture.storage), SimulatedCluster.ID, true);
    assertFalse(warnsAfter(HOUR_MS));
    fixture.restore(fixture.target(), EVERYTHING);
  }

  @Test
  void restoreChangesNothingUntilEveryPackIsBack() {
    SimulatedTarget target = fixture.target();
    String last = packs.get(17);
    packs.stream().filter(key -> !key.equals(last)).forEach(fixture.bucket::restore);
    var refusal = assertThrows(BackupException.class, () -> fixture.restore(target, EVERYTHING));
    assertEquals(Map.of(), target.topics);
    assertEquals(BackupException.Kind.BACKUP_ARCHIVED, refusal.kind());

    fixture.bucket.restore(last);
    fixture.restore(target, EVERYTHING);
    assertEquals(plain.logEndOffset(), target.topics.get("plain").logs.get(0).end);
  }
}
