package io.gofka.backup;

import static io.gofka.backup.BackupFixture.DAY_MS;
import static io.gofka.backup.BackupFixture.HOUR_MS;
import static io.gofka.backup.restore.Selection.EVERYTHING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.backup.format.PointName;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.Cleanup;
import io.gofka.backup.store.Cleanup.IfInUse;
import io.gofka.backup.store.DiskFullException;
import io.gofka.backup.store.RoundAttempts;
import io.gofka.backup.store.Storage;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Rounds, expiry and {@code forget} in a storage that has no room. */
class FullStorageTest {
  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedCluster cluster = fixture.cluster;
  private final SimulatedSource plain = cluster.log(new TopicPartition("plain", 0));
  private final Storage disk = new SmallStorage();
  private long capacityBytes = Long.MAX_VALUE;
  private Predicate<String> isRefused = key -> false;

  private final class SmallStorage implements Storage {
    @Override
    public void put(String key, byte[] bytes) {
      if (isRefused.test(key) || usedBytes() + bytes.length > capacityBytes) {
        throw new DiskFullException("No space left on device");
      }
      fixture.storage.put(key, bytes);
    }

    @Override
    public Optional<byte[]> get(Bucket.Entry object) {
      return fixture.storage.get(object);
    }

    @Override
    public List<Bucket.Entry> objects(String folder) {
      return fixture.storage.objects(folder);
    }

    @Override
    public List<String> folders(String folder) {
      return fixture.storage.folders(folder);
    }

    @Override
    public void delete(String key) {
      fixture.storage.delete(key);
    }
  }

  private long usedBytes() {
    return fixture.bucket.keys().stream().mapToLong(key -> fixture.bucket.bytes(key).length).sum();
  }

  private List<String> packs() {
    return fixture.bucket.keys().stream().filter(key -> key.endsWith(".pack")).toList();
  }

  private List<PointName> points() {
    return List.copyOf(new Backup(disk).names());
  }

  @CanIgnoreReturnValue
  private PointName round(String clusterId) {
    plain.produce(false);
    plain.endTransactions();
    return new RoundAttempts(disk, fixture.keepMs, cluster)
        .run(backup -> fixture.round(backup, clusterId, false))
        .name();
  }

  @CanIgnoreReturnValue
  private PointName round() {
    return round(SimulatedCluster.ID);
  }

  private void dailyRounds(int count) {
    for (int day = 0; day < count; day++) {
      cluster.pass(DAY_MS);
      plain.deleteBefore(plain.logEndOffset());
      round();
    }
  }

  private void assertAllPointsRestore() {
    points().forEach(point -> fixture.restore(fixture.target(), BackupFixture.at(point)));
  }

  @Test
  void oldPointsGoAndRoundsGoOn() {
    dailyRounds(12);
    capacityBytes = usedBytes();
    fixture.keepMs = OptionalLong.of(2 * DAY_MS);
    dailyRounds(1);
    assertEquals(7, points().size(), "two days, three pauses, the point before, and the new point");
    dailyRounds(30);
    assertAllPointsRestore();
  }

  @Test
  void failedRoundsLeaveNoPackAndKeepTheLastCompletePoint() {
    PointName only = round();
    List<String> before = fixture.bucket.keys();
    isRefused = key -> PointName.of(key).isPresent();
    for (int day = 0; day < 10; day++) {
      cluster.pass(DAY_MS);
      assertTrue(
          assertThrows(DiskFullException.class, this::round).getMessage().contains("--keep"));
      assertEquals(before, fixture.bucket.keys());
    }
    assertEquals(only, fixture.plan(fixture.target(), EVERYTHING).point());
  }

  @Test
  void pointWhosePutHasFailedAndTakenEffectKeepsItsPacks() {
    round();
    fixture.afterPut =
        () -> {
          if (points().size() == 2) {
            throw new BucketException("The answer is lost.");
          }
        };
    assertThrows(BackupException.class, this::round);
    assertEquals(2, points().size());
    assertAllPointsRestore();
  }

  @Test
  void nothingExpiresInTheBackupOfAnotherCluster() {
    dailyRounds(12);
    capacityBytes = usedBytes();
    assertThrows(BackupException.class, () -> round("another"));
    assertEquals(12, points().size());
  }

  /** The pack has the number of the next round's pack, in the same chain. */
  private String packOfAKilledRound() {
    List<String> before = packs();
    fixture.bucket.delete(round().key());
    return packs().stream().filter(key -> !before.contains(key)).findAny().orElseThrow();
  }

  @Test
  void packOfAKilledRoundMakesRoomOnceBothClocksSayThatItIsADayOld() {
    round();
    cluster.pass(5 * DAY_MS);
    String pack = packOfAKilledRound();
    capacityBytes = usedBytes();
    cluster.pass(23 * HOUR_MS);
    cluster.clockErrorMs = 30 * DAY_MS;
    assertThrows(DiskFullException.class, this::round);
    assertTrue(packs().contains(pack));

    cluster.pass(2 * HOUR_MS);
    assertThrows(DiskFullException.class, this::round);
    assertFalse(packs().contains(pack));
    assertAllPointsRestore();
  }

  @Test
  void packOfAKilledRoundExpiresThoughItsTopicKeepsAllRecords() {
    round();
    String pack = packOfAKilledRound();
    for (int day = 0; day < 12; day++) {
      cluster.pass(DAY_MS);
      round();
      var _ = fixture.expire();
    }
    assertFalse(packs().contains(pack));
    assertAllPointsRestore();
  }

  @Test
  void packsBeforeAMissingPackStay() {
    for (int round = 0; round < 4; round++) {
      cluster.pass(DAY_MS);
      round();
    }
    fixture.bucket.delete(packs().get(2));
    cluster.pass(2 * DAY_MS);
    var _ = new Cleanup(disk).forgetBefore(points().get(3), cluster);
    assertEquals(1, points().size());
    assertEquals(3, packs().size());
  }

  @Test
  void lastCompletePointThatIsAnHourOldIsNeverAmongTheOldPoints() {
    dailyRounds(3);
    assertEquals(
        points().subList(0, 1),
        Cleanup.pointsBefore(new Backup(disk), Long.MAX_VALUE, false, cluster));
    cluster.forbidden.add("plain");
    dailyRounds(2);
    assertEquals(
        points().subList(0, 2),
        Cleanup.pointsBefore(new Backup(disk), Long.MAX_VALUE, false, cluster));
  }

  @Test
  void pointsThatAnUnreadableTopicKeepsIncompleteCanBeDeletedByForce() {
    cluster.forbidden.add("table");
    dailyRounds(5);
    assertEquals(List.of(), Cleanup.pointsBefore(new Backup(disk), Long.MAX_VALUE, false, cluster));
    assertEquals(
        points().subList(0, 3),
        Cleanup.pointsBefore(new Backup(disk), Long.MAX_VALUE, true, cluster));
  }

  @Test
  void topicThatIsTooSmallToMakeRoomForAPointKeepsItsPacks() {
    round();
    capacityBytes = usedBytes();
    assertThrows(DiskFullException.class, () -> new Cleanup(disk).forget("plain", IfInUse.FORCE));
    assertAllPointsRestore();
  }

  @Test
  void topicIsForgottenWithoutAFreeByte() {
    for (int round = 0; round < 40; round++) {
      cluster.pass(HOUR_MS);
      round();
    }
    capacityBytes = usedBytes();
    new Cleanup(disk).forget("plain", IfInUse.FORCE);
    assertEquals(List.of(), packs());
    assertAllPointsRestore();
  }

  @Test
  void runningRoundKeepsNoPointWhosePacksWereForgotten() {
    round();
    fixture.afterPut =
        () -> {
          fixture.afterPut = () -> {};
          new Cleanup(disk).forget("plain", IfInUse.FORCE);
        };
    assertTrue(assertThrows(BackupException.class, this::round).getMessage().contains("forget"));
    assertEquals(1, points().size());
    round();
    assertAllPointsRestore();
  }
}
