package io.gofka.log.tier;

import io.gofka.common.ApiException;
import io.gofka.log.tier.format.DamagedObjectException;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gets whole objects, on a worker. A failure is a BucketException, damage a {@link
 * DamagedObjectException}.
 */
public final class TierObjects {
  /** Most manifests need no second request. */
  public static final int FIRST_GET_BYTES = 64 << 10;

  private TierObjects() {}

  public static Manifest manifest(Bucket bucket, ObjectKey key) {
    ByteBuffer bytes = ByteBuffer.allocate(FIRST_GET_BYTES);
    long size = getStart(bucket, key, bytes);
    if (size > bytes.capacity()) {
      bytes = ByteBuffer.allocate((int) Math.min(size, Manifest.MAX_BYTES)).put(bytes.flip());
      bucket.get(key.toString(), bytes.position(), bytes);
    }
    ByteBuffer object = bytes.flip();
    return checked(bucket, () -> Manifest.decode(key, object));
  }

  public static PieceMeta meta(Bucket bucket, Piece piece) {
    ByteBuffer bytes = ByteBuffer.allocate(piece.metaBytes());
    getStart(bucket, piece.metaKey(), bytes);
    return checked(bucket, () -> PieceMeta.decode(piece, bytes.flip()));
  }

  /** The base offset in the header of a piece's first batch, which no checksum covers. */
  public static long firstBatchOffset(Bucket bucket, ObjectKey batches) {
    ByteBuffer header = ByteBuffer.allocate(Long.BYTES);
    bucket.get(batches.toString(), 0, header);
    return header.getLong(0);
  }

  /** Gets one byte of the piece's batches. */
  static void checkSize(Bucket bucket, Piece piece) {
    long size = getStart(bucket, piece.key(), ByteBuffer.allocate(1));
    if (size != piece.sizeBytes()) {
      throw new DamagedObjectException(
          piece.key(), "it has " + size + " bytes, not " + piece.sizeBytes());
    }
  }

  /** Servers refuse every range of an empty object. */
  private static long getStart(Bucket bucket, ObjectKey key, ByteBuffer target) {
    try {
      return bucket.get(key.toString(), 0, target);
    } catch (BucketException failure) {
      if (failure.isShortObject()) {
        throw new DamagedObjectException(key, "it is empty");
      }
      throw failure;
    }
  }

  /** Whether the failure shows that an object is missing or damaged, and not only out of reach. */
  public static boolean isLost(Throwable failure) {
    return failure instanceof DamagedObjectException
        || (failure instanceof BucketException refused && refused.isMissingObject());
  }

  /** Empty if an object is missing, damaged or too short. */
  public static <T> Optional<T> unlessLost(Supplier<T> get) {
    try {
      return Optional.of(get.get());
    } catch (ApiException | BucketException failure) {
      if (isLost(failure) || (failure instanceof BucketException it && it.isShortObject())) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private static <T> T checked(Bucket bucket, Supplier<T> decode) {
    try {
      return decode.get();
    } catch (ApiException damaged) {
      bucket.onDamaged();
      throw damaged;
    }
  }
}
