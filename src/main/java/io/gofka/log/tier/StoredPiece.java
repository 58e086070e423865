package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceOrigin;
import io.gofka.metadata.image.Mark;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * A piece as its own objects describe it, without a manifest.
 *
 * @param piece without an origin, its base offset is that of its first batch
 * @param origin empty for a piece in the format of release 0.2.0
 * @param isWhole whether its batches are listed with the right size
 * @param checksum of its chunks' offsets, sizes and CRCs
 * @param hasLaterRival whether a later leader has put an object of the same generation
 */
public record StoredPiece(
    Piece piece,
    Optional<PieceOrigin> origin,
    boolean isWhole,
    int checksum,
    boolean hasLaterRival) {
  /** The pieces and metas of a full manifest, and as much garbage. */
  private static final int MAX_OBJECTS = 4 * Manifest.MAX_PIECES;

  public ObjectKey key() {
    return piece.key();
  }

  public Optional<Mark> mark() {
    return origin.map(PieceOrigin::mark);
  }

  /** Lists a partition's folder and gets each meta, on a worker. Leaves out damaged metas. */
  public static List<StoredPiece> readAll(
      Bucket bucket, String folder, LongPredicate isWantedGeneration) {
    Map<ObjectKey, Bucket.Entry> listed = list(bucket, folder, isWantedGeneration);
    Map<Long, Integer> lastEpochs = new HashMap<>();
    listed
        .keySet()
        .forEach(key -> lastEpochs.merge(key.generation(), key.leaderEpoch(), Math::max));
    List<StoredPiece> pieces = new ArrayList<>();
    for (ObjectKey key : listed.keySet()) {
      try {
        if (key.kind() == Kind.META) {
          read(bucket, key, listed, lastEpochs.get(key.generation())).ifPresent(pieces::add);
        }
      } catch (BucketException | ApiException failure) {
        if (!TierObjects.isLost(failure)) {
          throw failure;
        }
      }
    }
    return pieces;
  }

  private static Map<ObjectKey, Bucket.Entry> list(
      Bucket bucket, String folder, LongPredicate isWantedGeneration) {
    Map<ObjectKey, Bucket.Entry> listed = new LinkedHashMap<>();
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list(folder + "/", Bucket.Depth.ALL, token);
      for (Bucket.Entry object : page.objects()) {
        ObjectKey.parse(object.key())
            .filter(key -> key.folder().equals(folder) && isWantedGeneration.test(key.generation()))
            .ifPresent(key -> listed.put(key, object));
      }
      if (listed.size() > MAX_OBJECTS) {
        throw new ApiException(
            ErrorCode.KAFKA_STORAGE_ERROR,
            "The folder %s has too many objects to make its manifest again. Put the manifest back from a backup of the bucket."
                .formatted(folder));
      }
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
    return listed;
  }

  private static Optional<StoredPiece> read(
      Bucket bucket,
      ObjectKey metaKey,
      Map<ObjectKey, Bucket.Entry> listed,
      int lastEpochOfGeneration) {
    Bucket.Entry object = listed.get(metaKey);
    if (object.sizeBytes() == 0 || object.sizeBytes() > PieceMeta.MAX_BYTES) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate((int) object.sizeBytes());
    bucket.get(object.key(), 0, bytes);
    PieceMeta meta = PieceMeta.decode(metaKey, bytes.flip());
    ObjectKey key = metaKey.as(Kind.LOG);
    long sizeBytes = meta.chunks().stream().mapToLong(PieceMeta.Chunk::sizeBytes).sum();
    boolean isWhole = listed.containsKey(key) && listed.get(key).sizeBytes() == sizeBytes;
    Optional<Piece> piece =
        meta.origin().map(origin -> meta.piece(key, origin.baseOffset(), origin.uploadedMs()));
    if (piece.isEmpty() && isWhole) {
      piece =
          firstOffset(bucket, key, meta)
              .map(offset -> meta.piece(key, offset, object.modifiedTimestampMs()));
    }
    return piece.map(
        found ->
            new StoredPiece(
                found,
                meta.origin(),
                isWhole,
                meta.chunks().hashCode(),
                lastEpochOfGeneration > key.leaderEpoch()));
  }

  /** Empty if the first batch is damaged. */
  private static Optional<Long> firstOffset(Bucket bucket, ObjectKey key, PieceMeta meta) {
    return Optional.of(TierObjects.firstBatchOffset(bucket, key))
        .filter(offset -> offset >= 0 && offset < meta.chunks().get(0).endOffset());
  }
}
