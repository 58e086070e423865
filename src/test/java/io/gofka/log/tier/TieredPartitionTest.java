package io.gofka.log.tier;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.tier.TierModel.Leader;
import io.gofka.log.tier.TierStep.Commit;
import io.gofka.log.tier.TierStep.PutPiece;
import io.gofka.log.tier.TierStep.RaiseStart;
import io.gofka.log.tier.TieredPartition.Figures;
import io.gofka.log.tier.TieredPartition.Rules;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A piece has at most four records here, a segment ten. */
class TieredPartitionTest {
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 60 * MINUTE_MS;
  private static final String UPLOAD = "PutPiece PutMeta PutManifest Commit";

  private final TierModel model = new TierModel();
  private Leader leader = model.elect(10);

  @BeforeEach
  void leaderListsItsFolderFirst() {
    assertEquals("Check", kinds(leader.run()));
  }

  private static String kinds(List<TierStep> steps) {
    return steps.stream().map(step -> step.getClass().getSimpleName()).collect(joining(" "));
  }

  private String written(int records) {
    model.write(records);
    return kinds(leader.run());
  }

  private void rules(long retentionMs, long retentionBytes, boolean isCopyDisabled, int pieces) {
    model.rules = new Rules(retentionMs, retentionBytes, 1000, HOUR_MS, isCopyDisabled, 40, pieces);
  }

  private Figures figures() {
    return leader.core.figures(model.nowMs);
  }

  private TierStep step() {
    leader.see();
    return leader.next().orElseThrow();
  }

  private void succeed(TierStep step) {
    leader.apply(step);
    leader.answer(step);
  }

  @Test
  void recordsAreUploadedWhenEnoughWaitTheirSegmentIsCompleteOrTheirTimeIsUp() {
    assertEquals("", written(3));
    assertEquals(UPLOAD, written(1));
    assertEquals(UPLOAD, written(5));
    assertEquals(UPLOAD, written(1));
    assertEquals("", written(1));
    assertEquals("Check", kinds(leader.runAfter(HOUR_MS - 1)));
    assertEquals(new Figures(100, 10, HOUR_MS - 1, ""), figures());
    assertEquals(UPLOAD, kinds(leader.runAfter(1)));
    assertEquals(new Figures(110, 0, 0, ""), figures());
  }

  @Test
  void uploadIsOverdueOnlyFromWhenItIsDueUntilItsCommit() {
    written(1);
    leader.runAfter(HOUR_MS - MINUTE_MS);
    assertEquals(0, leader.core.overdueMs(model.nowMs));
    model.write(3);
    TierStep slow = step();
    model.nowMs += 5 * MINUTE_MS;
    assertEquals(Optional.empty(), leader.next());
    assertEquals(5 * MINUTE_MS, leader.core.overdueMs(model.nowMs));
    succeed(slow);
    leader.run();
    assertEquals(0, leader.core.overdueMs(model.nowMs));
  }

  @Test
  void waitingTimeSurvivesAnElectionAndEndsWithTheUpload() {
    written(1);
    model.nowMs += HOUR_MS;
    leader = model.elect(10);
    succeed(step());
    for (int i = 0; i < 4; i++) {
      succeed(step());
      model.write(i == 0 ? 1 : 0);
    }
    assertEquals("", kinds(leader.run()));
    assertEquals(new Figures(10, 10, 0, ""), figures());
  }

  @Test
  void commitIsRepeatedUnchangedUntilTheImageShowsIt() {
    model.write(8);
    for (int i = 0; i < 3; i++) {
      succeed(step());
    }
    Commit commit = (Commit) step();
    leader.core.onDone(model.nowMs);
    assertEquals(Optional.empty(), leader.next());
    model.nowMs += TieredPartition.IMAGE_WAIT_MS;
    assertEquals(commit, step());
    leader.core.onFailed("No answer.", model.nowMs);
    model.nowMs += TieredPartition.FIRST_PAUSE_MS;
    assertEquals(commit, step());
    assertEquals(new Figures(0, 80, 5500, "No answer."), figures());

    leader.apply(commit);
    leader.see();
    leader.core.onFailed("No answer.", model.nowMs);
    assertEquals("", figures().problem());
    PutPiece second = (PutPiece) step();
    assertEquals(4, second.fromOffset());
    assertEquals(Optional.of(model.committed().pieces().get(0)), second.previous());
  }

  @Test
  void failedPieceGetsANewKeyAfterAGrowingPause() {
    model.write(4);
    TierStep failed = step();
    for (long fullMs = 500; fullMs < 20_000; fullMs *= 2) {
      leader.core.onFailed("The bucket is down.", model.nowMs);
      model.nowMs += fullMs / 2 - 1;
      assertEquals(Optional.empty(), leader.next());
      model.nowMs += fullMs / 2 + 1;
      TierStep again = assertInstanceOf(PutPiece.class, step());
      assertNotEquals(failed, again);
      failed = again;
    }
  }

  @Test
  void retentionByTimeRaisesTheStartAndThenAManifestFollows() {
    rules(HOUR_MS, -1, false, 100);
    written(4);
    model.nowMs += MINUTE_MS * 30;
    written(4);
    leader.runAfter(MINUTE_MS * 30);
    assertEquals(List.of(new RaiseStart(4)), leader.runAfter(1000));
    assertEquals("PutManifest Commit", kinds(leader.runAfter(MINUTE_MS)));
    assertEquals(1, model.committed().pieces().size());
  }

  @Test
  void pieceThatWasUploadedAfterAMoveOfTheClockIsAsYoungAsItsRecords() {
    model.write(4);
    model.nowMs += 2 * HOUR_MS;
    model.moves = timestampMs -> timestampMs > TierModel.WALL_MS ? 2 * HOUR_MS : 0;
    leader.run();
    rules(HOUR_MS, -1, false, 100);
    assertEquals("Check", kinds(leader.runAfter(HOUR_MS)));
    assertEquals(List.of(new RaiseStart(4)), leader.runAfter(1000));
  }

  @Test
  void retentionBySizeCountsTheBucketAndWhatWaitsAlsoWhileUploadsAreDisabled() {
    written(8);
    rules(-1, 70, true, 100);
    assertEquals("", written(2));
    model.write(1);
    assertEquals(List.of(new RaiseStart(4)), leader.runAfter(1000));
    model.write(6);
    assertEquals(List.of(new RaiseStart(10)), leader.runAfter(1000));
    assertEquals(new Figures(80, 0, 0, ""), figures());

    rules(-1, 70, false, 100);
    PutPiece put = (PutPiece) step();
    assertEquals(10, put.fromOffset());
    assertEquals(Optional.empty(), put.previous());
  }

  @Test
  void retentionGoesOnWhileEachPieceFails() {
    written(8);
    rules(-1, 80, false, 100);
    model.write(4);
    for (int i = 0; i < 20; i++, model.nowMs += 10_000) {
      leader.see();
      for (var step = leader.next(); step.isPresent(); step = leader.next()) {
        if (step.get() instanceof PutPiece) {
          leader.core.onFailed("The segment is damaged.", model.nowMs);
        } else {
          succeed(step.get());
        }
      }
    }
    assertEquals(4, model.committed().startOffset());
  }

  @Test
  void existingLogIsUploadedFromItsStart() {
    model.localStart = 16;
    assertEquals("RaiseStart " + UPLOAD, written(20));
    assertEquals(16, model.committed().pieces().get(0).baseOffset());
  }

  @Test
  void leaderThatLacksOldRecordsDeletesNothingAndAnotherReplicaUploadsThem() {
    written(4);
    model.localStart = 10;
    leader = model.elect(10);
    assertEquals("Load Check", written(10));
    model.localStart = 0;
    leader = model.elect(10);
    leader.run();
    assertEquals(0, model.pointer.startOffset());
    assertEquals(14, model.pointer.endOffset());
  }

  @Test
  void holeNeverDeletesRecordsThatWereWrittenAfterTheFirstUpload() {
    written(4);
    model.nowMs++;
    written(4);
    model.localStart = 10;
    leader = model.elect(10);
    written(6);
    for (int i = 0; i < 4; i++) {
      leader.runAfter(HOUR_MS);
    }
    assertEquals(0, model.pointer.startOffset());
    assertTrue(figures().problem().startsWith("Offsets 8 to 9 are neither"), figures().problem());
    model.assertNothingIsLost();
  }

  @Test
  void holeThatALostCommitMayExplainIsNotSkipped() {
    written(4);
    var backup = model.pointer;
    written(4);
    model.pointer = backup;
    model.localStart = 10;
    leader = model.elect(10);
    assertEquals("Load Check", written(6));
    leader.runAfter(HOUR_MS);
    leader.runAfter(HOUR_MS);
    assertEquals(backup, model.pointer);
    assertEquals(
        "Offsets 4 to 9 are neither in the bucket nor on the leader. Uploads continue when a"
            + " replica with these offsets leads, or the records before 10 are deleted. To keep the bucket's, first copy the topic's"
            + " folder, and restore it under another name.",
        figures().problem());
    model.pointer = model.pointer.withStartAtLeast(10);
    assertEquals(UPLOAD, kinds(leader.run()));
  }

  @Test
  void uploadsPauseAtTheLimitOfPieces() {
    rules(-1, -1, false, 2);
    assertEquals(UPLOAD + " " + UPLOAD, written(10));
    assertEquals(
        "The partition has 2 uploads, which is the limit. Shorten its retention.",
        figures().problem());
    model.pointer = model.pointer.withStartAtLeast(4);
    assertEquals(UPLOAD, kinds(leader.run()));
    assertEquals("", figures().problem());
  }

  @Test
  void changedSettingsReachTheManifest() {
    written(4);
    model.topic = new Topic("t", 3, 3, Map.of("retention.ms", "5"));
    leader.run();
    leader.runAfter(MINUTE_MS);
    assertEquals(model.topic, model.committed().topic());
  }

  @Test
  void remainsOfTheNextGenerationGetACommitAndOtherKeysDoNot() {
    written(4);
    model.bucket.put("c/t-1/0/notes.txt", new byte[0]);
    model.bucket.put("c/t-1/0/sub/9-0-00000000.log", new byte[0]);
    model.bucket.put("c/t-1/0/2-0-00000000.log", new byte[0]);
    assertEquals("Check", kinds(leader.runAfter(MINUTE_MS)));
    assertEquals("PutManifest Commit", kinds(leader.runAfter(MINUTE_MS)));
    assertEquals("", kinds(leader.runAfter(MINUTE_MS)));
  }

  @Test
  void nothingIsPutWhileUploadsWait() {
    model.whyUploadsWait = Optional.of("The bucket has no mark.");
    assertEquals("", written(4));
    assertEquals("The bucket has no mark.", figures().problem());
    model.whyUploadsWait = Optional.empty();
    assertEquals(UPLOAD, kinds(leader.run()));
  }

  @Test
  void borrowedFolderIsReportedAndCheckedUntilItsRecordsAreDeleted() {
    written(8);
    model.folder = "d/t-2/0";
    model.localStart = 8;
    leader = model.elect(10);
    written(2);
    assertEquals(List.of("c/t-1"), model.borrowedFolders);
    model.bucket.remove(model.committed().pieces().get(1).key().toString());
    leader.runAfter(HOUR_MS);
    assertTrue(figures().problem().contains("offsets 4 to 7"), figures().problem());
    model.pointer = model.pointer.withStartAtLeast(8);
    leader.run();
    leader.runAfter(MINUTE_MS);
    assertEquals(List.of(), model.borrowedFolders);
  }

  @Test
  void holeThatAnOlderReleaseMayHaveLeftAtAGapDeletesNothing() {
    model.mark = Optional.empty();
    written(4);
    model.localStart = 10;
    leader = model.elect(10);
    written(10);
    assertEquals(0, model.pointer.startOffset());
  }

  @Test
  void idleRestoredPartitionGetsAManifestInItsOwnFolderAtOnce() {
    written(4);
    var restored = model.committed();
    model.folder = "d/t-2/0";
    leader = model.elect(10);
    assertEquals("Load Check Report PutManifest Commit", kinds(leader.run()));
    assertTrue(model.pointer.manifest().startsWith("d/t-2/0/2-"));
    assertEquals(restored, model.committed());
  }

  @Test
  void bucketThatIsAheadIsReportedBeforeUploadsGoOnWithTheFirstMark() {
    written(4);
    TierPointer backup = model.pointer;
    written(6);
    model.pointer = backup;
    model.mark = Optional.empty();
    leader = model.elect(10);
    assertEquals("Load Check", kinds(leader.run()));
    assertTrue(figures().problem().endsWith("Uploads wait for the cluster's first mark."));
    model.mark = Optional.of(new Mark(2, 2));
    assertEquals(new TierStep.Report(3, List.of()), leader.run().get(0));
    assertEquals(10, model.pointer.endOffset());
  }

  @Test
  void duringAConflictOnlyOneManifestFollowsTheOtherClustersUploads() {
    written(4);
    model.hasConflict = true;
    model.bucket.put("c/t-1/0/9-0-00000000.log", new byte[0]);
    for (int i = 0; i < 5; i++) {
      leader.runAfter(MINUTE_MS);
    }
    assertEquals(2, model.pointer.generation());
  }

  /** The last manifest came without a piece, and no record is local. */
  private List<Piece> loseManifestAndElect() {
    model.topic = new Topic("t", 3, 3, Map.of());
    leader.run();
    leader.runAfter(MINUTE_MS);
    List<Piece> pieces = model.committed().pieces();
    model.bucket.remove(model.pointer.manifest());
    model.localStart = model.pointer.endOffset();
    leader = model.elect(10);
    for (int i = 0; i < 3; i++) {
      leader.runAfter(1_000);
    }
    return pieces;
  }

  /** Offsets 4 to 7, with other records, in a higher leader epoch. */
  private void uploadBesideACopy(Optional<Mark> copysMark) {
    written(4);
    TierPointer copied = model.pointer;
    Optional<Mark> own = model.mark;
    written(4);
    TierPointer original = model.pointer;
    model.pointer = copied;
    model.mark = copysMark;
    model.timestamps.set(7, 1L);
    model.elect(10).run();
    model.pointer = original;
    model.mark = own;
    leader = model.elect(10);
  }

  @Test
  void lostManifestIsMadeAgainWithoutTheUploadsOfACopy() {
    uploadBesideACopy(Optional.of(new Mark(2, 9)));
    assertEquals(loseManifestAndElect(), model.committed().pieces());
  }

  @Test
  void lostManifestIsMadeAgainFromPiecesWithoutMarks() {
    model.mark = Optional.empty();
    written(10);
    assertEquals(loseManifestAndElect(), model.committed().pieces());
    assertEquals(Optional.empty(), model.committed().mark());
  }

  @Test
  void twoPiecesWithoutMarksForTheSameOffsetsAreNotChosenBetween() {
    model.mark = Optional.empty();
    uploadBesideACopy(Optional.empty());
    written(2);
    loseManifestAndElect();
    assertTrue(figures().problem().contains("without offsets 4 to 7"), figures().problem());
  }

  @Test
  void idleRestoredPartitionKeepsItsLoanAndItsOffsetsWhileItsOnlyManifestIsLost() {
    written(8);
    model.folder = "d/t-2/0";
    model.localStart = 8;
    leader = model.elect(10);
    leader.run();
    TierPointer restored = model.pointer;
    var lost = model.bucket.remove(restored.manifest());
    leader = model.elect(10);
    for (int i = 0; i < 50; i++) {
      leader.runAfter(HOUR_MS);
    }
    written(2);
    assertEquals(restored, model.pointer);
    assertEquals(List.of("c/t-1"), model.borrowedFolders);
    assertTrue(figures().problem().contains("without offsets 0 to 7"), figures().problem());

    model.bucket.put(restored.manifest(), lost);
    leader.runAfter(MINUTE_MS);
    leader.runAfter(MINUTE_MS);
    assertEquals(0, model.committed().pieces().get(0).baseOffset());
    assertEquals(10, model.pointer.endOffset());
  }

  @Test
  void lostManifestIsMadeAgainWithItsBorrowedPieces() {
    written(8);
    model.folder = "d/t-2/0";
    model.mark = Optional.of(new Mark(1, 5));
    leader = model.elect(10);
    written(2);
    assertEquals(loseManifestAndElect(), model.committed().pieces());
  }
}
