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
import io.gofka.backup.restore.RestorePlan;
import io.gofka.backup.run.Round;
import io.gofka.backup.store.Backup;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InLongRuns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hourly rounds that keep three days, in a folder of a machine whose clock jumps. */
@InLongRuns
class WrongClockTest {
  private static final int KEPT_HOURS = 72;
  private static final long YEAR_MS = 365 * DAY_MS;

  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedCluster cluster = fixture.cluster;
  private final SimulatedSource plain = cluster.log(new TopicPartition("plain", 0));
  private final List<PointName> written = new ArrayList<>();

  @BeforeEach
  void useAFolder() {
    fixture.hasOneClock = true;
  }

  /** Also checks that the points of the true three days remain, and the point before. */
  @CanIgnoreReturnValue
  private Round.Result round() {
    plain.produce(false);
    plain.endTransactions();
    cluster.pass(HOUR_MS);
    Round.Result result = fixture.round();
    written.add(result.name());
    var _ = fixture.expire();
    assertTrue(points().size() >= Math.min(written.size(), KEPT_HOURS + 1), "points are lost");
    assertEquals(written.subList(written.size() - points().size(), written.size()), points());
    return result;
  }

  private void rounds(int count) {
    IntStream.range(0, count).forEach(i -> round());
  }

  private List<PointName> points() {
    return List.copyOf(new Backup(fixture.storage).names());
  }

  private void assertExpiryGoesOn() {
    rounds(KEPT_HOURS + 24);
    assertTrue(points().size() <= KEPT_HOURS + 24, points().size() + " points");
    fixture.restore(fixture.target(), BackupFixture.at(points().get(0)));
  }

  @ParameterizedTest
  @ValueSource(longs = {DAY_MS, YEAR_MS, -DAY_MS, -YEAR_MS})
  void threeJumpsCostNoPoint(long jumpMs) {
    rounds(80);
    for (int jump = 0; jump < 3; jump++) {
      cluster.clockErrorMs += jumpMs;
      rounds(2);
    }
    assertExpiryGoesOn();
  }

  @Test
  void roundsThatAlternateBetweenTwoClocksCostNoPoint() {
    for (int hour = 0; hour < 180; hour++) {
      cluster.clockErrorMs = hour % 5 == 1 ? YEAR_MS : 0;
      round();
    }
    assertTrue(points().size() < written.size());
  }

  @Test
  void clockThatRacesAheadOfTheBucketCostsNoPoint() {
    fixture.hasOneClock = false;
    for (int hour = 0; hour < 20; hour++) {
      cluster.clockErrorMs += 30 * DAY_MS;
      round();
    }
  }

  @Test
  void roundAfterTheCorrectionContinuesThePointFromTheFutureAndIsTheLatest() {
    PointName before = round().name();
    cluster.clockErrorMs = YEAR_MS;
    PointName future = round().name();
    cluster.clockErrorMs = 0;
    assertTrue(
        fixture.plan(fixture.target(), EVERYTHING).notes().toString().contains("in the future"));

    cluster.pass(HOUR_MS);
    Round.Result corrected = fixture.round();

    assertEquals(0, corrected.copiedBytes());
    assertTrue(corrected.point().warnings().get(0).contains(future + " is dated in the future"));
    assertEquals(cluster.trueTimestampMs(), corrected.name().timestampMs());
    assertEquals(corrected.name(), fixture.plan(fixture.target(), EVERYTHING).point());
    for (PointName name : List.of(before, future, corrected.name())) {
      assertEquals(name, fixture.plan(fixture.target(), BackupFixture.at(name)).point());
    }
  }

  @Test
  void pointsAndPacksFromTheFutureExpire() {
    cluster.clockErrorMs = YEAR_MS;
    SimulatedSource table = cluster.log(new TopicPartition("table", 0));
    table.produce(false);
    table.endTransactions();
    rounds(2);
    fixture.bucket.put(written.get(0).key() + "." + new UUID(1, 1) + ".tmp", new byte[1]);
    List<String> future = fixture.bucket.keys();
    cluster.clockErrorMs = 0;
    plain.deleteBefore(plain.logEndOffset());

    assertExpiryGoesOn();
    assertEquals(List.of(), fixture.bucket.keys().stream().filter(future::contains).toList());
  }

  /** After a pause of two hours, the clock shows a minute before the last round, or after it. */
  @ParameterizedTest
  @ValueSource(longs = {-60_000, 60_000})
  void tombstoneIsNotMissedWhenTheClockIsSetBackDuringAPause(long shownPauseMs) {
    SimulatedSource table = cluster.log(new TopicPartition("table", 0));
    table.produce("deleted", Optional.of("value"));
    table.produce("kept", Optional.of("value"));
    rounds(2);
    table.produce("deleted", Optional.empty());
    table.produce("new", Optional.of("value"));
    for (int cleaning = 0; cleaning < 2; cleaning++) {
      table.compact(cluster.trueTimestampMs(), cluster.deleteRetentionMs);
      cluster.pass(HOUR_MS);
    }
    cluster.clockErrorMs = shownPauseMs - 2 * HOUR_MS;
    assertTrue(fixture.round().name().isComplete());

    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    assertEquals(
        List.of(1L, 3L),
        target.topics.get("table").logs.get(0).batches.stream()
            .filter(batch -> batch.recordsCount() > 0)
            .map(RecordBatch::baseOffset)
            .toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {10_000, 2 * HOUR_MS})
  void pointsOfTwoCommandsWithDifferentClocksExpire(long behindMs) {
    fixture.hasOneClock = false;
    for (int hour = 0; hour < KEPT_HOURS + 36; hour++) {
      cluster.clockErrorMs = 0;
      round();
      cluster.clockErrorMs = -behindMs;
      written.add(fixture.round().name());
    }
    int hours = points().size() / 2;
    assertTrue(hours > KEPT_HOURS && hours <= KEPT_HOURS + 24, hours + " hours of points");
  }

  @Test
  void planNamesTheOtherPointOfATimeThatTheClockHasShownTwice() {
    cluster.clockErrorMs = 3 * HOUR_MS + 600_000;
    PointName early = round().name();
    round();
    cluster.clockErrorMs = 0;
    round();
    PointName late = round().name();
    round();

    String other = "use --at " + Instant.ofEpochMilli(late.timestampMs());
    var soonAfter = new PointName(0, early.timestampMs() + 60_000, 0, true);
    RestorePlan plan = fixture.plan(fixture.target(), BackupFixture.at(soonAfter));
    assertEquals(early, plan.point());
    assertTrue(plan.notes().toString().contains(other), plan.notes().toString());
    RestorePlan exact = fixture.plan(fixture.target(), BackupFixture.at(early));
    assertFalse(exact.notes().toString().contains("--at"), exact.notes().toString());
  }

  @ParameterizedTest
  @ValueSource(longs = {HOUR_MS, -HOUR_MS})
  void roundDuringWhichTheClockJumpsWritesNoPoint(long jumpMs) {
    cluster.afterReadingGroups = () -> cluster.clockErrorMs = jumpMs;
    String message = assertThrows(BackupException.class, fixture::round).getMessage();
    assertTrue(message.contains("clock"), message);
    assertEquals(List.of(), points());
  }

  /** The other round's packs have no point yet, and are a year old by the clock. */
  @Test
  void packsOfAnotherRoundSurviveAJump() {
    rounds(80);
    for (int hour = 0; hour < 20; hour++) {
      cluster.pass(HOUR_MS);
      var _ = fixture.round();
    }
    PointName other = fixture.round(new Backup(fixture.storage), SimulatedCluster.ID, true).name();
    byte[] point = fixture.bucket.bytes(other.key());
    fixture.bucket.delete(other.key());
    cluster.clockErrorMs = YEAR_MS;
    var _ = fixture.round();

    assertTrue(fixture.expire().points() > 0);
    fixture.bucket.put(other.key(), point);
    fixture.restore(fixture.target(), BackupFixture.at(other));
  }
}
