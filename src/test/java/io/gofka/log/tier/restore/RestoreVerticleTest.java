package io.gofka.log.tier.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.restore.FoundFolder.Plan;
import io.gofka.log.tier.restore.RestoreVerticle.Listed;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePMap;

/** Each piece has ten records and ten bytes; that of generation n ends at offset 10 n. */
class RestoreVerticleTest {
  private static final String OLD = "AAAAAAAAAAAAAAAAAAAAAA/clicks-0000000a";
  private static final String LATER = "BBBBBBBBBBBBBBBBBBBBBB/clicks-0000000b";
  private static final Topic CLICKS = new Topic("clicks", 1, 3, Map.of());

  private final AtomicLong nowMs = new AtomicLong();
  private final AtomicLong timestampMs = new AtomicLong();
  private volatile Consumer<String> beforeCall = key -> {};
  private Optional<String> name = Optional.empty();
  private Map<String, String> given = Map.of();
  private short replicas = -1;
  private int brokerCount = 5;
  private int timeoutMs = 30_000;
  private TiersImage tiers = TiersImage.EMPTY;

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final MemoryBucket bucket =
      new MemoryBucket(timestampMs::getAndIncrement) {
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // A test may block in it.
        public long get(String key, long position, ByteBuffer target) {
          beforeCall.accept(key);
          return super.get(key, position, target);
        }
      };

  @BeforeEach
  void start() {
    Clock clock =
        new Clock() {
          @Override
          public long nowMs() {
            return nowMs.get();
          }

          @Override
          public long timestampMs() {
            return timestampMs.get();
          }
        };
    vertx.deployVerticle(new RestoreVerticle(bus, bucket, clock)).await();
  }

  private static ObjectKey key(String folder, int partition, int generation, Kind kind) {
    return new ObjectKey(ObjectKey.folderOf(folder, partition), generation, 2, 7, kind);
  }

  private static String old(int generation, Kind kind) {
    return key(OLD, 0, generation, kind).toString();
  }

  @CanIgnoreReturnValue
  private Piece piece(String folder, int partition, int generation) {
    var key = key(folder, partition, generation, Kind.LOG);
    var piece =
        new Piece(
            key, generation * 10L - 10, generation * 10L, 10, 3, generation, generation + 100);
    bucket.put(key.toString(), new byte[10]);
    bucket.put(piece.metaKey().toString(), new byte[3]);
    return piece;
  }

  private void manifest(ObjectKey key, Topic topic, List<Piece> pieces) {
    bucket.put(key.toString(), new Manifest(topic, 0, pieces.size() * 10L, 1, pieces).encode(key));
  }

  /** Keeps the last two manifests, as within a minute of a commit. */
  @CanIgnoreReturnValue
  private List<Piece> upload(String folder, int partition, Topic topic, int count) {
    List<Piece> pieces = new ArrayList<>();
    for (int generation = 1; generation <= count; generation++) {
      pieces.add(piece(folder, partition, generation));
      if (generation >= count - 1) {
        manifest(key(folder, partition, generation, Kind.MANIFEST), topic, pieces);
      }
    }
    return pieces;
  }

  private RestoreQuery query(String source) {
    return new RestoreQuery(
        source,
        Optional.empty(),
        name,
        replicas,
        given,
        timeoutMs,
        brokerCount,
        tiers,
        new DeleteDelay(1_000),
        BrokerConfig.DEFAULTS);
  }

  private Future<Plan> ask(String source) {
    return bus.request(RestoreVerticle.PLAN_RESTORE, query(source));
  }

  private Plan plan(String source) {
    return ask(source).await();
  }

  private Listed list() {
    return bus.request(RestoreVerticle.LIST_FOLDERS, query("")).await();
  }

  private static List<String> ranges(Plan plan) {
    return plan.command().partitions().stream()
        .map(it -> it.startOffset() + "-" + it.endOffset())
        .toList();
  }

  private static Map<String, String> settings(Plan plan) {
    return plan.command().configs().stream()
        .collect(Collectors.toMap(it -> it.key(), it -> it.value()));
  }

  private static void assertNotes(Plan plan, String... beginnings) {
    List<String> notes = plan.described().notes();
    assertEquals(beginnings.length, notes.size(), notes::toString);
    for (int i = 0; i < beginnings.length; i++) {
      assertTrue(notes.get(i).startsWith(beginnings[i]), notes.get(i));
    }
  }

  private static void assertRefused(ErrorCode code, String part, Executable call) {
    ApiException refused = assertThrows(ApiException.class, call);
    assertEquals(code, refused.errorCode(), refused::getMessage);
    assertTrue(refused.getMessage().contains(part), refused::getMessage);
  }

  @Test
  void highestManifestIsFoundByNumberAcrossPages() {
    upload(OLD, 0, CLICKS, 1_000); // As text, generation 999 is the higher one.

    Plan plan = plan("clicks");

    var pointer = plan.command().partitions().get(0);
    assertEquals(old(1_000, Kind.MANIFEST), pointer.manifest());
    assertEquals(
        List.of(1_000L, 2, 1),
        List.of(pointer.generation(), pointer.leaderEpoch(), pointer.lastEpoch()));
    assertEquals(List.of("clicks", OLD), List.of(plan.command().name(), plan.command().folder()));
    var it = plan.described();
    assertEquals(
        List.of(10_000L, 10_000L, 1_000L, 1_100L),
        List.of(it.records(), it.sizeBytes(), it.latestMs(), it.uploadedMs()));
    assertNotes(plan);
  }

  @Test
  void replicationFactorIsTheGivenOneOrTheOldOneAsFarAsThereAreBrokers() {
    upload(OLD, 0, CLICKS, 1);
    assertEquals(3, plan("clicks").command().replicationFactor());

    brokerCount = 2;
    assertEquals(2, plan("clicks").command().replicationFactor());
    assertNotes(plan("clicks"), "The replication factor is 2 in place of 3");

    replicas = 1;
    assertEquals(1, plan("clicks").command().replicationFactor());
    assertNotes(plan("clicks"));
  }

  @Test
  void ofOneGenerationTheLaterLeaderCounts() {
    List<Piece> pieces = upload(OLD, 0, CLICKS, 2);
    manifest(new ObjectKey(OLD + "/0", 2, 10, 0, Kind.MANIFEST), CLICKS, pieces.subList(0, 1));

    assertEquals(10, plan("clicks").command().partitions().get(0).leaderEpoch());
  }

  @ParameterizedTest
  @ValueSource(strings = {"no piece", "no meta", "short piece", "damaged", "empty", "vanishes"})
  void olderManifestIsTakenAndNamed(String fault) {
    upload(OLD, 0, CLICKS, 3);
    String manifest = old(3, Kind.MANIFEST);
    switch (fault) {
      case "no piece" -> bucket.delete(old(3, Kind.LOG));
      case "no meta" -> bucket.delete(old(3, Kind.META));
      case "short piece" -> bucket.put(old(3, Kind.LOG), new byte[9]);
      case "damaged" -> bucket.put(manifest, new byte[50]);
      case "empty" -> bucket.put(manifest, new byte[0]);
      default -> beforeCall = key -> bucket.delete(manifest);
    }

    Plan plan = plan("clicks");

    assertEquals(List.of("0-20"), ranges(plan));
    assertNotes(plan, "Partition 0 has only offsets 0 to 19. The object " + OLD + "/0/3-2-");
  }

  @Test
  void withoutAWholeManifestThePartitionBeginsAfterItsLastHole() {
    upload(OLD, 0, CLICKS, 5);
    bucket.delete(old(1, Kind.LOG));
    bucket.delete(old(3, Kind.LOG));

    assertEquals(List.of("30-50"), ranges(plan("clicks")));
    assertEquals(20, plan("clicks").described().sizeBytes());
    assertNotes(
        plan("clicks"), "Partition 0 has only offsets 30 to 49. The object " + old(3, Kind.LOG));

    bucket.delete(old(5, Kind.META));
    assertEquals(List.of("30-40"), ranges(plan("clicks")));
    assertEquals(10, plan("clicks").described().sizeBytes());

    bucket.delete(old(2, Kind.LOG));
    bucket.delete(old(4, Kind.LOG));
    assertNotes(plan("clicks"), "Partition 0 is empty, and begins at offset 50.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOG", "META"})
  void lastUploadsAreTakenThoughAnOlderManifestIsWhole(Kind lost) {
    upload(OLD, 0, CLICKS, 2);
    upload(OLD, 0, CLICKS, 5);
    bucket.delete(old(3, lost));

    assertEquals(List.of("30-50"), ranges(plan("clicks")));
    assertNotes(
        plan("clicks"),
        "Partition 0 has only offsets 30 to 49. The object "
            + old(3, Kind.LOG)
            + " or its meta is missing or has another size. 20 earlier offsets are in the bucket, but are left out.");
  }

  @Test
  void uploadsAndPartitionsWithoutAManifestAreNamed() {
    upload(OLD, 0, new Topic("clicks", 4, 3, Map.of()), 1);
    piece(OLD, 0, 2);
    piece(OLD, 4, 9);
    bucket.put(OLD + "/77/notes.txt", new byte[1]);

    Plan plan = plan("clicks");

    assertEquals(List.of("0-10", "0-0", "0-0", "0-0", "0-0"), ranges(plan));
    assertNotes(
        plan,
        "Partition 0 has only offsets 0 to 9. No manifest lists the later upload "
            + old(2, Kind.LOG),
        "Partition 4 is empty, and begins at offset 0. No manifest lists",
        "Partitions 1, 2, 3 have no upload: they are empty, and begin at offset 0.");
  }

  @Test
  void folderWithoutAReadableManifestIsListedAndRefused() {
    bucket.put(old(1, Kind.MANIFEST), new byte[50]);

    assertEquals("", list().folders().get(0).topic());
    assertRefused(ErrorCode.KAFKA_STORAGE_ERROR, "its checksum is wrong", () -> plan("clicks"));
  }

  @Test
  void failureOfTheBucketIsNoReasonForAnOlderManifest() {
    upload(OLD, 0, CLICKS, 2);
    beforeCall =
        key -> {
          if (key.equals(old(2, Kind.MANIFEST))) {
            throw new BucketException("The server is busy.");
          }
        };

    assertRefused(ErrorCode.KAFKA_STORAGE_ERROR, "The server is busy.", () -> plan("clicks"));
    assertRefused(ErrorCode.KAFKA_STORAGE_ERROR, "The server is busy.", this::list);
  }

  @Test
  void listHasNeitherForeignObjectsNorThisClustersFolders() {
    String cluster = OLD.substring(0, 23);
    Stream.of(OLD, LATER, cluster + "gone-00000001", "backup/clicks-00000001")
        .forEach(it -> upload(it, 0, CLICKS, 1));
    Stream.of(
            "a.jpg",
            "photos/a/b",
            cluster + "check-1",
            cluster + "x-12345678/0/y",
            OLD + "/00/z",
            OLD + "/0/9-9.log")
        .forEach(key -> bucket.put(key, new byte[1]));
    tiers =
        tiers.withDeletedFolders(
            TreePMap.singleton(cluster + "gone-00000001", DeletedFolder.EMPTYING));
    tiers = tiers.with(new UUID(0, 2), new TieredTopicImage(LATER));

    assertEquals(List.of(OLD), list().folders().stream().map(it -> it.folder()).toList());
    assertNotes(plan("clicks"));
    assertEquals("backup/clicks-00000001", plan("backup/clicks-00000001/").command().folder());
    for (String none : List.of("gone", "x", "click", "photos/a", ".*", "/")) {
      assertRefused(ErrorCode.RESOURCE_NOT_FOUND, "no uploads of '" + none, () -> plan(none));
    }
  }

  @Test
  void restoredTopicIsRestoredAgainWithItsBorrowedPieces() {
    List<Piece> pieces = upload(OLD, 0, CLICKS, 2);
    pieces.add(piece(LATER, 0, 3));
    manifest(key(LATER, 0, 3, Kind.MANIFEST), CLICKS, pieces);

    assertRefused(ErrorCode.INVALID_REQUEST, "'clicks' has 2 folders", () -> plan("clicks"));
    assertEquals(List.of("0-30"), ranges(plan(LATER)));
    assertEquals(List.of(OLD), plan(LATER).described().borrowed());

    tiers = tiers.with(new UUID(0, 1), new TieredTopicImage(OLD));
    assertRefused(ErrorCode.POLICY_VIOLATION, "has records in " + OLD, () -> plan(LATER));

    tiers = TiersImage.EMPTY;
    bucket.delete(old(1, Kind.LOG));
    assertNotes(plan(LATER), "Partition 0 has only offsets 10 to 29. The object " + OLD);
  }

  @Test
  void settingsAreTheNewestWithoutRefusedOnesAndWithTheGivenOnes() {
    upload(OLD, 1, new Topic("clicks", 2, 3, Map.of("segment.ms", "1")), 1);
    upload(
        OLD,
        0,
        new Topic("clicks", 1, 3, Map.of("segment.ms", "2", "future", "x", "flush.ms", "3")),
        1);
    name = Optional.of("other");
    given = Map.of("flush.ms", "4");

    Plan plan = plan("clicks");

    assertEquals(Map.of("segment.ms", "2", "flush.ms", "4"), settings(plan));
    assertEquals(
        List.of("other", "other"), List.of(plan.command().name(), plan.described().topic()));
    assertEquals(List.of("0-10", "0-10"), ranges(plan));
    assertNotes(plan, "The manifests have different settings", "A stored setting is left out.");

    given = Map.of("remote.storage.enable", "false");
    assertRefused(ErrorCode.INVALID_REQUEST, "can't set remote.storage", () -> plan("clicks"));
  }

  @Test
  void recordsThatWillExpireAtOnceAreNamed() {
    upload(OLD, 0, new Topic("clicks", 1, 3, Map.of("retention.ms", "1000")), 2);
    timestampMs.set(1_002);

    assertNotes(plan("clicks"), "Records that are older than retention.ms=1000 expire");
    given = Map.of("retention.ms", "1001");
    assertNotes(plan("clicks"));
  }

  @Test
  void recordsBeyondThePartitionsRetentionBytesAreNamed() {
    Topic topic = new Topic("clicks", 2, 3, Map.of("retention.bytes", "20"));
    upload(OLD, 0, topic, 2);
    upload(OLD, 1, topic, 3);

    assertNotes(plan("clicks"), "A partition's oldest records beyond retention.bytes=20 expire");
    for (String enough : List.of("21", "-1")) {
      given = Map.of("retention.bytes", enough);
      assertNotes(plan("clicks"));
    }
  }

  @Test
  void unknownNameMayBeInAnotherBucketOrPrefix() {
    assertRefused(ErrorCode.RESOURCE_NOT_FOUND, "gofka.remote.prefix", () -> plan("clicks"));
  }

  @Test
  void impossiblePartitionCountTakesLittleMemory() {
    upload(OLD, 0, new Topic("clicks", Integer.MAX_VALUE, 3, Map.of()), 1);

    assertEquals(BucketSearch.MAX_FOLDERS + 1, plan("clicks").command().partitions().size());
  }

  @Test
  void listSaysHowManyFoldersItHadNoTimeFor() {
    for (int i = 10; i < 30; i++) {
      upload(OLD.replace("clicks", "t" + i), 0, CLICKS, 1);
    }
    beforeCall = key -> nowMs.addAndGet(key.contains("t29") ? 60_000 : 0);

    Listed list = list();

    assertEquals(List.of(16, 4), List.of(list.folders().size(), list.unexamined()));
  }

  @Test
  void bucketThatHangsIsGivenUpAndHoldsFewSearches() {
    upload(OLD, 0, CLICKS, 1);
    var end = new CompletableFuture<Void>();
    beforeCall = key -> end.join();
    try {
      timeoutMs = 50;
      assertRefused(ErrorCode.REQUEST_TIMED_OUT, "nothing is changed", () -> plan(OLD));

      timeoutMs = 30_000;
      var waiting = Stream.generate(() -> ask(OLD)).limit(16).toList();
      assertRefused(ErrorCode.POLICY_VIOLATION, "Too many restores", () -> plan(OLD));
      end.complete(null);
      Future.all(waiting).await();
      assertNotes(plan(OLD));
    } finally {
      end.complete(null);
    }
  }
}
