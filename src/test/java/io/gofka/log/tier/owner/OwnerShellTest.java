package io.gofka.log.tier.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.ClaimBucket;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.metadata.record.ToRecord;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.platform.bucket.BucketException;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredPartition;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.support.InLongRuns;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single situations. In each, the {@link SharedBucket} also refuses every early deletion. */
@ExtendWith(QuietLogs.class)
@InLongRuns
class OwnerShellTest {
  private final World world = new World(1, false, 5_000_000);
  private final SharedBucket bucket = new SharedBucket(world);
  private final BucketCluster original = new BucketCluster(bucket, "original");

  private void passDelays(double count) {
    world.runUntil(world.nowMicros() + (long) (count * BucketCluster.DELAY_MICROS));
  }

  private void fill() {
    original.create("t");
    passDelays(0.01);
    IntStream.range(0, 3).forEach(i -> original.upload("t", 10));
    assertEquals(9, bucket.uploads().size());
  }

  private BucketCluster startedCopy() {
    BucketCluster copy = original.copy();
    copy.start();
    passDelays(0.01);
    return copy;
  }

  @Test
  void clusterWithoutTieredTopicsPutsNothing() {
    passDelays(1);
    assertEquals(List.of(), bucket.keys());
  }

  @Test
  void expiredObjectsGoAfterTheDelayAlsoWhileUploadsAndRestartsGoOn() {
    fill();
    Set<String> expired = bucket.uploads();
    for (int i = 0; i < 15; i++) {
      original.upload("t", 1);
      original.restart(1 + i % 2);
      passDelays(0.11);
    }
    expired.retainAll(bucket.uploads());
    assertEquals(Set.of(), expired);
  }

  @Test
  void lostManifestThatIsReplacedRaisesNoAlarmAndOnlyDelaysTheDeletions() {
    fill();
    passDelays(0.6);
    bucket.uploads().stream()
        .filter(key -> key.endsWith(".manifest"))
        .forEach(key -> bucket.put(key, new byte[1]));
    original.upload("t", 1);
    for (int i = 0; i < 200; i++) {
      passDelays(0.01);
      assertEquals("", original.owner(1).problem() + original.owner(2).problem());
    }
    assertEquals(original.needed(), bucket.uploads());
  }

  @Test
  void outageAndDowntimeRaiseNoAlarmAndDoNotCount() {
    fill();
    original.delete("t");
    bucket.isDown = true;
    passDelays(2);
    original.stop();
    bucket.isDown = false;
    passDelays(2);
    original.start();
    passDelays(0.9);
    assertEquals(0, bucket.deletedObjects);
    passDelays(0.4);
    assertEquals(Set.of(), bucket.uploads());
  }

  @Test
  void deletedFolderIsTakenBackUntilItsEmptyingBegins() {
    fill();
    String folder = original.folder("t");
    original.delete("t");
    passDelays(1);
    original.restore("t", original, folder);
    passDelays(3);
    assertEquals(original.needed(), bucket.uploads());
    original.delete("t");
    passDelays(1.3);
    var refused = assertThrows(ApiException.class, () -> original.restore("t", original, folder));
    assertEquals(ErrorCode.POLICY_VIOLATION, refused.errorCode());
  }

  @Test
  void deletedFolderIsEmptiedAgainBeforeItIsForgottenAndOtherFoldersStay() {
    fill();
    String folder = original.folder("t");
    bucket.put(folder + "0/0/unknown", new byte[1]);
    original.delete("t");
    passDelays(2);
    bucket.put(folder + "/0/late", new byte[1]);
    passDelays(3);
    assertEquals(Set.of(folder + "0/0/unknown"), bucket.uploads());
    assertFalse(original.image.tiers().usesBucket());
  }

  @Test
  void originalThatReturnsWithinTheDelayBlocksTheCopyForGood() {
    fill();
    original.stop();
    BucketCluster copy = startedCopy();
    copy.delete("t");
    passDelays(0.95);
    assertFalse(copy.hasConflict());
    original.start();
    passDelays(0.01);
    original.upload("t", 10);
    assertTrue(original.owner(1).problem().contains("`gofka tiered claim`"));
    original.stop();
    passDelays(10);
    assertTrue(copy.hasConflict());
    assertEquals(12, bucket.uploads().size());
  }

  @Test
  void runningOriginalBlocksACopyThatHasClaimed() {
    fill();
    BucketCluster copy = startedCopy();
    copy.upload("t", 1);
    passDelays(2);
    var claimed = copy.claim();
    passDelays(3);
    assertTrue(claimed.succeeded() && copy.hasConflict() && original.hasConflict());
    assertEquals(0, bucket.deletedObjects);
  }

  @Test
  void claimShowsTheOtherUploadsAndBeginsTheWaitAgain() {
    fill();
    BucketCluster backup = original.copy();
    original.upload("t", 10);
    passDelays(0.1);
    original.abandon();
    backup.start();
    passDelays(2);
    backup.upload("t", 10);
    passDelays(2);
    var preview = backup.owner(1).preview(new ClaimBucket(60_000));
    passDelays(0.01);
    assertEquals(1, preview.result().marks().size());
    assertEquals(
        List.of(
            new ClaimBucket.Unused(
                backup.folder("t"), 1, new ModelLog.Batch(0, 0, 0).bytes().length, 0)),
        preview.result().unused());
    backup.claim();
    passDelays(1);
    assertEquals(0, bucket.deletedObjects);
    passDelays(0.3);
    assertEquals(backup.needed(), bucket.uploads());
  }

  @Test
  void uploadOfACopyThatStartsJustBeforeASweepIsNotTakenForGarbage() {
    fill();
    passDelays(2);
    bucket.deletedObjects = 0;
    original.start(); // Its leader sweeps again as soon as it has marked.
    bucket.beforeListing(
        original.folder("t") + "/0/",
        () -> {
          bucket.put(MarkObject.key("original", new Mark(1, 7)), new byte[1]);
          bucket.put(original.folder("t") + "/0/1-0-00000007.log", new byte[1]);
        });
    passDelays(1);
    assertTrue(original.hasConflict());
    assertEquals(0, bucket.deletedObjects);
  }

  @Test
  void restoredTopicKeepsTheOwnersFolderUntilItsRecordsHaveExpired() {
    fill();
    BucketCluster other = new BucketCluster(bucket, "other");
    String folder = original.folder("t");
    other.restore("t", original, folder);
    original.delete("t");
    passDelays(2);
    original.claim();
    passDelays(3);
    assertEquals(List.of(folder), original.image.tiers().ownership().lentFolders());
    assertFalse(original.hasConflict());
    other.upload("t", 1);
    passDelays(2);
    assertEquals(other.needed(), bucket.uploads());
    assertEquals(Map.of(), other.image.tiers().loans());
  }

  @Test
  void claimThatIsInterruptedAfterRemovingALoanLeavesTheBorrowerTheWholeDelay() {
    fill();
    BucketCluster other = new BucketCluster(bucket, "other");
    other.restore("t", original, original.folder("t"));
    original.delete("t");
    passDelays(2);
    other.stop();
    bucket.beforeDeletion =
        key -> {
          if (key.contains("/loans/")) {
            original.kill(2);
          }
        };
    var claimed = original.claim();
    passDelays(0.9);
    assertFalse(claimed.isComplete());
    assertEquals(List.of(), original.image.tiers().ownership().lentFolders());
    other.start();
    passDelays(2);
    assertEquals(0, bucket.deletedObjects);
  }

  @Test
  void folderThatIsBeingEmptiedAlsoWaitsAfterAClaim() {
    fill();
    bucket.beforeListing(
        original.folder("t") + "/",
        () -> bucket.put(MarkObject.key("original", new Mark(1, 7)), new byte[1]));
    original.delete("t");
    passDelays(2);
    assertTrue(original.hasConflict());
    original.claim();
    passDelays(1);
    assertEquals(0, bucket.deletedObjects);
    passDelays(0.3);
    assertEquals(Set.of(), bucket.uploads());
  }

  @Test
  void claimThatArrivesTwiceDoesNotSettleALaterConflict() {
    fill();
    original.claim();
    passDelays(0.01);
    Mark mark = original.image.tiers().ownership().lastMark().orElseThrow();
    startedCopy();
    passDelays(0.1);
    var repeated =
        new FinishRoundCommand()
            .location("archive/")
            .round(mark.round())
            .run(mark.run())
            .claim(true);
    assertThrows(ApiException.class, () -> original.decide(repeated));
    assertTrue(original.hasConflict());
  }

  @Test
  void marksThatCanNotBeRemovedAreNotPutAtThePaceOfRetries() {
    bucket.beforeDeletion =
        key -> {
          throw new BucketException("Access denied.");
        };
    fill();
    passDelays(1);
    long intervals = BucketCluster.DELAY.ms() / BucketCluster.DELAY.roundIntervalMs();
    int marks = bucket.keys().size() - bucket.uploads().size();
    assertTrue(marks <= 4 * intervals, marks + " marks");
    assertTrue(
        List.of(original.owner(1).problem(), original.owner(2).problem())
            .contains("Access denied."));
  }

  @Test
  void folderThatWasCopiedToTheTopOfTheBucketGetsNoLoan() {
    restoreWithoutObjects("saved", 1);
    passDelays(0.1);
    assertEquals(List.of(), bucket.keys().stream().filter(key -> key.contains("/loans/")).toList());
  }

  @Test
  void snapshotKeepsADeletedTopicWithTheMostPartitionsAndTheLongestKeys() {
    original.stop();
    restoreWithoutObjects("other/" + "t".repeat(280), 10_000);
    String folder = original.folder("t");
    original.delete("t");
    var decoded = MetadataSnapshot.decode(0, MetadataSnapshot.encode(original.image));
    assertEquals(10_000, decoded.tiers().deletedFolders().get(folder).pointers().size());
    assertEquals(original.image.tiers(), decoded.tiers());
  }

  private void restoreWithoutObjects(String folder, int partitionCount) {
    List<RestoredPartition> partitions =
        IntStream.range(0, partitionCount)
            .mapToObj(index -> folder + "/" + index + "/1-0-00000007.manifest")
            .map(key -> new RestoredPartition().manifest(key).generation(1).endOffset(1))
            .toList();
    original.decide(new RestoreTopicCommand().name("t").folder(folder).partitions(partitions));
  }

  @Test
  void newPrefixIsUsedOnlyWithTheClustersObjectsOrAfterAClaim() {
    fill();
    SharedBucket moved = new SharedBucket(world);
    original.moveTo(moved, "moved/");
    passDelays(1);
    assertTrue(original.owner(1).whyUploadsWait().orElseThrow().contains("were put into archive/"));
    assertEquals(List.of(), moved.keys());
    bucket.keys().forEach(key -> moved.put(key, bucket.bytes(key)));
    passDelays(0.1);
    assertEquals(Optional.empty(), original.owner(1).whyUploadsWait());
    assertFalse(original.hasConflict());

    original.moveTo(bucket, "archive/"); // Its objects are outdated by now.
    passDelays(0.1);
    assertTrue(original.owner(1).whyUploadsWait().isPresent());
    original.claim();
    passDelays(0.1);
    assertEquals(Optional.empty(), original.owner(1).whyUploadsWait());
  }

  @Test
  void brokersWithDifferentBucketsDeleteNothing() {
    fill();
    original.delete("t");
    original.register(2, "other/", Features.supported());
    passDelays(3);
    assertEquals(0, bucket.deletedObjects);
  }

  @Test
  void marksAndDeletionsBeginAfterAnUpgradeAlsoIfAnOldBrokerNeverReturns() {
    fillBeforeTheUpgrade();
    assertEquals(9, bucket.keys().size());
    int leader = original.image.topic("t").orElseThrow().partitions().getFirst().leader();
    int absent = leader == 1 ? 2 : 1;
    original.register(absent, "archive/", Images.featuresUpTo(2));
    original.kill(absent);
    var fencing = ToRecord.brokerChange(original.image.brokers().get(absent), true, false);
    original.image = Images.apply(original.image, fencing);
    original.restart(leader);
    passDelays(1);
    assertEquals(0, bucket.deletedObjects);
    passDelays(0.3);
    assertEquals(original.needed(), bucket.uploads());
  }

  @Test
  void mistypedPrefixIsNoticedAlsoBeforeTheFirstMark() {
    fillBeforeTheUpgrade();
    original.moveTo(new SharedBucket(world), "typo/");
    passDelays(0.1);
    assertTrue(original.owner(1).whyUploadsWait().orElseThrow().contains("typo/ lacks"));
  }

  /** Release 0.2.0 has uploaded without marks. */
  private void fillBeforeTheUpgrade() {
    original.stop();
    original.create("t");
    IntStream.range(0, 3).forEach(i -> original.uploadAtOnce("t", 10));
  }

  @Test
  void uploadsOfAClusterWithoutMarksAreAConflictUntilAClaim() {
    fill();
    original.report("t", new TierUpdate().listedGeneration(4));
    assertFalse(original.hasConflict());
    original.report("t", new TierUpdate().listedGeneration(5));
    passDelays(2);
    assertTrue(original.hasConflict());
    original.claim();
    passDelays(0.1);
    original.report("t", new TierUpdate().listedGeneration(5));
    assertFalse(original.hasConflict());
  }

  @Test
  void anotherBrokerMarksWhenTheFirstIsSilent() {
    fill();
    original.kill(1);
    long round = original.image.tiers().ownership().lastRound();
    passDelays(0.5);
    assertTrue(original.image.tiers().ownership().lastRound() >= round + 4);
  }

  @Test
  void thousandsOfRestartsKeepTheMetadataBoundedAndRaiseNoAlarm() {
    fill();
    for (int i = 0; i < Lineage.MAX_RUNS; i++) {
      original.start();
      passDelays(0.001);
    }
    Lineage lineage = original.image.tiers().lineage();
    assertEquals(Lineage.MAX_RUNS, lineage.lastRounds().size());
    assertEquals(
        Optional.of(lineage), MarkObject.decode(ByteBuffer.wrap(MarkObject.encode(lineage))));
    assertFalse(original.hasConflict());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void recoveryFromAnExportBeforeTheFirstMarkDeletesNothingUntilAClaim(boolean hasMarkedSince) {
    if (!hasMarkedSince) {
      original.stop(); // Release 0.2.0 has put no marks.
    }
    original.create("t");
    ClusterImage export = original.image;
    passDelays(0.01);
    IntStream.range(0, 3).forEach(i -> original.uploadAtOnce("t", 10));
    assertEquals(hasMarkedSince, original.image.tiers().ownership().lastMark().isPresent());
    original.stop();

    var recovery = new ModelRecovery(original, export, false);
    if (hasMarkedSince) { // Without logs, marks that the export lacks may be a copy's.
      assertThrows(RecoveryException.class, recovery::plan);
      recovery = recovery.trusting(original.folder("t"));
    }
    recovery.judgeAndCarryOut(recovery.plan());
    passDelays(0.01);
    original.upload("t", 10);
    passDelays(3);

    assertEquals(12, bucket.uploads().size());
    assertTrue(original.owner(1).problem().contains("`gofka tiered claim`"));
    original.claim();
    passDelays(1.5);
    assertFalse(original.hasConflict());
    assertEquals(9, bucket.uploads().size(), "three manifests are replaced");
  }
}
