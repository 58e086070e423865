package io.gofka.log.tier.owner;

import static io.gofka.log.tier.owner.ModelRecovery.findings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.ProducerIds;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.recovery.Finding;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.Uploads;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
  private static final String LATER_START = " has uploads or deletions from a later start";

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
    recovery().judgeAndCarryOut(recovery().answering(question).plan());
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

    var refused = assertThrows(RecoveryException.class, recovery().choosing("typo")::plan);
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
  void copyOfTheStoppedClusterDoesNotPassForItsRestartIfLogsAreLost(boolean keepsOneLog) {
    original.stop();
    BucketCluster staging = startCopy();
    passSeconds(200);
    upload(staging, "t", 2);

    assertAsksAboutALaterStart(new ModelRecovery(original, export, keepsOneLog), staging);
  }

  /** The surviving log confirms the copy's last upload, but not its start offset. */
  @Test
  void deletionsOfACopyAreInDoubtIfALogIsLost() {
    original.write("t");
    original.write("t");
    original.stop();
    BucketCluster staging = startCopy();
    passSeconds(200);
    staging.upload("t", 1);
    staging.upload("t", 1);
    String folder = original.folder("t");

    var question = assertThrows(RecoveryException.class, () -> recovery().planWithAStaleLog(4));

    assertTrue(question.getMessage().contains(folder + LATER_START), question.getMessage());
  }

  @ParameterizedTest
  @CsvSource({
    "all, false",
    "all, true",
    "stale, false",
    "stale, true",
    "none, false",
    "none, true"
  })
  void copyThatOnlyDeletesRecordsDoesNotPassForARestart(String logs, boolean hasRunBeside) {
    if (!hasRunBeside) {
      original.stop();
    }
    BucketCluster staging = startCopy();
    passSeconds(200);
    original.stop();
    staging.deleteRecords("t", 1);
    passSeconds(200);
    Function<ModelRecovery, RecoveryPlan> planning =
        logs.equals("stale") ? it -> it.planWithAStaleLog(2) : ModelRecovery::plan;
    var recovery = new ModelRecovery(original, export, !logs.equals("none"));

    var question = assertThrows(RecoveryException.class, () -> planning.apply(recovery));

    ModelRecovery answered =
        question.getMessage().contains("--distrust")
            ? recovery.distrusting(original.folder("t"))
            : recovery.answering(question);
    assertHasItsOwnPointer(original, planning.apply(answered));
  }

  @Test
  void deletionsAfterARestartNeedNoChoiceIfTheLogsHaveTheLeadersEpoch() {
    original.localRecords = 1;
    original.start();
    passSeconds(200);
    original.upload("t", 2);

    assertHasItsOwnPointer(original, recovery().plan());
  }

  private void assertAsksAboutALaterStart(ModelRecovery recovery, BucketCluster copy) {
    String folder = original.folder("t");
    var question = assertThrows(RecoveryException.class, () -> recovery.planWithAStaleLog(2));
    assertTrue(question.getMessage().contains(folder + LATER_START), question.getMessage());
    assertHasItsOwnPointer(original, recovery.distrusting(folder).planWithAStaleLog(2));
    assertHasItsOwnPointer(copy, recovery.trusting(folder).planWithAStaleLog(2));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void uploadsAfterARestartNeedNoChoiceIfOneLogConfirmsThem(int localRecords) {
    original.localRecords = localRecords;
    original.start();
    passSeconds(200);
    upload(original, "t", 2);

    assertHasItsOwnPointer(original, recovery().planWithAStaleLog(4));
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

    var question = assertThrows(RecoveryException.class, recovery::plan);
    assertTrue(question.getMessage().contains("--distrust " + folder), question.getMessage());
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

  /** A backup from before that upload has the same log as a backup from after it. */
  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "false, 1", "true, 1"})
  void backupGetsTheUploadThatItsLogConfirms(boolean isFromBeforeTheUpload, int laterUploads) {
    TopicImage topic = export.topic("t").orElseThrow();
    original.localRecords = 1;
    original.write("t");
    BucketCluster before = original.copy();
    upload(original, "t", 1);
    TierPointer confirmed = original.pointer(topic);
    BucketCluster after = original.copy();
    assertEquals(before.log(topic), after.log(topic));
    upload(original, "t", laterUploads);
    ModelRecovery recovery = recoveryOfABackup(isFromBeforeTheUpload ? before : after);
    if (laterUploads > 0) {
      recovery = choosingItsHistory(recovery).distrusting(original.folder("t"));
    }

    RecoveryPlan plan = recovery.plan();

    assertEquals(Optional.of(confirmed), plan.image().tiers().pointer(topic.partition(0)));
    recovery.judgeAndCarryOut(plan);
  }

  /** The original's last upload deletes records of the backup, or adds a record that it lacks. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 100"})
  void modelRejectsAnUploadThatChangesTheRecordsOfABackup(int uploads, int keptPieces) {
    original.write("t");
    BucketCluster backup = original.copy();
    IntStream.range(0, uploads).forEach(i -> original.upload("t", keptPieces));
    ModelRecovery recovery =
        choosingItsHistory(recoveryOfABackup(backup)).trusting(original.folder("t"));
    RecoveryPlan plan = recovery.plan();

    var rejected = assertThrows(AssertionError.class, () -> recovery.judgeAndCarryOut(plan));

    assertTrue(rejected.getMessage().contains("another cluster's upload"), rejected.getMessage());
  }

  private ModelRecovery recoveryOfABackup(BucketCluster backup) {
    original.abandon();
    backup.start();
    passSeconds(200);
    return new ModelRecovery(backup, export, true);
  }

  private static ModelRecovery choosingItsHistory(ModelRecovery recovery) {
    return recovery.choosing(
        recovery.cluster().image.tiers().ownership().lastMark().orElseThrow().toString());
  }

  @Test
  void copyWithoutAMarkDoesNotGetUploadsBeyondItsLogs() {
    upload(original, "t", 1);
    BucketCluster backup = original.copy();
    passSeconds(200);
    upload(original, "t", 2);
    passSeconds(200);

    assertGetsItsOwnUploadsByDistrust(
        new ModelRecovery(backup, export, true),
        "has uploads or deletions that the logs don't show");
  }

  @Test
  void copyWithoutAMarkOrLogsIsRevealedByTheRoundThatItHasBegun() {
    bucket.isReadOnly = true;
    BucketCluster staging = startCopy();
    staging.stop();
    bucket.isReadOnly = false;
    passSeconds(400);
    upload(original, "t", 2);
    passSeconds(400);

    assertGetsItsOwnUploadsByDistrust(
        new ModelRecovery(staging, staging.image, false),
        "has later uploads of a cluster with other marks");
  }

  /** After a restart, the original has the copy's leader epochs, too. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copyWithoutAMarkKeepsItsOwnRecordsAtTheOffsetsOfTheOriginalsUploads(boolean restarts) {
    original.localRecords = 1;
    upload(original, "t", 2);
    BucketCluster staging = original.copy();
    staging.electLeaders();
    IntStream.range(0, 3).forEach(i -> staging.write("t"));
    if (restarts) {
      original.start();
    }
    passSeconds(200);
    upload(original, "t", 2);
    passSeconds(200);
    var recovery = new ModelRecovery(staging, export, true);

    RecoveryPlan plan =
        restarts
            ? recovery.answering(assertThrows(RecoveryException.class, recovery::plan)).plan()
            : recovery.plan();

    assertHasItsOwnPointer(staging, plan);
  }

  /** The copy's uploads end at or before the start of the logs, so no batch can be compared. */
  @ParameterizedTest
  @CsvSource({"1, 0", "3, 0", "3, 2"})
  void copyThatHasClaimedTheBucketDoesNotPassForTheOriginal(int records, int moreManifests) {
    BucketCluster staging = startCopy();
    passSeconds(200);
    upload(original, "t", 3);
    original.stop();
    upload(staging, "t", records);
    IntStream.range(0, moreManifests).forEach(i -> staging.writeManifestAgain("t"));
    staging.claim();
    passSeconds(200);
    String folder = original.folder("t");

    var question = assertThrows(RecoveryException.class, recovery()::plan);
    RecoveryPlan plan = recovery().distrusting(folder).plan();

    assertTrue(
        question.getMessage().contains(folder + " also has uploads of a cluster whose marks"),
        question.getMessage());
    var partition = export.topic("t").orElseThrow().partition(0);
    assertEquals(export.tiers().pointer(partition), plan.image().tiers().pointer(partition));
    assertEquals(Set.of(folder), plan.image().tiers().borrowedFolders());
  }

  /** After a restore of some nodes, the restored controllers give out a leader epoch again. */
  @ParameterizedTest
  @CsvSource({"0, 2", "0, 3", "1, 1"})
  void logsWithOtherRecordsInTheSameLeaderEpochHaveDiverged(int before, int after) {
    original.write("t");
    BucketCluster restored = original.copy();
    original.electLeaders();
    IntStream.range(0, 3).forEach(i -> original.write("t"));
    IntStream.range(0, before).forEach(i -> restored.write("t"));
    restored.electLeaders();
    IntStream.range(0, after).forEach(i -> restored.write("t"));

    RecoveryPlan plan = recovery().planWithTheLogsOf(restored);

    assertEquals(List.of("t-0 on n2"), findings(plan, Finding.DIVERGED_LOGS));
    PartitionImage state = plan.image().topic("t").orElseThrow().partitions().get(0);
    assertFalse(state.hadAllRecords(2), state::toString);
  }

  /** The surviving broker has led last before the uploads, and has records of its own. */
  private ModelRecovery recoveryFromAStaleLog(int records) {
    BucketCluster stale = original.copy();
    IntStream.range(0, records).forEach(i -> stale.write("t"));
    original.electLeaders();
    passSeconds(200);
    upload(original, "t", 3);
    passSeconds(200);
    return new ModelRecovery(stale, export, true);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5})
  void uncommittedEndOfAStaleLogDoesNotRefuteTheUploads(int records) {
    ModelRecovery recovery = recoveryFromAStaleLog(records);

    var question = assertThrows(RecoveryException.class, () -> recovery.planWithAStaleLog(2));

    assertTrue(question.getMessage().contains("may be uncommitted"), question.getMessage());
    assertHasItsOwnPointer(original, recovery.answering(question).planWithAStaleLog(2));
  }

  /** An unclean election may have given up the stale log's committed records. */
  @ParameterizedTest
  @ValueSource(longs = {3, 6, 7})
  void uploadsThatCommittedRecordsContradictAreLeftOutAndNeverDeleted(long highWatermark) {
    ModelRecovery recovery = recoveryFromAStaleLog(5);

    RecoveryPlan plan = recovery.planWithAStaleLog(highWatermark);

    assertHasItsOwnPointer(recovery.cluster(), plan);
    assertEquals(Set.of(original.folder("t")), plan.image().tiers().borrowedFolders());
  }

  private void assertGetsItsOwnUploadsByDistrust(ModelRecovery recovery, String reason) {
    String folder = recovery.cluster().folder("t");
    var question = assertThrows(RecoveryException.class, recovery::plan);
    assertTrue(
        question.getMessage().contains("t-0: " + folder + " " + reason), question.getMessage());
    assertHasItsOwnPointer(recovery.cluster(), recovery.distrusting(folder).plan());
  }

  private static void assertHasItsOwnPointer(BucketCluster cluster, RecoveryPlan plan) {
    TopicImage topic = cluster.image.topic("t").orElseThrow();
    assertEquals(
        Optional.of(cluster.pointer(topic)), plan.image().tiers().pointer(topic.partition(0)));
  }

  /** A copy that was the first to tier the topic would leave the same bucket. */
  @Test
  void folderWithoutAMarkInTheMetadataIsNamedAndCanBeLeftOut() {
    var cluster = new BucketCluster(bucket, "unmarked");
    ClusterImage early = cluster.image;
    cluster.create("t");
    passSeconds(10);
    upload(cluster, "t", 2);
    String folder = cluster.folder("t");
    var recovery = new ModelRecovery(cluster, early, true);

    assertEquals(1, findings(recovery.plan(), Finding.UNPROVEN_UPLOADS).size());
    assertEquals(
        List.of(folder), findings(recovery.distrusting(folder).plan(), Finding.SPARED_FOLDERS));
  }

  @Test
  void folderThatFitsOnlyByOffsetsStopsThePlanAndCanBeLeftOut() {
    var other = new BucketCluster(bucket, "other");
    other.create("t");
    passSeconds(10);
    upload(other, "t", 2);
    String deleted = original.folder("t");
    original.delete("t");
    original.restore("t", other, other.folder("t"));

    var question = assertThrows(RecoveryException.class, recovery()::plan);
    assertTrue(
        question.getMessage().contains("t-0: " + deleted + " fits only by its name and offsets"),
        question.getMessage());
    RecoveryPlan trusting = recovery().trusting(deleted).plan();
    RecoveryPlan plan = recovery().distrusting(deleted).plan();

    assertEquals(List.of("t: " + deleted), findings(trusting, Finding.CHANGED_FOLDERS));
    assertEquals(1, findings(trusting, Finding.UNPROVEN_UPLOADS).size());
    assertEquals(List.of("t-0 begins at offset 2"), findings(plan, Finding.WITHOUT_FOLDER));
    assertEquals(List.of(deleted), findings(plan, Finding.SPARED_FOLDERS));
    var refused = assertThrows(RecoveryException.class, recovery().distrusting("typo")::plan);
    assertTrue(refused.getMessage().contains("no folder 'typo'"));
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 0", "true, 1"})
  void ordinaryUploadsAreNotInDoubt(boolean keepsLogs, int localRecords) {
    original.localRecords = localRecords;
    original.create("created");
    passSeconds(200);
    upload(original, "t", 2);
    upload(original, "created", 2);
    passSeconds(200);

    RecoveryPlan plan = new ModelRecovery(original, export, keepsLogs).plan();

    assertEquals(List.of(), findings(plan, Finding.UNPROVEN_UPLOADS));
  }

  /** Without logs, the bucket is the same as if the cluster had begun as a copy at the restart. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void uploadsJustBeforeARestartNeedNoChoice(boolean keepsLogs) {
    original.localRecords = 1;
    upload(original, "t", 2);
    original.start();
    passSeconds(200);

    RecoveryPlan plan = new ModelRecovery(original, export, keepsLogs).plan();

    assertHasItsOwnPointer(original, plan);
    assertEquals(keepsLogs, findings(plan, Finding.UNPROVEN_UPLOADS).isEmpty());
  }

  @Test
  void topicThatWasFilledAndDeletedAfterTheExportNeedsNoChoice() {
    original.create("gone");
    export = original.image;
    passSeconds(200);
    original.start();
    passSeconds(200);
    upload(original, "gone", 2);
    String folder = original.folder("gone");
    original.delete("gone");

    assertEquals(
        List.of("gone-0: " + folder + " has uploads, but the topic has no logs"),
        findings(recover(), Finding.UNPROVEN_UPLOADS));
  }

  @Test
  void planGoesOnWithoutABucketThatIsDownIfTheMetadataHasNoTieredTopic() {
    original.delete("t");
    export = original.image;
    original.create("created");
    upload(original, "created", 3);
    bucket.isDown = true;

    RecoveryPlan plan = recovery().plan();

    assertEquals(
        List.of("created-0 begins at offset 3"), findings(plan, Finding.LATER_UPLOADS_MISSING));
    bucket.isDown = false;
    original.continueFrom(plan.image(), Map.of());
    passSeconds(10);
    assertAClaimDeletesNoRecord();
  }

  @Test
  void tieredTopicIsRecoveredWithoutItsBucketOnlyOnRequestAndItsFolderIsSpared() {
    upload(original, "t", 3);
    String folder = original.folder("t");
    TopicImage topic = export.topic("t").orElseThrow();
    bucket.isDown = true;

    var refused = assertThrows(RecoveryException.class, recovery()::plan);
    RecoveryPlan plan = recovery().plan(Optional.of(it -> Uploads.unread(it, "It is down.")));

    assertTrue(refused.getMessage().contains("--without-bucket"), refused.getMessage());
    assertEquals(
        List.of("t-0 has known uploads up to offset 2, and its log begins at offset 5"),
        findings(plan, Finding.LATER_UPLOADS_MISSING));
    assertEquals(
        export.tiers().pointer(topic.partition(0)),
        plan.image().tiers().pointer(topic.partition(0)));
    bucket.isDown = false;
    String own = plan.image().tiers().topic(topic.id()).orElseThrow().folder();
    original.continueFrom(plan.image(), Map.of(own, original.content(folder)));
    passSeconds(10);
    original.delete("t");
    assertAClaimDeletesNoRecord();
  }

  @Test
  void claimSparesTheRecordsThatAWrongChoiceLeavesOut() {
    BucketCluster staging = startCopy();
    passSeconds(200);
    upload(original, "t", 2);
    String folder = original.folder("t");

    RecoveryPlan plan =
        recovery()
            .choosing(staging.image.tiers().ownership().lastMark().orElseThrow().toString())
            .plan();

    assertTrue(
        findings(plan, Finding.BUCKET_NOTES).contains("t-0: Offsets before 4 can't be read."));
    assertEquals(Set.of(folder), plan.image().tiers().borrowedFolders());
    assertEquals(Map.of(), plan.image().tiers().deletedFolders());
  }

  @Test
  void claimSparesTheRecordsThatAWrongChoiceLeavesOutIfAllLogsAreLost() {
    BucketCluster staging = startCopy();
    passSeconds(200);
    upload(original, "t", 2);
    upload(staging, "t", 2);
    String folder = original.folder("t");

    RecoveryPlan plan =
        new ModelRecovery(original, export, false)
            .choosing(staging.image.tiers().ownership().lastMark().orElseThrow().toString())
            .trusting(folder)
            .plan();

    assertAClaimSparesTheOtherBranch(plan, staging);
  }

  /** After a clean election, the replaced leader's upload has acknowledged records. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void claimSparesAnUploadThatIsPassedOverIfAllLogsAreLost(boolean isExportCurrent) {
    upload(original, "t", isExportCurrent ? 0 : 1);
    String folder = original.folder("t");
    BucketCluster.Content committed = original.content(folder);
    upload(original, "t", 1);
    original.abandon();
    ObjectKey replaced = original.content(folder).manifest();
    bucket.delete(replaced.toString());
    var successors =
        new ObjectKey(
            replaced.folder(),
            replaced.generation(),
            replaced.leaderEpoch() + 1,
            0,
            ObjectKey.Kind.LOG);
    bucket.put(successors.toString(), new byte[1]);

    RecoveryPlan plan = new ModelRecovery(original, export, false).plan();

    var tiered = plan.image().tiers().topic(export.topic("t").orElseThrow().id()).orElseThrow();
    assertEquals(committed.manifest().toString(), tiered.pointer(0).manifest());
    original.continueFrom(plan.image(), Map.of(tiered.folder(), committed));
    passSeconds(10);
    upload(original, "t", 2);
    assertAClaimDeletesNoRecord();
    assertEquals(List.of(folder), findings(plan, Finding.BORROWED_FOLDERS));
  }

  /** The generation was used again for a manifest without an upload, and that manifest is lost. */
  @Test
  void claimSparesAnUploadThatEndsBehindTheCommittedManifestOfItsGeneration() {
    String folder = original.folder("t");
    BucketCluster.Content before = original.content(folder);
    upload(original, "t", 1);
    original.continueFrom(export, Map.of(folder, before));
    original.writeManifestAgain("t");
    export = original.image;
    original.abandon();
    BucketCluster.Content committed = original.content(folder);
    bucket.delete(committed.manifest().toString());

    RecoveryPlan plan = new ModelRecovery(original, export, false).plan();

    var tiered = plan.image().tiers().topic(export.topic("t").orElseThrow().id()).orElseThrow();
    assertEquals(committed.manifest().toString(), tiered.pointer(0).manifest());
    assertEquals(List.of(folder), findings(plan, Finding.BORROWED_FOLDERS));
  }

  /** The node that wasn't restored has its earlier records only in the bucket. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void claimSparesTheUploadsOfTheOtherBranchAfterARestoreOfSomeNodes(boolean isLogEmpty) {
    original.create("witness");
    original.localRecords = isLogEmpty ? 0 : 1;
    BucketCluster restored = original.copy();
    passSeconds(200);
    upload(original, "t", 3);
    original.stop();
    restored.start();
    passSeconds(200);
    restored.localRecords = isLogEmpty ? 0 : 4;
    upload(restored, "t", 4);
    if (isLogEmpty) {
      original.electLeaders();
      List.of(original, restored).forEach(cluster -> cluster.write("witness"));
    }

    RecoveryPlan plan =
        new ModelRecovery(restored, restored.image, true).planWithTheLogsOf(original);

    assertEquals(
        List.of(isLogEmpty ? "witness-0 on n2" : "t-0 on n2"),
        findings(plan, Finding.DIVERGED_LOGS));
    assertAClaimSparesTheOtherBranch(plan, restored);
  }

  private void assertAClaimSparesTheOtherBranch(RecoveryPlan plan, BucketCluster taken) {
    assertHasItsOwnPointer(taken, plan);
    taken.abandon();
    var tiered = plan.image().tiers().topic(export.topic("t").orElseThrow().id()).orElseThrow();
    original.continueFrom(plan.image(), Map.of(tiered.folder(), taken.content(taken.folder("t"))));
    passSeconds(10);
    assertAClaimDeletesNoRecord();
    assertEquals(List.of(taken.folder("t")), findings(plan, Finding.BORROWED_FOLDERS));
  }

  @Test
  void logsThatBeginWithDifferentBatchesOfOneLeaderEpochHaveDiverged() {
    BucketCluster restored = original.copy();
    List.of(original, restored).forEach(cluster -> cluster.write("t"));

    RecoveryPlan plan = recovery().planWithTheLogsOf(restored);

    assertEquals(List.of("t-0 on n2"), findings(plan, Finding.DIVERGED_LOGS));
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

    assertEquals(List.of("t-0 begins at offset 2"), findings(plan, Finding.LATER_UPLOADS_MISSING));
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
    recovery().judgeAndCarryOut(recovery().choosing("0-0000000000000000").plan());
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
