package io.gofka.log.tier.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.support.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores from a folder with the remains of a leader that was replaced during an upload. */
class ReplacedLeadersTest extends UploadedFolder {
  @Test
  void uncommittedManifestOfAReplacedLeaderDoesNotHideItsSuccessorsUpload() {
    original.round();
    original.upload(0, 1);
    original.putManifest(0);
    original.generations[0]--;
    original.leaderEpoch++;
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2);

    assertEquals("0-20 of 1", taken(plan()));
  }

  /** After an unclean election, the two uploads have different records. */
  @Test
  void successorsUploadIsTakenAlthoughTheReplacedLeaderUploadedAsMuch() {
    original.round();
    original.upload(0, 2);
    original.generations[0]--;
    original.leaderEpoch++;
    original.putPiece(0, 1);
    original.lose(Kind.MANIFEST, 2);

    assertEquals(
        original.key(0, 2, Kind.MANIFEST).toString(),
        plan().command().partitions().get(0).manifest());
  }

  /** Offsets 0 to 9 are committed. The replaced leader's upload of 10 to 39 is not. */
  private void replaceLeader(boolean hasPutItsManifest) {
    original.round();
    original.upload(0, 1);
    original.pieceRecords = 30;
    original.upload(0, 1);
    if (!hasPutItsManifest) {
      original.lose(Kind.MANIFEST, 2);
    }
    original.pieceRecords = 10;
    original.partitions.get(0).remove(1);
    original.generations[0]--;
    original.leaderEpoch++;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allUploadsOfTheSuccessorAreTakenAlthoughTheReplacedLeaderUploadedMore(boolean hasManifest) {
    replaceLeader(hasManifest);
    original.upload(0, 2);
    original.lose(Kind.MANIFEST, 2, 3);

    assertEquals("0-30 of 1", taken(plan()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void successorsUploadsAreTakenAlthoughItsFirstGenerationWasOnlyAManifest(boolean hasManifest) {
    replaceLeader(hasManifest);
    original.putManifest(0);
    original.upload(0, 2);
    original.lose(Kind.MANIFEST, 2, 3, 4);

    assertEquals("0-30 of 1", taken(plan()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replacedLeadersUploadDoesNotStandInForALostUploadOfItsSuccessor(boolean hasManifest) {
    replaceLeader(hasManifest);
    original.upload(0, 2);
    original.lose(Kind.MANIFEST, 2, 3);
    original.lose(Kind.LOG, 2);
    original.lose(Kind.META, 2);

    assertEquals("20-30 of 1", taken(plan()));
  }

  /** Without the first upload, the successor's upload can't stand in for its lost manifest. */
  @Test
  void replacedLeadersUploadIsLeftOutAlthoughOnlyItsManifestCanBeUsed() {
    replaceLeader(true);
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2);
    bucket.delete(original.partitions.get(0).get(0).key().toString());

    FoundPartition found = original.whole();

    assertEquals(10, found.pointer().endOffset());
    assertHas("with offsets 10 to 39 is left out", found.notes());
    assertHas("with offsets 10 to 19 is left out", found.notes());
    assertTrue(found.hasOtherUploads());
  }

  @Test
  void replacedLeadersUploadIsLeftOutIfOnlyTheMetaOfItsSuccessorsUploadRemains() {
    replaceLeader(true);
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2);
    original.lose(Kind.LOG, 2);

    assertEquals("0-10 of 1", taken(plan()));
    assertHas("with offsets 10 to 39 is left out", plan().described().notes());
  }

  /** A recovery compares this epoch with the logs that have survived. */
  @ParameterizedTest
  @ValueSource(strings = {"META", "MANIFEST"})
  void partitionWithoutAReplacedUploadHasTheLeaderEpochOfItsLastBatch(Kind lostOfFirstUpload) {
    replaceLeader(true);
    bucket.delete(original.partitions.get(0).get(0).key().as(lostOfFirstUpload).toString());
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2);
    original.lose(Kind.LOG, 2);

    assertEquals(10, original.whole().pointer().endOffset());
    assertEquals(0, original.whole().pointer().lastEpoch());
  }

  @Test
  void replacedUploadIsLeftOutAlthoughItIsTheFirstOfItsPartition() {
    original.round();
    original.pieceRecords = 30;
    original.upload(0, 1);
    original.pieceRecords = 10;
    original.partitions.get(0).clear();
    original.generations[0]--;
    original.leaderEpoch++;
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 1);
    original.lose(Kind.LOG, 1);

    FoundPartition found = original.whole();

    assertEquals(0, found.pointer().endOffset());
    assertHas("with offsets 0 to 29 is left out", found.notes());
    assertTrue(found.hasOtherUploads());
  }

  /** The repair was never committed, but its offsets were. The successor goes on, or repeats it. */
  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void replacedLeadersRepairIsTaken(boolean isRepeated, boolean isFirstMetaLost) {
    original.round();
    original.upload(0, 2);
    Piece lost = original.partitions.get(0).get(1);
    original.lose(Kind.LOG, 2);
    if (isFirstMetaLost) {
      original.lose(Kind.META, 2);
    }
    original.putPiece(0, 1);
    original.partitions.get(0).set(1, lost);
    original.generations[0]--;
    original.leaderEpoch++;
    original.putPiece(0, isRepeated ? 1 : 2);
    original.lose(Kind.MANIFEST, 3);
    original.lose(Kind.LOG, 3);

    assertEquals("0-20 of 1", taken(plan()));
  }

  /** The successor goes on with 20 to 29, or repeats the repair up to offset 14. */
  @ParameterizedTest
  @CsvSource({"2, 10", "1, 5"})
  void replacedLeadersRepairIsNotGivenUpForFewerOffsets(int successorsPiece, int records) {
    original.round();
    original.upload(0, 2);
    Piece lost = original.partitions.get(0).get(1);
    original.lose(Kind.LOG, 2);
    original.putPiece(0, 1);
    original.partitions.get(0).set(1, lost);
    original.generations[0]--;
    original.leaderEpoch++;
    original.pieceRecords = records;
    original.putPiece(0, successorsPiece);
    original.lose(Kind.MANIFEST, 3);

    assertEquals("0-20 of 1", taken(plan()));
  }

  /**
   * The first leader's manifest ends at offset 15, and was never committed. The repair's first
   * batch begins before offset 10 if the log start offset is inside that batch.
   */
  @ParameterizedTest
  @CsvSource({"false, 10", "true, 10", "true, 8"})
  void repairIsTakenAlthoughTheManifestOfAnEarlierReplacedLeaderEndsLower(
      boolean isMetaLost, long firstBatchOffset) {
    original.round();
    original.upload(0, 1);
    original.pieceRecords = 5;
    original.upload(0, 1);
    original.generations[0]--;
    original.leaderEpoch++;
    original.pieceRecords = 10;
    original.putPiece(0, 1);
    original.lose(Kind.MANIFEST, 2);
    original.lose(Kind.LOG, 2);
    if (isMetaLost) {
      original.lose(Kind.META, 2);
    }
    original.putPiece(0, 1);
    original.setFirstBatchOffset(firstBatchOffset);
    original.generations[0]--;
    original.leaderEpoch++;
    original.putPiece(0, 1);
    original.lose(Kind.MANIFEST, 3);
    original.lose(Kind.LOG, 3);

    assertEquals("0-20 of 1", taken(plan()));
  }

  /** Two replaced leaders have uploaded. Nothing remains of the committed offsets 10 to 19. */
  @Test
  void manifestOfAnEarlierReplacedLeaderTellsNoLastEpoch() {
    original.round();
    original.upload(0, 2);
    original.generations[0]--;
    original.leaderEpoch++;
    original.putPiece(0, 1);
    List.of(Kind.values()).forEach(kind -> original.lose(kind, 2));
    original.upload(0, 1);
    original.generations[0]--;
    original.leaderEpoch++;
    original.putPiece(0, 2);
    original.lose(Kind.MANIFEST, 3);
    original.lose(Kind.LOG, 3);

    assertEquals(20, original.whole().pointer().endOffset());
    assertEquals(-1, original.whole().pointer().lastEpoch());
  }

  /**
   * Offsets 10 to 19 are committed, lost and compacted away. A replaced leader of release 0.4.0 has
   * covered them with an upload whose records are 20 to 29.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void uploadOfACopyDoesNotHideThatARepairAddsRecords(boolean hasCopysManifest) {
    Uploader copy = startCopy();
    copy.leaderEpoch += 5;
    copy.upload(0, 1);
    if (!hasCopysManifest) {
      copy.lose(Kind.MANIFEST, 2);
    }
    original.round();
    original.upload(0, 1);
    original.lose(Kind.LOG, 2);
    original.pieceRecords = 20;
    original.repairGapLikeRelease040(20);
    original.generations[0]--;
    original.leaderEpoch++;
    original.pieceRecords = 10;
    original.putPiece(0, 1);
    original.lose(Kind.MANIFEST, 3);
    original.lose(Kind.LOG, 3);

    assertEquals("0-10 of 1, 0-10 of 1", taken(plan(original.id())));
  }

  /** Offsets 10 to 19 are committed. An earlier replaced leader's manifest ends at offset 25. */
  @Test
  void laterEndOfAnEarlierReplacedLeaderDoesNotHideThatARepairAddsRecords() {
    original.round();
    original.upload(0, 1);
    original.pieceRecords = 15;
    original.upload(0, 1);
    original.generations[0]--;
    original.leaderEpoch++;
    original.pieceRecords = 10;
    original.putPiece(0, 1);
    List.of(Kind.values()).forEach(kind -> original.lose(kind, 2));
    original.pieceRecords = 20;
    original.repairGapLikeRelease040(20);
    original.generations[0]--;
    original.leaderEpoch++;
    original.pieceRecords = 10;
    original.putPiece(0, 1);
    original.lose(Kind.MANIFEST, 3);
    original.lose(Kind.LOG, 3);

    assertEquals("0-10 of 1", taken(plan()));
  }

  @Test
  void remainsOfAnEarlierReplacedLeaderMakeNoUploadARepair() {
    replaceLeader(false);
    original.putManifest(0);
    original.pieceRecords = 30;
    original.upload(0, 1);
    original.partitions.get(0).remove(1);
    original.generations[0]--;
    original.leaderEpoch++;
    original.pieceRecords = 10;
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 3);
    original.lose(Kind.LOG, 3);

    assertEquals("0-10 of 1", taken(plan()));
  }

  /** Retention has moved the successor's start to offset 50. */
  @Test
  void successorsJumpBeyondAnUploadMakesItNoRepair() {
    replaceLeader(true);
    ObjectKey key = original.key(0, 2, Kind.LOG);
    var meta = new PieceMeta(List.of(new PieceMeta.Chunk(60, 0, 10, 0, 0)), List.of(), new byte[0]);
    Piece piece = meta.piece(key, 50, 0);
    var origin = PieceOrigin.of(original.mark.orElseThrow(), piece, 0, Optional.empty());
    bucket.put(key.as(Kind.META).toString(), meta.with(origin).encode(key.as(Kind.META)));

    assertEquals("0-10 of 1", taken(plan()));
  }

  /** The successor's upload may also be a repair, so it proves nothing. */
  @Test
  void successorsUploadIsSparedIfAnUploadInDoubtIsTakenForItsOffsets() {
    replaceLeader(true);
    original.putManifest(0);
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2, 3);
    bucket.delete(original.partitions.get(0).get(0).key().toString());

    FoundPartition found = original.whole();

    assertHas("may never have been committed", found.notes());
    assertTrue(found.hasOtherUploads());
  }

  /** The successor has uploaded 10 to 19 in the same generation. Only its batches remain. */
  private void leaveOnlyBatchesOfTheSuccessor(boolean hasReplacedLeadersManifest) {
    replaceLeader(hasReplacedLeadersManifest);
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2);
    original.lose(Kind.META, 2);
  }

  @Test
  void successorsBatchesAloneShowThatAnUploadWasNeverCommitted() {
    leaveOnlyBatchesOfTheSuccessor(false);
    assertEquals("0-10 of 1", taken(plan()));
    assertHas("with offsets 10 to 39 is left out", plan().described().notes());

    bucket.delete(original.partitions.get(0).get(0).key().as(Kind.MANIFEST).toString());
    assertEquals("0-10 of 1", taken(plan()));
    assertHas("with offsets 10 to 39 is left out", plan().described().notes());
  }

  @Test
  void uploadIsTakenWithAWarningIfTheRivalBatchesMayBeOfACopy() {
    leaveOnlyBatchesOfTheSuccessor(false);
    original.copy();
    original.round();

    assertEquals("0-40 of 1", taken(plan(original.id())));
    assertHas("may never have been committed", plan(original.id()).described().notes());
  }

  /** A copy that has lost a claim leaves the same objects beside a committed manifest. */
  @Test
  void manifestIsTakenWithAWarningIfItsRivalHasOnlyBatches() {
    leaveOnlyBatchesOfTheSuccessor(true);

    assertEquals("0-40 of 1", taken(plan()));
    assertHas(
        "If the election was unclean, a later leader had other records from offset 10 on",
        plan().described().notes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void successorsDamagedManifestIsARival(boolean hasReplacedLeadersManifest) {
    replaceLeader(hasReplacedLeadersManifest);
    bucket.put(original.key(0, 2, Kind.MANIFEST).toString(), new byte[50]);

    assertEquals(hasReplacedLeadersManifest ? "0-40 of 1" : "0-10 of 1", taken(plan()));
    assertHas(
        hasReplacedLeadersManifest ? "may never have been committed" : "10 to 39 is left out",
        plan().described().notes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOG", "META"})
  void endOfAManifestIsNamedIfAnUnfinishedRepairIsTaken(Kind lost) {
    original.round();
    original.upload(0, 3);
    original.lose(lost, 3);
    original.leaderEpoch++;
    original.pieceRecords = 5;
    original.putPiece(0, 2);
    original.lose(Kind.MANIFEST, 4);

    assertEquals("0-25 of 1", taken(plan()));
    assertHas("with offsets 20 to 29 is left out", plan().described().notes());
  }

  @Test
  void replacedUploadIsNamedUntilTheSuccessorHasUploadedItsOffsets() {
    replaceLeader(false);
    original.upload(0, 2);
    assertHas("with offsets 10 to 39 is left out", plan().described().notes());

    original.upload(0, 1);
    assertEquals(List.of(), original.whole().notes());

    original.lose(Kind.LOG, 3);
    assertHas("with offsets 10 to 39 is left out", original.whole().notes());
  }

  /** Two leaders upload and repair, and then any objects are lost. */
  @Test
  void batchesBeyondTheEndOfAPartitionAreAlwaysNamed() {
    var random = new Random(Seeds.single(1));
    for (int i = 0; i < 500; i++) {
      bucket.keys().forEach(bucket::delete);
      var cluster = new Uploader(1);
      uploadWithAnElection(cluster, random);
      bucket.keys().stream()
          .filter(key -> key.startsWith(FOLDER) && random.nextInt(3) == 0)
          .toList()
          .forEach(bucket::delete);

      FoundPartition found = cluster.whole();

      for (Piece piece : cluster.allPieces) {
        if (piece.endOffset() > found.pointer().endOffset()
            && bucket.keys().contains(piece.key().toString())
            && !isInterruptedAndSuperseded(piece)) {
          String state = piece + " of " + bucket.keys() + " gives " + found;
          assertTrue(found.notes().toString().contains(piece.key().toString()), state);
          assertTrue(found.hasOtherUploads(), state);
        }
      }
    }
  }

  private static void uploadWithAnElection(Uploader cluster, Random random) {
    cluster.round();
    cluster.upload(0, 1 + random.nextInt(2));
    cluster.pieceRecords = 30;
    cluster.upload(0, 1);
    cluster.leaderEpoch++;
    cluster.pieceRecords = 12;
    List<Piece> pieces = cluster.partitions.get(0);
    if (random.nextBoolean()) {
      pieces.remove(pieces.size() - 1);
      cluster.generations[0]--;
      cluster.upload(0, random.nextInt(4));
    } else {
      cluster.putPiece(0, pieces.size() - 1);
      cluster.lose(Kind.MANIFEST, cluster.generations[0]);
    }
  }

  private boolean isInterruptedAndSuperseded(Piece piece) {
    return !bucket.keys().contains(piece.metaKey().toString())
        && bucket.keys().stream()
            .flatMap(key -> ObjectKey.parse(key).stream())
            .anyMatch(
                key -> key.kind() == Kind.MANIFEST && key.generation() > piece.key().generation());
  }

  /**
   * Offsets 0 to 9, 10 to 39 and 40 to 49 are committed, but only the batches remain of the third
   * upload. The next leader's repair has come to offset 24.
   *
   * @return the batches of the third upload
   */
  private ObjectKey beginRepair(boolean hasEarlierManifests) {
    original.round();
    for (int records : new int[] {10, 30, 10}) {
      original.pieceRecords = records;
      original.upload(0, 1);
    }
    ObjectKey third = original.key(0, 3, Kind.LOG);
    original.lose(Kind.META, 3);
    original.lose(Kind.MANIFEST, hasEarlierManifests ? new int[] {3} : new int[] {1, 2, 3});
    original.leaderEpoch++;
    original.pieceRecords = 15;
    original.partitions.get(0).remove(2);
    original.putPiece(0, 1);
    original.lose(Kind.MANIFEST, 4);
    return third;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unfinishedRepairDoesNotReplaceACommittedUpload(boolean hasEarlierManifests) {
    beginRepair(hasEarlierManifests);

    assertEquals("0-40 of 1", taken(plan()));
    assertHas("has only offsets 0 to 39", plan().described().notes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void uploadThatIsLeftOutIsNamedIfNoObjectProvesItsCommit(boolean hasEarlierManifests) {
    bucket.delete(beginRepair(hasEarlierManifests).toString());

    assertEquals("0-25 of 1", taken(plan()));
    assertHas("with offsets 10 to 39 is left out", plan().described().notes());
  }

  @Test
  void laterLeaderOfACopyReplacesNoUploadOfTheOriginal() {
    Uploader copy = startCopy();
    copy.leaderEpoch++;
    copy.upload(0, 1);
    original.round();
    original.upload(0, 1);
    original.lose(Kind.MANIFEST, 2);

    assertEquals("0-20 of 1, 0-10 of 1", taken(plan(original.id())));
  }
}
