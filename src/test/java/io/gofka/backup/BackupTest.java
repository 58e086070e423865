package io.gofka.backup;

import static io.gofka.backup.BackupFixture.DAY_MS;
import static io.gofka.backup.BackupFixture.HOUR_MS;
import static io.gofka.backup.restore.Selection.EVERYTHING;
import static io.gofka.mirror.copy.ReformedBatches.seen;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.run.Round;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.Cleanup;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.plan.GroupView;
import io.gofka.platform.bucket.Bucket;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InCi;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** An operator's mistakes, and damage, without other faults. */
class BackupTest {
  private static final TopicPartition PLAIN = new TopicPartition("plain", 0);

  private final BackupFixture fixture = new BackupFixture(1);
  private final SimulatedCluster cluster = fixture.cluster;
  private final SimulatedSource plain = cluster.log(PLAIN);

  @CanIgnoreReturnValue
  private Round.Result roundWithNewRecords() {
    plain.produce(false);
    plain.endTransactions();
    cluster.offsets.put(PLAIN, new GroupView.Offset(plain.logEndOffset(), ""));
    cluster.pass(HOUR_MS);
    return fixture.round();
  }

  private List<String> packs() {
    return fixture.bucket.keys().stream().filter(key -> key.endsWith(".pack")).toList();
  }

  private static Selection topic(String name) {
    return new Selection(Set.of(name), "", Optional.empty(), Set.of(), false, OptionalLong.empty());
  }

  private static void assertRefused(Kind kind, String text, Executable command) {
    BackupException refused = assertThrows(BackupException.class, command);
    assertEquals(kind, refused.kind(), refused.getMessage());
    assertTrue(refused.getMessage().contains(text), refused.getMessage());
  }

  @Test
  void roundWritesOnePackForAllPartitionsOfATopicAndNoneForAQuietTopic() {
    IntStream.range(0, 300).forEach(i -> cluster.addPartition("plain"));
    cluster.topics.get("plain").forEach(log -> log.produce(false));
    assertTrue(fixture.round().name().isComplete());
    assertEquals(1, packs().size());
  }

  @Test
  void topicWithMorePartitionsThanOneRequestMayCreateIsRestored() {
    IntStream.range(0, 10_000).forEach(i -> cluster.addPartition("plain"));
    SimulatedSource last = cluster.log(new TopicPartition("plain", 10_001));
    last.produce(false);
    last.endTransactions();
    var _ = fixture.round();
    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    assertEquals(last.logEndOffset(), target.topics.get("plain").logs.get(10_001).end);
  }

  @Test
  void roundWithoutAHoldWaitsForAnOpenTransactionAndWarnsIfItStaysOpen() {
    cluster.coordinators.refusal = ErrorCode.UNSUPPORTED_VERSION;
    while (plain.lastStableOffset() == plain.logEndOffset()) {
      plain.produce(true);
    }
    assertTrue(fixture.round().point().warnings().get(0).startsWith("A transaction in plain-0"));

    var _ = cluster.pause(5_000).onSuccess(later -> plain.endTransactions());
    Point point = fixture.round().point();
    assertEquals(List.of(), point.warnings());
    assertEquals(
        plain.lastStableOffset(),
        point.topic("plain").orElseThrow().partitions().get(0).endOffset());
  }

  @Test
  void deletedRecordsThatAreBackInTheClusterAreInTheNextPoint() {
    roundWithNewRecords();
    plain.deleteBefore(plain.logEndOffset());
    roundWithNewRecords();
    plain.bringBackDeletedRecords();

    assertTrue(fixture.round().point().warnings().get(0).startsWith("plain-0 was copied again"));
    assertEquals(crcs(plain.batches()), crcs(restoredBatches(PLAIN)));
    assertEquals(0, fixture.round().copiedBytes());
  }

  @Test
  void clusterThatFormsItsBatchesAnewIsCopiedOnce() {
    cluster.reformsBatches = true;
    for (int i = 0; i < 40; i++) {
      IntStream.range(0, 5).forEach(batch -> plain.produce(false));
      cluster.beforeFetch = from -> produceBeyondTheCut(from.partition());
      assertEquals(List.of(), roundWithNewRecords().point().warnings());
      cluster.beforeFetch = from -> {};
      assertEquals(List.of(), fixture.round().point().warnings());
      assertEquals(0, fixture.round().copiedBytes());
    }
    assertEquals(seen(plain.batches()), seen(restoredBatches(PLAIN)));
  }

  private void produceBeyondTheCut(TopicPartition fetched) {
    if (fetched.equals(PLAIN) && fixture.random.nextBoolean()) {
      plain.produce("k", Optional.of("v"));
    }
  }

  @Test
  void clusterThatFormsItsBatchesAnewIsCopiedAgainIfItHasReplacedRecords() {
    cluster.reformsBatches = true;
    roundWithNewRecords();
    plain.truncate();
    plain.settle();
    IntStream.range(0, 20).forEach(batch -> plain.produce(false));

    assertEquals(
        List.of(
            "plain-0 was copied again from its start. The cluster has lost records that earlier points have."),
        roundWithNewRecords().point().warnings());
    assertEquals(seen(plain.batches()), seen(restoredBatches(PLAIN)));
  }

  @Test
  void partitionIsCopiedAgainIfItsLastBatchIsNeededAndDamaged() {
    roundWithNewRecords();
    fixture.storage.put(packs().get(0), new byte[100]);
    plain.truncate();
    plain.settle();
    IntStream.range(0, 20).forEach(batch -> plain.produce(false));

    assertTrue(roundWithNewRecords().point().warnings().get(0).contains("last pack can't be read"));
    assertEquals(seen(plain.batches()), seen(restoredBatches(PLAIN)));
  }

  @Test
  void pointHasNoLostRecordsThoughCompactionHidesTheLoss() {
    var name = new TopicPartition("table", 1);
    SimulatedSource table = cluster.log(name);
    IntStream.range(0, 10).forEach(i -> table.produce(false));
    table.endTransactions();
    var unused = fixture.round();
    table.truncate();
    table.leap(20);
    table.endTransactions();
    unused = fixture.round();

    assertEquals(crcs(table.batches()), crcs(restoredBatches(name)));
    assertEquals(0, fixture.round().copiedBytes());
  }

  /** With {@code delete.retention.ms=0}, and too long for one fetch. */
  private SimulatedSource longCompactedLog(TopicPartition name) {
    cluster.deleteRetentionMs = 0;
    cluster.maxFetchBytes = 400;
    SimulatedSource table = cluster.log(name);
    IntStream.range(0, 100).forEach(i -> table.produce(false));
    table.endTransactions();
    table.compact(cluster.timestampMs(), 0);
    return table;
  }

  @Test
  void copyThatTakesLongerThanTheDeleteRetentionIsConfirmedByASecondPass() {
    var name = new TopicPartition("table", 1);
    SimulatedSource table = longCompactedLog(name);

    assertEquals(List.of(), fixture.round().point().problems());
    assertEquals(crcs(table.batches()), crcs(restoredBatches(name)));
    assertEquals(0, fixture.round().copiedBytes());
  }

  @Test
  void longCopyIsConfirmedByItsRecordsIfTheClusterFormsItsBatchesAnew() {
    cluster.reformsBatches = true;
    var name = new TopicPartition("table", 1);
    SimulatedSource table = longCompactedLog(name);

    assertEquals(List.of(), fixture.round().point().problems());
    assertEquals(seen(table.batches()), seen(restoredBatches(name)));
    assertEquals(0, fixture.round().copiedBytes());
  }

  @Test
  void copyThatNoPassConfirmsIsIncompleteAndIsNotContinued() {
    var name = new TopicPartition("table", 1);
    SimulatedSource table = longCompactedLog(name);
    cluster.beforeFetch =
        from -> {
          if (from.partition().equals(name) && from.offset() == 0) {
            IntStream.range(0, 30).forEach(i -> table.produce(false));
            table.endTransactions();
            table.compact(cluster.timestampMs(), 0);
          }
        };
    assertTrue(fixture.round().point().problems().get(0).contains("copied again in vain"));

    cluster.beforeFetch = from -> {};
    table.compact(cluster.timestampMs(), 0);
    assertEquals(List.of(), fixture.round().point().problems());
    assertEquals(crcs(table.batches()), crcs(restoredBatches(name)));
  }

  private List<RecordBatch> restoredBatches(TopicPartition name) {
    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    return target.topics.get(name.topic()).logs.get(name.partition()).batches;
  }

  private static List<Long> crcs(List<RecordBatch> batches) {
    return batches.stream().map(RecordBatch::crc).toList();
  }

  @Test
  void unreadableTopicMakesPointsIncompleteAndKeepsItsRecords() {
    PointName good = roundWithNewRecords().name();
    cluster.forbidden.add("plain");
    for (int day = 0; day < 10; day++) {
      cluster.pass(DAY_MS);
      assertEquals(
          List.of("Topic 'plain' is incomplete. It can't be read: forbidden."),
          fixture.round().point().problems());
      assertEquals(0, fixture.expire().points());
    }
    assertEquals(good, fixture.plan(fixture.target(), EVERYTHING).point());
    assertEquals(
        new Backup(fixture.storage).names().last(),
        fixture.plan(fixture.target(), topic("table")).point());
    cluster.forbidden.clear();
    assertEquals(0, fixture.round().copiedBytes());
  }

  @Test
  void topicThatIsCreatedAgainDuringARoundDoesNotGetTheOldOffsets() {
    var lossy = new TopicPartition("lossy", 0);
    cluster.log(lossy).produce(false);
    cluster.offsets.put(lossy, new GroupView.Offset(1, ""));
    cluster.afterReadingGroups =
        () -> {
          cluster.offsets.remove(lossy);
          cluster.log(lossy).recreate();
          cluster.log(lossy).produce(false);
          cluster.log(lossy).endTransactions();
        };

    Round.Result result = fixture.round();

    assertEquals(Map.of(), result.point().groups());
    assertEquals(List.of(), result.point().problems());
    assertEquals(crcs(cluster.log(lossy).batches()), crcs(restoredBatches(lossy)));
  }

  @Test
  void halfRestoredTopicMakesThePointIncomplete() {
    PointName good = roundWithNewRecords().name();
    cluster.restoring.add("plain");

    assertEquals(
        List.of("Topic 'plain' is incomplete. Its restore is unfinished; see `gofka mirror`."),
        roundWithNewRecords().point().problems());
    assertEquals(good, fixture.plan(fixture.target(), topic("plain")).point());
    cluster.restoring.clear();
    assertTrue(fixture.round().name().isComplete());
  }

  @Test
  void topicWhoseRestoreBeginsDuringARoundDoesNotPassForComplete() {
    cluster.afterReadingGroups =
        () -> {
          cluster.addPartition("late");
          cluster.restoring.add("late");
        };

    assertFalse(fixture.round().point().topic("late").orElseThrow().isComplete());
    cluster.restoring.clear();
    assertTrue(fixture.round().point().topic("late").orElseThrow().isComplete());
  }

  @Test
  @InCi
  void packsOfDeletedRecordsExpireThoughTheTopicLivesOn() {
    Deque<Long> ends = new ArrayDeque<>();
    for (int hour = 0; hour < 30 * 24; hour++) {
      roundWithNewRecords();
      ends.add(plain.logEndOffset());
      if (ends.size() > 48) {
        plain.deleteBefore(ends.remove());
      }
      var _ = fixture.expire();
    }
    // Two days of retention, three days of points, and the slack of both.
    assertTrue(packs().size() < 7 * 24, packs().size() + " packs");
    fixture.restore(
        fixture.target(), BackupFixture.at(new Backup(fixture.storage).names().first()));
  }

  @Test
  void unreadablePointStopsTheExpiryBeforeAnyDeletion() {
    for (int day = 0; day < 10; day++) {
      roundWithNewRecords();
      cluster.pass(DAY_MS);
    }
    fixture.bucket.put(roundWithNewRecords().name().key(), new byte[40]);
    List<String> before = fixture.bucket.keys();
    assertRefused(Kind.BACKUP_DAMAGED, ".point is damaged", fixture::expire);
    assertEquals(before, fixture.bucket.keys());
    assertRefused(Kind.BACKUP_DAMAGED, "--full", fixture::round);
    assertTrue(
        fixture.round(new Backup(fixture.storage), SimulatedCluster.ID, true).copiedBytes() > 0);
  }

  @Test
  void everyFlippedByteIsRefusedAsDamageAndNothingIsPromoted() {
    roundWithNewRecords();
    for (String key : fixture.bucket.keys()) {
      byte[] good = fixture.bucket.bytes(key);
      for (int at = 0; at < good.length; at++) {
        byte[] bad = good.clone();
        bad[at] ^= 1;
        fixture.bucket.put(key, bad);
        SimulatedTarget target = fixture.target();
        assertRefused(Kind.BACKUP_DAMAGED, key, () -> fixture.restore(target, EVERYTHING));
        target.topics.values().forEach(topic -> assertEquals("COPYING", topic.state.name()));
      }
      fixture.bucket.put(key, good);
    }
  }

  @Test
  void missingPackIsRefusedBeforeAnyChangeAndAnExchangedPackWhenItIsRead() {
    roundWithNewRecords();
    roundWithNewRecords();
    List<String> packs = packs();
    fixture.bucket.put(packs.get(0), fixture.bucket.bytes(packs.get(1)));
    assertRefused(
        Kind.BACKUP_DAMAGED, "another name", () -> fixture.restore(fixture.target(), EVERYTHING));
    fixture.bucket.delete(packs.get(0));
    assertRefused(
        Kind.BACKUP_DAMAGED, ".pack is missing", () -> fixture.plan(fixture.target(), EVERYTHING));
  }

  @Test
  void newerFormatIsRefusedAlsoByAFullRound() {
    String key = roundWithNewRecords().name().key();
    ByteBuffer bytes = ByteBuffer.wrap(fixture.bucket.bytes(key)).putShort(8, (short) 2);
    var crc = new CRC32C();
    crc.update(bytes.array(), 0, bytes.limit() - 4);
    fixture.bucket.put(key, bytes.putInt(bytes.limit() - 4, (int) crc.getValue()).array());
    assertRefused(
        Kind.BACKUP_NEWER, "format version 2", () -> fixture.plan(fixture.target(), EVERYTHING));
    assertRefused(
        Kind.BACKUP_NEWER,
        "format version 2",
        () -> fixture.round(new Backup(fixture.storage), SimulatedCluster.ID, true));
  }

  @Test
  void anotherClustersBackupIsNotContinued() {
    roundWithNewRecords();
    assertRefused(
        Kind.BACKUP_FOREIGN,
        "backup of cluster simulated",
        () -> fixture.round(new Backup(fixture.storage), "other", true));
  }

  @Test
  void existingTopicAndActiveGroupAreRefusedAndAnotherNameAvoidsBoth() {
    roundWithNewRecords();
    SimulatedTarget target = fixture.target();
    target.groupsWithMembers.add(SimulatedCluster.GROUP);
    assertRefused(Kind.REFUSED, "have members: billing", () -> fixture.plan(target, EVERYTHING));
    target.topics.put("plain", new SimulatedTarget.Topic(new UUID(7, 7), 2));
    assertRefused(Kind.REFUSED, "the cluster has 'plain'", () -> fixture.plan(target, EVERYTHING));

    fixture.restore(
        target,
        new Selection(
            Set.of("plain"), "", Optional.of("old"), Set.of(), false, OptionalLong.empty()));
    assertEquals(plain.logEndOffset(), target.topics.get("old").logs.get(0).end);
    assertEquals(Map.of(), target.groups);
  }

  @Test
  void offsetsAloneAreRestoredOnlyInTheSameTopic() {
    roundWithNewRecords();
    var offsets =
        new Selection(
            Set.of(),
            "",
            Optional.empty(),
            Set.of(SimulatedCluster.GROUP),
            false,
            OptionalLong.empty());
    SimulatedTarget target = fixture.target();
    target.topics.put("plain", new SimulatedTarget.Topic(new UUID(7, 7), 2));
    assertRefused(Kind.REFUSED, "created again", () -> fixture.plan(target, offsets));
    target.topics.put("plain", new SimulatedTarget.Topic(plain.leader().topicId(), 2));
    fixture.restore(target, offsets);
    assertEquals(Map.of(SimulatedCluster.GROUP, cluster.offsets), target.groups);
  }

  @Test
  void repeatedRestoreKeepsItsPoint() {
    PointName first = roundWithNewRecords().name();
    SimulatedTarget target = fixture.target();
    target.killedAtWrite = 2;
    assertThrows(SimulatedCluster.Killed.class, () -> fixture.restore(target, EVERYTHING));
    PointName second = roundWithNewRecords().name();
    assertEquals(first, fixture.plan(target, EVERYTHING).point());
    assertRefused(
        Kind.REFUSED, "Leave out --at", () -> fixture.plan(target, BackupFixture.at(second)));
  }

  @Test
  void oldPointGetsALongerRetention() {
    roundWithNewRecords();
    for (long ageMs : List.of(HOUR_MS, 30 * DAY_MS)) {
      var backup = new Backup(fixture.storage);
      var target =
          new SimulatedTarget(fixture.random, backup.read(backup.names().last()).beganMs() + ageMs);
      fixture.restore(target, EVERYTHING);
      assertEquals(
          "" + (ageMs == HOUR_MS ? 7 : 37) * DAY_MS,
          target.topics.get("plain").settings.get("retention.ms"));
    }
  }

  @Test
  void deletedTopicComesFromItsLastPointUntilItIsForgotten() {
    PointName last = roundWithNewRecords().name();
    assertRefused(
        Kind.REFUSED, "newest point has", () -> new Cleanup(fixture.storage).planToForget("plain"));
    cluster.topics.remove("plain");
    var _ = fixture.round();
    assertEquals(last, fixture.plan(fixture.target(), topic("plain")).point());

    new Cleanup(fixture.storage).forget("plain");
    assertEquals(List.of(), packs());
    assertRefused(
        Kind.BACKUP_NOT_FOUND,
        "no topic 'plain'",
        () -> fixture.plan(fixture.target(), topic("plain")));
    fixture.restore(fixture.target(), BackupFixture.at(last));
  }

  @Test
  void forgetKeepsThePacksOfAPointThatAnotherCommandWritesBack() {
    PointName last = roundWithNewRecords().name();
    cluster.topics.remove("plain");
    var _ = fixture.round();
    byte[] unchanged = fixture.bucket.bytes(last.key());
    fixture.afterPut =
        () -> {
          fixture.afterPut = () -> {};
          fixture.bucket.put(last.key(), unchanged);
        };
    var cleanup = new Cleanup(fixture.storage);

    assertRefused(Kind.UNFINISHED, "Run this command again", () -> cleanup.forget("plain"));
    fixture.restore(fixture.target(), BackupFixture.at(last));
    cleanup.forget("plain");
    assertEquals(List.of(), packs());
  }

  @Test
  void longRoundKeepsThePacksOfPointsThatWereWrittenMeanwhile() {
    for (int day = 0; day < 10; day++) {
      roundWithNewRecords();
      cluster.pass(DAY_MS);
    }
    var slow = new Backup(fixture.storage);
    PointName other = fixture.round(new Backup(fixture.storage), SimulatedCluster.ID, true).name();
    cluster.pass(2 * DAY_MS);
    var _ = fixture.round(slow, SimulatedCluster.ID, false);

    assertTrue(fixture.expire().points() > 0);
    fixture.restore(fixture.target(), BackupFixture.at(other));
  }

  @Test
  void roundWithoutKeepTakesTheTimeOfTheLastRound() {
    fixture.keepMs = OptionalLong.empty();
    assertEquals(7 * DAY_MS, roundWithNewRecords().point().keepMs());
    fixture.keepMs = OptionalLong.of(90 * DAY_MS);
    roundWithNewRecords();
    fixture.keepMs = OptionalLong.empty();
    Point full = fixture.round(new Backup(fixture.storage), SimulatedCluster.ID, true).point();
    assertEquals(90 * DAY_MS, full.keepMs());
  }

  @Test
  void topicThatIsCopiedAgainWhileTheUserConfirmsIsNotForgotten() {
    roundWithNewRecords();
    List<SimulatedSource> logs = cluster.topics.remove("plain");
    var _ = fixture.round();
    var cleanup = new Cleanup(fixture.storage);
    assertEquals(1, cleanup.planToForget("plain").points());
    cluster.topics.put("plain", logs);
    PointName again = roundWithNewRecords().name();
    List<String> before = packs();

    assertRefused(Kind.REFUSED, "newest point has", () -> cleanup.forget("plain"));
    fixture.bucket.delete(again.key());
    assertRefused(Kind.REFUSED, "is copying topic 'plain'", () -> cleanup.forget("plain"));
    assertEquals(before, packs());
  }

  @Test
  void roundNoticesAMissingPackWithinAnHourAndCopiesTheTopicAgain() {
    roundWithNewRecords();
    fixture.bucket.delete(packs().get(0));
    List<String> warnings = roundWithNewRecords().point().warnings();

    SimulatedTarget target = fixture.target();
    fixture.restore(target, EVERYTHING);
    assertEquals(plain.logEndOffset(), target.topics.get("plain").logs.get(0).end);
    assertTrue(
        warnings.toString().contains(".pack is missing. It was copied again"), "" + warnings);
  }

  @Test
  void planNamesTheLastPointBeforeATopicWasCreatedAgain() {
    IntStream.range(0, 5).forEach(i -> roundWithNewRecords());
    PointName last = roundWithNewRecords().name();
    cluster.topics.remove("plain");
    var _ = fixture.round();
    cluster.topics.put("plain", List.of(new SimulatedSource(fixture.random, new UUID(9, 9))));
    IntStream.range(0, 4).forEach(i -> roundWithNewRecords());

    assertNote("'plain' was created again. For the earlier topic, use --at " + time(last) + ".");
  }

  @Test
  void planNamesTheLastPointBeforeARetentionWasShortened() {
    IntStream.range(0, 5).forEach(i -> roundWithNewRecords());
    PointName last = roundWithNewRecords().name();
    assertEquals(
        List.of(),
        fixture.plan(fixture.target(), topic("plain")).notes().stream()
            .filter(it -> it.contains("--at"))
            .toList());
    cluster.retentionMs = 360_000;
    IntStream.range(0, 5).forEach(i -> roundWithNewRecords());

    assertNote(
        "'plain' had retention.ms=604800000 before, and has 360000 in this point. For the earlier setting and records, use --at "
            + time(last)
            + ".");
  }

  private void assertNote(String note) {
    List<String> notes = fixture.plan(fixture.target(), topic("plain")).notes();
    assertTrue(notes.contains(note), notes.toString());
  }

  private static Instant time(PointName point) {
    return Instant.ofEpochMilli(point.timestampMs());
  }

  @Test
  void planNamesTopicsThatGetFewerReplicas() {
    roundWithNewRecords();
    SimulatedTarget target = fixture.target();
    target.brokers = 1;
    assertEquals(
        "The cluster has only 1 broker, so these topics get fewer replicas than they had: plain.",
        fixture.plan(target, topic("plain")).notes().get(0));
  }

  @Test
  void damagedPointNamesTheLastPointBefore() {
    PointName good = roundWithNewRecords().name();
    fixture.bucket.put(roundWithNewRecords().name().key(), new byte[40]);
    assertRefused(
        Kind.BACKUP_DAMAGED,
        "For the point before, use --at " + time(good),
        () -> fixture.plan(fixture.target(), EVERYTHING));
  }

  @Test
  void objectsThatWouldFillTheHeapAreRefused() throws IOException {
    String key = roundWithNewRecords().name().key();
    var huge = new Bucket.Entry(key, 3L << 40, 0);
    assertRefused(Kind.BACKUP_DAMAGED, "-Xmx", () -> fixture.storage.get(huge));

    // The point's first string is a run of zeros, which zlib makes a thousand times smaller.
    var object = new ByteArrayOutputStream();
    object.write(fixture.bucket.bytes(key), 0, 14 + key.length());
    try (var out = new DataOutputStream(new DeflaterOutputStream(object))) {
      out.writeInt(Integer.MAX_VALUE);
      byte[] zeros = new byte[1 << 20];
      for (long bytes = 0; bytes <= Runtime.getRuntime().maxMemory() / 8; bytes += zeros.length) {
        out.write(zeros);
      }
    }
    var crc = new CRC32C();
    crc.update(object.toByteArray());
    new DataOutputStream(object).writeInt((int) crc.getValue());
    fixture.bucket.put(key, object.toByteArray());
    assertRefused(Kind.BACKUP_DAMAGED, "-Xmx", () -> fixture.plan(fixture.target(), EVERYTHING));
  }
}
