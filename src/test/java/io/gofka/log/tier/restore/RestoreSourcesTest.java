package io.gofka.log.tier.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.log.tier.format.LoanKey;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.log.tier.restore.FoundFolder.Plan;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.RestoreTopicResponse.RestorableFolder;
import io.gofka.support.Seeds;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

/**
 * Restores from deleted topics, from folders without manifests, and from folders of a cluster and
 * its copy.
 */
class RestoreSourcesTest {
  private static final String OWNER = "AAAAAAAAAAAAAAAAAAAAAA";
  private static final String BORROWER = "BBBBBBBBBBBBBBBBBBBBBB";
  private static final String FOLDER = OWNER + "/clicks-0000000a";
  private static final Manifest.Topic CLICKS =
      new Manifest.Topic("clicks", 2, 1, Map.of("retention.ms", "-1"));
  private static final DeleteDelay DELAY = new DeleteDelay(60_000);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final MemoryBucket bucket = new MemoryBucket(() -> 0);
  private final Uploader original = new Uploader(1);
  private TiersImage tiers = TiersImage.EMPTY;
  private Map<String, String> givenSettings = Map.of();

  /** A cluster with one broker. Each upload has ten records, and the run in its key. */
  private final class Uploader {
    private final int run;
    private final List<List<Piece>> partitions = List.of(new ArrayList<>(), new ArrayList<>());
    private final List<Piece> allPieces = new ArrayList<>();
    private int[] generations = new int[2];
    private int leaderEpoch;
    private int pieceRecords = 10;
    private Lineage lineage = Lineage.EMPTY;
    private Optional<Mark> mark = Optional.empty();

    Uploader(int run) {
      this.run = run;
    }

    Uploader copy() {
      var copy = new Uploader(run + 1);
      copy.lineage = lineage;
      copy.generations = generations.clone();
      IntStream.range(0, 2).forEach(i -> copy.partitions.get(i).addAll(partitions.get(i)));
      copy.round();
      return copy;
    }

    void round() {
      removeMark();
      mark = Optional.of(new Mark(lineage.lastRound() + 1, run));
      lineage = lineage.with(mark.get());
      bucket.put(MarkObject.key(OWNER, mark.get()), MarkObject.encode(lineage));
    }

    void removeMark() {
      mark.ifPresent(last -> bucket.delete(MarkObject.key(OWNER, last)));
    }

    Optional<String> id() {
      return mark.map(Mark::toString);
    }

    ObjectKey key(int partition, int generation, Kind kind) {
      return new ObjectKey(
          ObjectKey.folderOf(FOLDER, partition), generation, leaderEpoch, run, kind);
    }

    void upload(int partition, int count) {
      for (int i = 0; i < count; i++) {
        putPiece(partition, partitions.get(partition).size());
      }
    }

    /** Adds a piece, or uploads it again. */
    void putPiece(int partition, int index) {
      List<Piece> pieces = partitions.get(partition);
      long base = index == 0 ? 0 : pieces.get(index - 1).endOffset();
      ObjectKey key = key(partition, generations[partition] + 1, Kind.LOG);
      var meta =
          new PieceMeta(
              List.of(new PieceMeta.Chunk(base + pieceRecords, 0, 10, 0, run)),
              List.of(),
              new byte[0]);
      if (mark.isPresent()) {
        Optional<Piece> previous = pieces.stream().limit(index).reduce((a, b) -> b);
        meta = meta.with(PieceOrigin.of(mark.get(), meta.piece(key, base, 0), 0, previous));
      }
      pieces.removeIf(piece -> piece.baseOffset() == base);
      pieces.add(index, meta.piece(key, base, 0));
      allPieces.add(pieces.get(index));
      bucket.put(key.toString(), ByteBuffer.allocate(10).putLong(base).array());
      bucket.put(key.as(Kind.META).toString(), meta.encode(key.as(Kind.META)));
      putManifest(partition);
    }

    void putManifest(int partition) {
      List<Piece> pieces = partitions.get(partition);
      ObjectKey key = key(partition, ++generations[partition], Kind.MANIFEST);
      long endOffset = pieces.stream().mapToLong(Piece::endOffset).max().orElse(0);
      bucket.put(key.toString(), new Manifest(CLICKS, 0, endOffset, 0, pieces, mark).encode(key));
    }

    /** Partition 0, as a recovery finds it. */
    FoundPartition whole() {
      var search = new BucketSearch(bucket);
      return search.wholePartition(FOLDER, 0, search.histories(FOLDER).get(0));
    }

    /** In partition 0. */
    void lose(Kind kind, int... generations) {
      IntStream.of(generations).forEach(it -> bucket.delete(key(0, it, kind).toString()));
    }
  }

  @BeforeEach
  void start() {
    vertx.deployVerticle(new RestoreVerticle(bus, bucket, Clock.SYSTEM)).await();
  }

  private RestoreQuery query(Optional<String> history) {
    return new RestoreQuery(
        "clicks",
        history,
        Optional.empty(),
        (short) -1,
        givenSettings,
        30_000,
        1,
        tiers,
        DELAY,
        BrokerConfig.DEFAULTS);
  }

  private Plan plan() {
    return plan(Optional.empty());
  }

  private Plan plan(Optional<String> history) {
    return bus.request(RestoreVerticle.PLAN_RESTORE, query(history)).await();
  }

  private List<RestorableFolder> list() {
    return bus.request(RestoreVerticle.LIST_FOLDERS, query(Optional.empty())).await().folders();
  }

  /** The offsets of each partition with uploads, and the run of its last upload. */
  private static String taken(Plan plan) {
    return plan.command().partitions().stream()
        .flatMap(
            it ->
                ObjectKey.parse(it.manifest())
                    .map(key -> it.startOffset() + "-" + it.endOffset() + " of " + key.random())
                    .stream())
        .collect(Collectors.joining(", "));
  }

  private static void assertHas(String part, Object text) {
    assertTrue(text.toString().contains(part), text::toString);
  }

  private String refusal(Optional<String> history) {
    return assertThrows(ApiException.class, () -> plan(history)).getMessage();
  }

  /** Both have one common upload in each partition. */
  private Uploader startCopy() {
    original.round();
    original.upload(0, 1);
    original.upload(1, 1);
    return original.copy();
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
    assertTrue(plan().lacksManifest() && !plan().described().settingsLost());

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
  @Test
  void partitionWithoutAReplacedUploadHasTheLeaderEpochOfItsLastBatch() {
    replaceLeader(true);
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
  @CsvSource({"false, false", "false, true", "true, false"})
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
