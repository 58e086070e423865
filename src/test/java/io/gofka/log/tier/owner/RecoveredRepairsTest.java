package io.gofka.log.tier.owner;

import static io.gofka.log.tier.owner.ModelRecovery.findings;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.recovery.Finding;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A recovery spares a folder if it leaves out a repair that is the last copy of its records. The
 * export has the offsets 0 to 3, the disks have 2 and 3, and the upload of offset 2 gets lost.
 */
@ExtendWith(QuietLogs.class)
class RecoveredRepairsTest {
  enum Loss {
    MISSING_BATCHES,
    MISSING_META,
    /** A listing doesn't show this loss. */
    CHANGED_META
  }

  private final World world = new World(1, false, 5_000_000);
  private final SharedBucket bucket = new SharedBucket(world);
  private final BucketCluster cluster = new BucketCluster(bucket, "original");
  private ClusterImage exportWithoutUploads;
  private ClusterImage export;
  private String folder;
  private BucketCluster.Content exported;
  private Piece lost;

  @BeforeEach
  void uploadAndExport() {
    cluster.create("t");
    passSeconds(10);
    exportWithoutUploads = cluster.image;
    cluster.localRecords = 2;
    IntStream.range(0, 4).forEach(_ -> cluster.upload("t", 100));
    export = cluster.image;
    folder = cluster.folder("t");
    exported = cluster.content(folder);
    lost = exported.pieces().get(2);
    bucket.clusters.remove(cluster); // The bucket may now lose what the cluster needs.
  }

  private void passSeconds(long seconds) {
    world.runUntil(world.nowMicros() + seconds * World.SECONDS);
  }

  private void lose(Loss loss) {
    switch (loss) {
      case MISSING_BATCHES -> bucket.delete(lost.key().toString());
      case MISSING_META -> bucket.delete(lost.metaKey().toString());
      case CHANGED_META -> bucket.put(lost.metaKey().toString(), new byte[lost.metaBytes()]);
    }
  }

  private void repair(int localRecordsAfterwards) {
    cluster.localRecords = localRecordsAfterwards;
    cluster.repair("t", lost);
  }

  private void assertSpared(boolean isExpected, RecoveryPlan plan) {
    assertEquals(
        isExpected ? List.of(folder) : List.of(),
        findings(plan, Finding.BORROWED_FOLDERS),
        plan.findings()::toString);
  }

  /** Otherwise the leader uploads the lost piece again, and the folder stays its own. */
  @ParameterizedTest
  @CsvSource({
    "MISSING_BATCHES, 0, false",
    "MISSING_BATCHES, 0, true",
    "MISSING_BATCHES, 2, false",
    "CHANGED_META, 0, false",
    "CHANGED_META, 0, true",
    "CHANGED_META, 2, false"
  })
  void repairWithoutAManifestIsSparedIfItsRecordsHaveLeftTheDisks(
      Loss loss, int localRecords, boolean isExportedManifestLost) {
    lose(loss);
    repair(localRecords);
    bucket.delete(cluster.content(folder).manifest().toString());
    if (isExportedManifestLost) {
      bucket.delete(exported.manifest().toString());
    }

    assertSpared(localRecords == 0, new ModelRecovery(cluster, export, true).plan());
  }

  @ParameterizedTest
  @EnumSource
  void repairThatTheClusterGetsNeedsNoSparing(Loss loss) {
    lose(loss);
    repair(0);

    assertSpared(false, new ModelRecovery(cluster, export, true).plan());
  }

  /** The logs refute the replaced leader's upload, so the recovery takes the export's manifest. */
  @ParameterizedTest
  @EnumSource
  void committedRepairBeforeARefutedUploadIsSpared(Loss loss) {
    lose(loss);
    repair(0);
    BucketCluster successor = cluster.copy();
    cluster.upload("t", 100);
    successor.electLeaders();
    successor.write("t");

    assertSpared(true, new ModelRecovery(successor, export, true).plan());
  }

  @ParameterizedTest
  @EnumSource
  void repairWithoutAManifestIsSparedIfAllLogsAreLost(Loss loss) {
    lose(loss);
    repair(2);
    bucket.delete(cluster.content(folder).manifest().toString());

    assertSpared(true, new ModelRecovery(cluster, export, false).plan());
  }

  /** The partition then begins behind these batches. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstUploadIsSparedIfItsMetaAndAllManifestsAreLost(boolean hasExportUploads) {
    cluster.upload("t", 100);
    deleteManifests();
    bucket.delete(exported.pieces().getFirst().metaKey().toString());

    ClusterImage metadata = hasExportUploads ? export : exportWithoutUploads;
    assertSpared(true, new ModelRecovery(cluster, metadata, true).plan());
  }

  /** Leaves what a topic has that begins at offset 4, and has had no upload before. */
  @Test
  void repeatedFirstUploadWithoutAManifestNeedsNoSparing() {
    bucket.uploads().forEach(bucket::delete);
    cluster.upload("t", 1);
    deleteManifests();
    ObjectKey upload = cluster.content(folder).pieces().getLast().key();
    putBatchesWithoutMeta(upload, upload.generation());

    RecoveryPlan plan = new ModelRecovery(cluster, exportWithoutUploads, true).plan();
    assertEquals(
        4, plan.image().tiers().topics().values().iterator().next().pointer(0).startOffset());
    assertSpared(false, plan);
  }

  @Test
  void repairOfABorrowedPieceIsSparedIfItsMetaAndAllManifestsAreLost() {
    var borrower = new BucketCluster(bucket, "other");
    bucket.clusters.remove(borrower);
    borrower.create("unrelated");
    passSeconds(10);
    ClusterImage beforeRestore = borrower.image;
    borrower.restore("t", cluster, folder);
    borrower.upload("t", 100);
    folder = borrower.folder("t");
    lose(Loss.MISSING_BATCHES);
    ObjectKey upload = borrower.content(folder).pieces().getLast().key();
    putBatchesWithoutMeta(upload, upload.generation() - 1);
    deleteManifests();

    assertSpared(true, new ModelRecovery(borrower, beforeRestore, true).plan());
  }

  /** In the folder of this upload, and by the same leader. */
  private void putBatchesWithoutMeta(ObjectKey upload, long generation) {
    var key =
        new ObjectKey(
            upload.folder(), generation, upload.leaderEpoch(), ~upload.random(), upload.kind());
    bucket.put(key.toString(), bucket.bytes(upload.toString()));
  }

  private void deleteManifests() {
    bucket.keys().stream()
        .filter(key -> key.startsWith(folder) && key.endsWith(".manifest"))
        .forEach(bucket::delete);
  }

  @Test
  void expiredUploadsAndAnInterruptedUploadNeedNoSparing() {
    cluster.upload("t", 3);
    cluster.upload("t", 100);
    bucket.delete(cluster.content(folder).manifest().toString());

    assertSpared(false, new ModelRecovery(cluster, export, true).plan());
  }

  @Test
  void repairIsSparedAlthoughTheFirstPieceIsOfALaterGeneration() {
    BucketCluster copy = startCopy();
    Piece last = exported.pieces().getLast();
    copy.repair("t", last);
    cluster.deleteRecords("t", 2);
    repair(0);
    bucket.delete(last.key().toString());

    assertSpared(true, new ModelRecovery(cluster, cluster.image, true).plan());
  }

  private BucketCluster startCopy() {
    BucketCluster copy = cluster.copy();
    bucket.clusters.remove(copy);
    copy.start();
    passSeconds(200);
    return copy;
  }

  @ParameterizedTest
  @EnumSource
  void repairOfACopyIsSpared(Loss loss) {
    BucketCluster copy = startCopy();
    cluster.localRecords = 0;
    cluster.upload("t", 100);
    lose(loss);
    copy.repair("t", lost);

    assertSpared(true, new ModelRecovery(cluster, cluster.image, true).plan());
  }
}
