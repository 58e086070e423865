package io.gofka.log.tier.restore;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.MarkObject;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.log.tier.restore.FoundFolder.Plan;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.TiersImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.RestoreTopicResponse.RestorableFolder;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;

/** A topic's folder that modelled clusters upload to, and the restore that reads the folder. */
abstract class UploadedFolder {
  static final String OWNER = "AAAAAAAAAAAAAAAAAAAAAA";
  static final String FOLDER = OWNER + "/clicks-0000000a";
  private static final Manifest.Topic CLICKS =
      new Manifest.Topic("clicks", 2, 1, Map.of("retention.ms", "-1"));
  private static final DeleteDelay DELAY = new DeleteDelay(60_000);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  final MemoryBucket bucket = new MemoryBucket(() -> 0);
  final Uploader original = new Uploader(1);
  TiersImage tiers = TiersImage.EMPTY;
  Map<String, String> givenSettings = Map.of();

  /** A cluster with one broker. Each upload has ten records, and the run in its key. */
  final class Uploader {
    private final int run;
    final List<List<Piece>> partitions = List.of(new ArrayList<>(), new ArrayList<>());
    final List<Piece> allPieces = new ArrayList<>();
    int[] generations = new int[2];
    int leaderEpoch;
    int pieceRecords = 10;
    Lineage lineage = Lineage.EMPTY;
    Optional<Mark> mark = Optional.empty();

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
      boolean addsOffsets = pieces.stream().allMatch(it -> it.endOffset() < base + pieceRecords);
      pieces.removeIf(piece -> piece.baseOffset() == base);
      pieces.add(index, meta.piece(key, base, 0));
      allPieces.add(pieces.get(index));
      bucket.put(key.toString(), ByteBuffer.allocate(10).putLong(base).array());
      bucket.put(key.as(Kind.META).toString(), meta.encode(key.as(Kind.META)));
      putManifest(partition, addsOffsets ? key.as(Kind.MANIFEST) : withOwnName(key));
    }

    /** Replaces the last piece of partition 0 with a piece whose batches begin at this offset. */
    void repairGapLikeRelease040(long firstOffset) {
      putPiece(0, partitions.get(0).size() - 1);
      setFirstBatchOffset(firstOffset);
      lose(Kind.MANIFEST, generations[0]--);
      putManifest(0);
    }

    /** In the last upload of partition 0. */
    void setFirstBatchOffset(long offset) {
      ObjectKey key = key(0, generations[0], Kind.LOG);
      bucket.put(key.toString(), ByteBuffer.allocate(10).putLong(offset).array());
    }

    /** A manifest that adds no offsets. */
    void putManifest(int partition) {
      putManifest(partition, withOwnName(key(partition, generations[partition] + 1, Kind.LOG)));
    }

    private ObjectKey withOwnName(ObjectKey key) {
      return new ObjectKey(key.folder(), key.generation(), leaderEpoch, -run, Kind.MANIFEST);
    }

    private void putManifest(int partition, ObjectKey key) {
      generations[partition]++;
      List<Piece> pieces = partitions.get(partition);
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
      for (int generation : generations) {
        ObjectKey key = key(0, generation, kind);
        bucket.delete(key.toString());
        if (kind == Kind.MANIFEST) {
          bucket.delete(withOwnName(key).toString());
        }
      }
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

  Plan plan() {
    return plan(Optional.empty());
  }

  Plan plan(Optional<String> history) {
    return bus.request(RestoreVerticle.PLAN_RESTORE, query(history)).await();
  }

  List<RestorableFolder> list() {
    return bus.request(RestoreVerticle.LIST_FOLDERS, query(Optional.empty())).await().folders();
  }

  /** The offsets of each partition with uploads, and the run of its last upload. */
  static String taken(Plan plan) {
    return plan.command().partitions().stream()
        .flatMap(
            it ->
                ObjectKey.parse(it.manifest())
                    .map(key -> Math.abs(key.random()))
                    .map(run -> it.startOffset() + "-" + it.endOffset() + " of " + run)
                    .stream())
        .collect(Collectors.joining(", "));
  }

  static void assertHas(String part, Object text) {
    assertTrue(text.toString().contains(part), text::toString);
  }

  /** Both have one common upload in each partition. */
  Uploader startCopy() {
    original.round();
    original.upload(0, 1);
    original.upload(1, 1);
    return original.copy();
  }
}
