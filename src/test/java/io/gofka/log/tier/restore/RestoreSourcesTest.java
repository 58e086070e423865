package io.gofka.log.tier.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.log.tier.format.LoanKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

/**
 * Restores from deleted topics, from folders without manifests, and from folders of a cluster and
 * its copy.
 */
class RestoreSourcesTest extends UploadedFolder {
  private static final String BORROWER = "BBBBBBBBBBBBBBBBBBBBBB";

  private String refusal(Optional<String> history) {
    return assertThrows(ApiException.class, () -> plan(history)).getMessage();
  }

  @Test
  void allPartitionsComeFromTheChosenHistory() {
    Uploader copy = startCopy();
    original.round();
    assertEquals("0-10 of 1, 0-10 of 1", taken(plan()));

    original.upload(0, 30);
    copy.upload(0, 1);
    copy.upload(1, 2);
    Optional<String> earlierId = copy.id();
    copy.round();

    assertHas(
        "--history " + original.id().orElseThrow() + " (320 records", refusal(Optional.empty()));
    assertEquals(
        List.of(copy.id().orElseThrow(), original.id().orElseThrow()), list().get(0).histories());
    assertEquals("0-310 of 1, 0-10 of 1", taken(plan(original.id())));
    assertEquals("0-20 of 2, 0-30 of 2", taken(plan(earlierId)));
    assertHas("has no history", refusal(Optional.of("x")));
    assertHas(
        "has no history", refusal(Optional.of(new Mark(1, 1).toString()))); // Both have issued it.
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void originalsUploadsBeforeItsNextRoundAreNotTheCopys(boolean manifestsAreLost) {
    Uploader copy = startCopy();
    copy.upload(0, 1);
    original.upload(0, 3);
    original.round();
    if (manifestsAreLost) {
      original.lose(Kind.MANIFEST, 1, 2, 3, 4);
      copy.lose(Kind.MANIFEST, 2);
    }

    assertEquals("0-20 of 2, 0-10 of 1", taken(plan(copy.id())));
    assertEquals("0-40 of 1, 0-10 of 1", taken(plan(original.id())));
  }

  @Test
  void idleCopySharesTheOriginalsUploadsOfThatRoundUntilItPutsAManifest() {
    Uploader copy = startCopy();
    original.upload(0, 2);
    original.round();
    original.upload(0, 1);
    assertEquals("0-30 of 1, 0-10 of 1", taken(plan(copy.id())));

    copy.putManifest(0);
    assertEquals("0-10 of 2, 0-10 of 1", taken(plan(copy.id())));
    assertEquals("0-40 of 1, 0-10 of 1", taken(plan(original.id())));
  }

  @Test
  void pieceThatWasUploadedAgainNeedsAManifestAndWhatIsLeftOutIsNamed() {
    original.round();
    original.upload(0, 3);
    original.lose(Kind.LOG, 2);
    original.putPiece(0, 1);
    original.upload(0, 1);
    assertEquals("0-40 of 1", taken(plan()));

    original.lose(Kind.MANIFEST, 5);
    assertEquals("0-30 of 1", taken(plan()));
    assertHas(
        "has only offsets 0 to 29. No manifest lists the later upload", plan().described().notes());

    original.lose(Kind.MANIFEST, 1, 2, 3, 4);
    assertEquals("20-40 of 1", taken(plan()));
    assertHas("has only offsets 20 to 39", plan().described().notes());
  }

  /** A listing shows a missing meta, but no changed bytes. */
  @ParameterizedTest
  @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
  void repairWithoutAManifestIsNamedIfTheMetaOfTheListedPieceIsLost(
      boolean isChanged, int laterUploads) {
    original.round();
    original.upload(0, 3);
    Piece repaired = original.allPieces.get(1);
    if (isChanged) {
      bucket.put(repaired.metaKey().toString(), new byte[repaired.metaBytes()]);
    } else {
      original.lose(Kind.META, 2);
    }
    original.putPiece(0, 1);
    original.upload(0, laterUploads);
    original.lose(Kind.MANIFEST, 4, 5);

    assertHas(
        original.key(0, 4, Kind.LOG) + " with offsets 10 to 19 is left out",
        plan().described().notes());
  }

  @Test
  void afterAClaimTheLosersHigherUploadsAreLeftOut() {
    Uploader copy = startCopy();
    original.round();
    original.upload(0, 1);
    copy.upload(0, 30);
    copy.upload(1, 1);
    copy.removeMark();
    copy.lose(Kind.MANIFEST, 31);

    assertEquals("0-20 of 1, 0-10 of 1", taken(plan()));
    assertHas("Partitions 0, 1 have later uploads of another cluster", plan().described().notes());
  }

  @Test
  void topicThatOnlyTheLoserOfAClaimHadIsRestored() {
    original.round();
    Uploader copy = original.copy();
    copy.upload(0, 2);
    copy.removeMark();

    assertEquals("0-20 of 2", taken(plan()));
  }

  @Test
  void upgradeAndRestartMakeNoSecondHistory() {
    original.upload(1, 2);
    original.round();
    original.upload(0, 2);
    original.copy().upload(0, 1);

    assertEquals("0-30 of 2, 0-20 of 1", taken(plan()));
    assertEquals(List.of(), plan().described().notes());
  }

  @Test
  void leadersSecondAttemptInALaterRoundIsNoUploadOfACopy() {
    original.round();
    original.upload(0, 2);
    original.generations[0]--;
    original.partitions.get(0).removeLast();
    original.round();
    original.putManifest(0);
    Uploader restarted = original.copy();
    original.removeMark();

    assertFalse(restarted.whole().hasOtherHistory());
  }

  @Test
  void twoWritersWithoutMarksAreNamed() {
    original.upload(0, 2);
    new Uploader(2).upload(0, 1);

    assertHas("Partition 0 had two writers", plan().described().notes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lostManifestIsReplacedByThePieces(boolean hasMarks) {
    if (hasMarks) {
      original.round();
    }
    original.upload(0, 5);
    original.lose(Kind.MANIFEST, 4, 5);
    assertEquals("0-50 of 1", taken(plan()));
    assertHas("since the last manifest that can be read", plan().described().notes());
    assertFalse(plan().described().settingsLost());

    original.lose(Kind.MANIFEST, 1, 2, 3);
    assertEquals("0-50 of 1", taken(plan()));
    assertEquals("clicks", plan().command().name());
    assertEquals(
        List.of("retention.bytes=-1", "retention.ms=-1"),
        plan().command().configs().stream().map(it -> it.key() + "=" + it.value()).toList());

    original.lose(Kind.LOG, 3);
    assertEquals("30-50 of 1", taken(plan()));
    assertHas("20 earlier offsets are in the bucket", plan().described().notes());
  }

  /** With offsets 15 to 29, ten seconds ago. The fourth upload was never committed. */
  private void deleteTopic(String retentionMs) {
    original.round();
    original.upload(0, 4);
    var pointer = new TierPointer(3, original.key(0, 3, Kind.MANIFEST).toString(), 15, 30, 0);
    var deleted =
        new DeletedFolder(
            "clicks",
            1,
            0,
            Map.of("retention.ms", retentionMs),
            List.of(pointer, TierPointer.EMPTY, TierPointer.EMPTY),
            List.of(),
            0,
            false);
    tiers =
        tiers
            .withDeletedFolders(TreePMap.singleton(FOLDER, deleted))
            .withLineage(original.lineage)
            .withOwnership(
                new BucketOwnership(
                    "archive",
                    original.mark,
                    10_000,
                    BucketOwnership.Claim.NONE,
                    List.of(),
                    List.of()));
  }

  @Test
  void deletedTopicIsTakenBackAsTheControllersKeptIt() {
    deleteTopic("5");
    original.copy().upload(0, 1);
    original.round();

    assertEquals(50_000, list().get(0).remainingMs());
    assertHas("To keep them, restore with --config retention.ms=-1.", list().get(0).notes());
    givenSettings = Map.of("retention.ms", "5");
    assertEquals("15-30 of 1", taken(plan()));
    assertEquals(3, plan().command().partitions().size());
    assertTrue(plan().command().takesBack());
    assertHas(
        "retention.ms=5 expire immediately. Retention deletes them", plan().described().notes());
    assertEquals(List.of(), new Borrowing(OWNER, plan()).putKeys(new BucketSearch(bucket), 0));
    assertEquals(List.of(), loans());
  }

  @Test
  void deletedTopicIsNotTakenBackOnlyToExpire() {
    deleteTopic("5");

    assertHas(
        "All records of clicks are older than retention.ms=5",
        assertThrows(ApiException.class, this::plan).getMessage());

    givenSettings = Map.of("retention.ms", "-1");
    assertEquals("15-30 of 1", taken(plan()));
  }

  @Test
  void missingObjectsDoNotShortenADeletedTopic() {
    deleteTopic("-1");
    original.lose(Kind.LOG, 2);
    original.lose(Kind.MANIFEST, 3);

    assertEquals("15-30 of 1", taken(plan()));
    assertHas("Partition 0 lacks the objects of 5 offsets", plan().described().notes());
  }

  private List<LoanKey> loans() {
    return bucket.list("", Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
        .flatMap(it -> LoanKey.parse(it.key()).stream())
        .toList();
  }

  @Test
  void borrowerPutsItsKeyAndTellsWhatTheOwnerMayDo() {
    original.upload(0, 1);
    var borrowing = new Borrowing(BORROWER, plan());
    var search = new BucketSearch(bucket);

    assertHas("seems to be still running. It has no marks", borrowing.putKeys(search, 1_000));
    assertEquals(List.of(new LoanKey(FOLDER, BORROWER)), loans());
    assertHas(OWNER + " has no marks", borrowing.putKeys(search, 3_600_000));

    original.round();
    assertHas(
        "still running. Its later uploads are not restored.", borrowing.putKeys(search, 1_000));
    assertEquals(List.of(), borrowing.putKeys(search, 3_600_000));

    var refusing =
        new BucketSearch(
            new TimeLimitedBucket(
                bucket,
                () -> {
                  throw new BucketException("Access is denied.");
                }));
    assertHas("The brokers try again. Access is denied.", borrowing.putKeys(refusing, 0));
  }
}
