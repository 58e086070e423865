package io.gofka.log.tier.owner;

import static io.gofka.log.tier.owner.ModelRecovery.findings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.ProducerIds;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.recovery.Finding;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recoveries from an export, after the cluster or its copy has gone on uploading. */
@ExtendWith(QuietLogs.class)
class RecoveryWithBucketTest {
  private final World world = new World(1, false, 5_000_000);
  private final SharedBucket bucket = new SharedBucket(world);
  private final BucketCluster original = new BucketCluster(bucket, "original");
  private ClusterImage export;

  @BeforeEach
  void uploadAndExport() {
    original.create("t");
    passSeconds(10);
    upload(original, "t", 2);
    export = original.image;
  }

  private void passSeconds(long seconds) {
    world.runUntil(world.nowMicros() + seconds * World.SECONDS);
  }

  private static void upload(BucketCluster cluster, String topic, int records) {
    IntStream.range(0, records).forEach(i -> cluster.upload(topic, 100));
  }

  private BucketCluster startCopy() {
    BucketCluster copy = original.copy();
    copy.start();
    passSeconds(10);
    return copy;
  }

  private ModelRecovery recovery() {
    return new ModelRecovery(original, export, true);
  }

  @CanIgnoreReturnValue
  private RecoveryPlan recover() {
    RecoveryPlan plan = recovery().plan();
    recovery().judgeAndCarryOut(plan);
    passSeconds(10);
    return plan;
  }

  private void recoverAfterAQuestion(String reason) {
    var question = assertThrows(RecoveryException.class, recovery()::plan);
    assertTrue(question.getMessage().contains(reason), question.getMessage());
    recovery().judgeAndCarryOut(recovery().answer(question));
  }

  private long endOffset(String topic) {
    return original.pointer(original.image.topic(topic).orElseThrow()).endOffset();
  }

  private void assertAClaimDeletesNoRecord() {
    Set<String> records = bucket.uploads();
    records.removeIf(key -> !key.endsWith(".log"));
    original.claim();
    passSeconds(3 * BucketCluster.DELAY_MICROS / World.SECONDS);
    assertFalse(original.hasConflict());
    records.removeAll(bucket.uploads());
    assertEquals(Set.of(), records);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exportFromAfterTheCopyingRulesOutTheCopy(boolean copyClaims) {
    BucketCluster staging = startCopy();
    passSeconds(200);
    export = original.image;
    upload(original, "t", 2);
    original.stop();
    passSeconds(200);
    upload(staging, "t", 2);
    if (copyClaims) {
      staging.claim();
      passSeconds(10);
    }

    recover();

    assertEquals(4, endOffset("t"));
  }

  @Test
  void operatorChoosesIfTheExportIsFromBeforeTheCopying() {
    BucketCluster staging = startCopy();
    passSeconds(200);
    upload(original, "t", 2);
    upload(staging, "t", 2);

    var refused = assertThrows(RecoveryException.class, () -> recovery().plan("typo"));
    assertTrue(refused.getMessage().contains("no history 'typo'"));
    recoverAfterAQuestion("fits the logs");
  }

  @Test
  void copyOfTheStoppedClusterDoesNotPassForItsRestart() {
    original.start();
    passSeconds(200);
    upload(original, "t", 1);
    original.stop();
    upload(startCopy(), "t", 2);

    recoverAfterAQuestion("t-0 has uploads beyond the end of its logs");

    assertEquals(3, endOffset("t"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copyThatHasRemovedTheSharedMarkIsFoundByItsRecords(boolean isExportFresh) {
    BucketCluster staging = startCopy();
    upload(original, "t", 2);
    upload(staging, "t", 2);

    if (isExportFresh) {
      export = original.image;
      recover();
    } else {
      recoverAfterAQuestion("different uploads");
    }

    assertEquals(4, endOffset("t"));
  }

  @Test
  void recoveredCopyDoesNotGetWhatTheOriginalHasUploadedWithTheSharedMark() {
    BucketCluster staging = startCopy();
    upload(original, "t", 2);
    passSeconds(200);

    RecoveryPlan plan = new ModelRecovery(staging, staging.image, true).plan();

    TopicImage topic = staging.image.topic("t").orElseThrow();
    assertEquals(
        Optional.of(staging.pointer(topic)), plan.image().tiers().pointer(topic.partition(0)));
  }

  @Test
  void recoveredCopyWithoutLogsLeavesOutTheOriginalsUploadsOnRequest() {
    BucketCluster staging = startCopy();
    upload(original, "t", 2);
    passSeconds(200);
    String folder = staging.folder("t");
    TopicImage topic = staging.image.topic("t").orElseThrow();
    ClusterImage fresh = staging.image;
    var recovery = new ModelRecovery(staging, fresh, false);

    assertEquals(Optional.of(folder), recovery.wrongFolder(recovery.plan()));
    RecoveryPlan plan = recovery.distrusting(folder).plan();

    var tiered = plan.image().tiers().topic(topic.id()).orElseThrow();
    assertEquals(staging.pointer(topic), tiered.pointer(0));
    assertEquals(Set.of(folder), plan.image().tiers().borrowedFolders());

    // The topic's new folder gets the same offsets, and the same export is used again.
    staging.continueFrom(plan.image(), Map.of(tiered.folder(), staging.content(folder)));
    passSeconds(200);
    upload(staging, "t", 2);
    var second = new ModelRecovery(staging, fresh, true);
    second.judgeAndCarryOut(second.plan());
  }

  @Test
  void folderThatFitsOnlyByOffsetsIsNamedAndCanBeLeftOut() {
    var other = new BucketCluster(bucket, "other");
    other.create("t");
    passSeconds(10);
    upload(other, "t", 2);
    String deleted = original.folder("t");
    original.delete("t");
    original.restore("t", other, other.folder("t"));

    assertEquals(
        List.of("t-0: " + deleted + " fits only by its name and offsets"),
        findings(recovery().plan(), Finding.UNPROVEN_UPLOADS));
    RecoveryPlan plan = recovery().distrusting(deleted).plan();

    assertEquals(List.of("t-0 begins at offset 2"), findings(plan, Finding.WITHOUT_FOLDER));
    assertEquals(List.of(deleted), findings(plan, Finding.SPARED_FOLDERS));
    var refused = assertThrows(RecoveryException.class, recovery().distrusting("typo")::plan);
    assertTrue(refused.getMessage().contains("no folder 'typo'"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ordinaryUploadsAreNotInDoubt(boolean keepsLogs) {
    original.localRecords = 1;
    original.create("created");
    passSeconds(200);
    upload(original, "t", 2);
    upload(original, "created", 2);
    passSeconds(200);

    RecoveryPlan plan = new ModelRecovery(original, export, keepsLogs).plan();

    assertEquals(List.of(), findings(plan, Finding.UNPROVEN_UPLOADS));
  }

  @Test
  void claimSparesTheRecordsThatAWrongChoiceLeavesOut() {
    BucketCluster staging = startCopy();
    passSeconds(200);
    upload(original, "t", 2);
    String folder = original.folder("t");

    RecoveryPlan plan =
        recovery().plan(staging.image.tiers().ownership().lastMark().orElseThrow().toString());

    assertTrue(
        findings(plan, Finding.BUCKET_NOTES).contains("t-0: Offsets before 4 can't be read."));
    assertEquals(Set.of(folder), plan.image().tiers().borrowedFolders());
    assertEquals(Map.of(), plan.image().tiers().deletedFolders());
  }

  @ParameterizedTest
  @CsvSource({"t, false, 0", "t, true, 0", "other, false, 0", "other, true, 1", "t, false, 1"})
  void createdAndRestoredTopicsGetTheirFolders(
      String restoredAs, boolean isDeletionExported, int localRecords) {
    original.localRecords = localRecords;
    String folder = original.folder("t");
    original.delete("t");
    export = isDeletionExported ? original.image : export;
    original.restore(restoredAs, original, folder);
    original.create("created");
    upload(original, restoredAs, 2);
    upload(original, "created", 3);

    recover();

    assertEquals(List.of(4L, 3L), List.of(endOffset(restoredAs), endOffset("created")));
    assertEquals(List.of(List.of(2L)), List.copyOf(original.image.tiers().restoredEnds().values()));
    assertTrue(original.image.nextProducerId() >= ProducerIds.FIRST_HIGH_ID);
    assertAClaimDeletesNoRecord();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void onlyALocalBatchDecidesBetweenFoldersWithTheSameOffsets(int localRecords) {
    original.localRecords = localRecords;
    original.create("twice");
    upload(original, "twice", 3);
    original.delete("twice");
    original.create("twice");
    upload(original, "twice", 3);

    assertEquals(2 - localRecords, findings(recover(), Finding.SPARED_FOLDERS).size());
    assertAClaimDeletesNoRecord();
  }

  @Test
  void planWithoutTheBucketNamesThePartitionsAndSparesDeletedFolders() {
    String folder = original.folder("t");
    original.delete("t");
    original.restore("t", original, folder);

    RecoveryPlan plan = recovery().plan(Optional.empty());

    assertEquals(List.of("t-0 begins at offset 2"), findings(plan, Finding.BUCKET_NOT_READ));
    recovery().judgeAndCarryOut(plan);
  }

  @Test
  void lostObjectDoesNotCostTheRecordsBeforeIt() {
    upload(original, "t", 2);
    original.abandon();
    bucket.delete(original.content(original.folder("t")).pieces().get(2).metaKey().toString());

    assertTrue(findings(recover(), Finding.BUCKET_NOTES).toString().contains("are lost"));
  }

  @Test
  void bucketWithoutTheMarksIsRefusedUntilTheOperatorConfirmsIt() {
    upload(original, "t", 1);
    bucket.keys().stream().filter(key -> key.contains("/marks/")).forEach(bucket::delete);

    var refused = assertThrows(RecoveryException.class, recovery()::plan);

    assertTrue(
        refused.getMessage().endsWith("--history 0-0000000000000000."), refused.getMessage());
    recovery().judgeAndCarryOut(recovery().plan("0-0000000000000000"));
  }

  @Test
  void laterRecoveriesFromTheSameExportContinueTheUploadsAndTheirEpochs() {
    passSeconds(200);
    original.create("idle");
    upload(original, "idle", 1);
    for (int i = 0; i < 5; i++) {
      recover();
      TopicImage topic = original.image.topic("t").orElseThrow();
      assertTrue(topic.partitions().get(0).leaderEpoch() > original.pointer(topic).lastEpoch());
      upload(original, "t", 1);
    }

    assertEquals(List.of(7L, 1L), List.of(endOffset("t"), endOffset("idle")));
  }
}
