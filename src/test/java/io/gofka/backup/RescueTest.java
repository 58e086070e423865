package io.gofka.backup;

import static io.gofka.backup.BackupFixture.DAY_MS;
import static io.gofka.backup.BackupFixture.HOUR_MS;
import static io.gofka.backup.restore.Selection.EVERYTHING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.backup.format.PointName;
import io.gofka.backup.restore.Selection;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A restore after a slip leads to the lost records, and keeps them. */
class RescueTest {
  private static final TopicPartition PLAIN = new TopicPartition("plain", 0);
  private static final Selection COPY =
      new Selection(
          Set.of("plain"), "", Optional.of("copy"), Set.of(), false, OptionalLong.empty());
  private static final Selection OFFSETS =
      new Selection(
          Set.of(),
          "",
          Optional.empty(),
          Set.of(SimulatedCluster.GROUP),
          false,
          OptionalLong.empty());

  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedCluster cluster = fixture.cluster;
  private final SimulatedSource plain = cluster.log(PLAIN);

  @CanIgnoreReturnValue
  private PointName round() {
    cluster.pass(HOUR_MS);
    return fixture.round().name();
  }

  @CanIgnoreReturnValue
  private PointName roundWithARecord() {
    plain.produceAt(cluster.timestampMs());
    return round();
  }

  private List<String> notes(Selection selection, String part) {
    return fixture.plan(fixture.target(), selection).notes().stream()
        .filter(it -> it.contains(part))
        .toList();
  }

  private void assertHints(PointName... points) {
    assertEquals(
        List.of(points).stream()
            .map(
                it ->
                    "'plain' has lost records sooner than its retention explains. For the last point before, use --at "
                        + Instant.ofEpochMilli(it.timestampMs())
                        + ".")
            .toList(),
        notes(COPY, "--at"));
  }

  @Test
  void planNamesTheLastPointBeforeRecordsWereDeleted() {
    PointName last = roundWithARecord();
    plain.deleteBefore(1);
    for (int i = 0; i < 9; i++) {
      round();
      assertHints(last);
    }
  }

  @Test
  void shortRetentionThatWasTakenBackExplainsNoLoss() {
    round();
    cluster.retentionMs = 5_000;
    PointName first = roundWithARecord();
    plain.deleteBefore(1);
    roundWithARecord();
    plain.deleteBefore(2);
    PointName last = roundWithARecord();
    plain.deleteBefore(3);
    cluster.retentionMs = 7 * DAY_MS;
    round();
    assertHints(first, last);
  }

  @Test
  void ordinaryExpiryRaisesNoHintAndHidesNoLossInAnotherPartition() {
    cluster.retentionMs = 5 * HOUR_MS;
    for (int hour = 0; hour < 12; hour++) {
      plain.deleteBefore(Math.max(0, hour - 4));
      roundWithARecord();
      assertHints();
    }
    SimulatedSource other = cluster.log(new TopicPartition("plain", 1));
    other.produceAt(cluster.timestampMs());
    PointName last = round();
    other.deleteBefore(1);
    round();
    plain.deleteBefore(9);
    round();
    assertHints(last);
  }

  @Test
  void expiryBeforeARetentionWasRaisedRaisesNoHint() {
    cluster.retentionMs = HOUR_MS;
    roundWithARecord();
    plain.deleteBefore(1);
    round();
    cluster.retentionMs = 7 * DAY_MS;
    round();
    assertHints();
  }

  @Test
  void expiryBySizeRaisesNoHint() {
    cluster.retentionBytes = 100;
    IntStream.range(0, 5).forEach(i -> roundWithARecord());
    plain.deleteBefore(2);
    round();
    assertHints();
    assertEquals(1, notes(EVERYTHING, "records of 'plain' at once").size());
  }

  @Test
  void copyUnderAnotherNameKeepsItsRecordsWithoutLimit() {
    cluster.retentionMs = 10_000;
    cluster.retentionBytes = 1;
    roundWithARecord();
    SimulatedTarget target = fixture.target();
    fixture.restore(target, COPY);
    assertEquals("-1", target.topics.get("copy").settings.get("retention.ms"));
    assertEquals("-1", target.topics.get("copy").settings.get("retention.bytes"));
  }

  @Test
  void shortRetentionLeavesAnHourAndThePlanSaysHowToKeepTheRecords() {
    cluster.retentionMs = 10_000;
    long writtenMs = cluster.timestampMs();
    roundWithARecord();
    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    assertEquals(
        target.timestampMs() + HOUR_MS,
        writtenMs + Long.parseLong(target.topics.get("plain").settings.get("retention.ms")));
    String note = notes(EVERYTHING, "records of 'plain' in 1 hour.").toString();
    assertTrue(
        note.contains("gofka configs set topic plain retention.ms=-1 retention.bytes=-1"), note);
  }

  @Test
  void olderRecordsOfAPartitionThatBeginsInALaterPackAlsoGetAnHour() {
    cluster.retentionMs = 10_000;
    roundWithARecord();
    long oldestMs = cluster.timestampMs() - DAY_MS;
    cluster.log(new TopicPartition("plain", 1)).produceAt(oldestMs);
    round();
    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    assertEquals(
        target.timestampMs() + HOUR_MS,
        oldestMs + Long.parseLong(target.topics.get("plain").settings.get("retention.ms")));
  }

  @Test
  void offsetsAloneAreRestoredInARestoredTopicOnlyIfItHasThePointsRecords() {
    cluster.offsets.put(PLAIN, new GroupView.Offset(1, ""));
    cluster.offsets.put(new TopicPartition("plain", 1), new GroupView.Offset(0, ""));
    roundWithARecord();
    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    target.groups.clear();
    fixture.restore(target, OFFSETS);
    assertEquals(Map.of(SimulatedCluster.GROUP, cluster.offsets), target.groups);

    roundWithARecord();
    var other = new SimulatedSource(fixture.random, target.topics.get("plain").id);
    other.produceAt(1);
    other.produceAt(2);
    target.topics.get("plain").logs.get(0).batches.add(other.batches().get(1));
    String refusal =
        assertThrows(BackupException.class, () -> fixture.plan(target, OFFSETS)).getMessage();
    assertTrue(refusal.contains("--at") && refusal.contains("gofka groups reset"), refusal);
  }
}
