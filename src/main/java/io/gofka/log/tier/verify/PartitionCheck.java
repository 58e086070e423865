package io.gofka.log.tier.verify;

import io.gofka.common.ApiException;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.DamagedObjectException;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.log.tier.verify.VerifiedPage.Problem;
import io.gofka.log.tier.verify.VerifiedPage.State;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks one page of a partition's objects, on a worker. A page has at least one piece, and ends
 * after {@link #PAGE_MS} or {@link #PAGE_PROBLEMS}. Its memory is bounded by the size of a
 * manifest.
 */
final class PartitionCheck {
  static final int PAGE_MS = 5_000;
  static final int PAGE_PROBLEMS = 1_000;

  /** An object that the pointer or the manifest names. No size is stored for a manifest. */
  private record Expected(ObjectKey key, OptionalInt sizeBytes, long startOffset, long endOffset) {}

  private final Bucket bucket;
  private final VerifyQuery query;
  private final TierPointer pointer;
  private final long startOffset;
  private final LongSupplier nowMs;
  private final List<Problem> problems = new ArrayList<>();

  PartitionCheck(Bucket bucket, VerifyQuery query, LongSupplier nowMs) {
    this.bucket = bucket;
    this.query = query;
    this.nowMs = nowMs;
    pointer = query.pointer();
    startOffset = Math.max(query.fromOffset(), pointer.startOffset());
  }

  /**
   * @throws BucketException if the bucket can't be listed, so that nothing is known of its objects
   */
  VerifiedPage run() {
    List<Piece> pieces = pointer.hasManifest() ? pieces() : List.of();
    Consumer<Piece> check = query.readsContent() ? this::checkContent : sizeCheck(pieces);
    long deadlineMs = nowMs.getAsLong() + PAGE_MS;
    long nextOffset = pointer.endOffset();
    int objectCount = pointer.hasManifest() && query.fromOffset() == 0 ? 1 : 0;
    long sizeBytes = 0;
    for (Piece piece : pieces) {
      check.accept(piece);
      objectCount += 2;
      sizeBytes += piece.sizeBytes();
      if (problems.size() >= PAGE_PROBLEMS || nowMs.getAsLong() >= deadlineMs) {
        nextOffset = piece.endOffset();
        break;
      }
    }
    return new VerifiedPage(nextOffset, objectCount, sizeBytes, List.copyOf(problems));
  }

  /** The pieces from this page on; none if the manifest has a problem. */
  private List<Piece> pieces() {
    ObjectKey key = ObjectKey.parse(pointer.manifest()).orElseThrow();
    long end = pointer.endOffset();
    var expected = new Expected(key, OptionalInt.empty(), Math.min(startOffset, end), end);
    Optional<Manifest> manifest =
        read(expected, () -> TierObjects.manifest(bucket, key).until(end));
    if (manifest.isEmpty() || startOffset >= end) {
      return List.of();
    }
    List<Piece> pieces = manifest.get().from(startOffset);
    if (manifest.get().endOffset() != end
        || pieces.isEmpty()
        || pieces.get(0).baseOffset() > startOffset) {
      report(expected, State.DAMAGED, "It doesn't list the uploads of all these offsets.");
      return List.of();
    }
    return pieces;
  }

  private Expected records(Piece piece) {
    return expected(piece, piece.key(), piece.sizeBytes());
  }

  private Expected meta(Piece piece) {
    return expected(piece, piece.metaKey(), piece.metaBytes());
  }

  private Expected expected(Piece piece, ObjectKey key, int sizeBytes) {
    long first = Math.max(startOffset, piece.baseOffset());
    return new Expected(key, OptionalInt.of(sizeBytes), first, piece.endOffset());
  }

  /** Listings can lag, so an object that they lack is asked for before it is called missing. */
  private Consumer<Piece> sizeCheck(List<Piece> pieces) {
    Map<ObjectKey, Integer> unlisted = new HashMap<>();
    for (Piece piece : pieces) {
      unlisted.put(piece.key(), piece.sizeBytes());
      unlisted.put(piece.metaKey(), piece.metaBytes());
    }
    for (String folder : pieces.stream().map(piece -> piece.key().folder()).distinct().toList()) {
      list(
          folder + "/",
          entry ->
              ObjectKey.parse(entry.key())
                  .filter(key -> unlisted.getOrDefault(key, -1) == entry.sizeBytes())
                  .ifPresent(unlisted::remove));
    }
    return piece -> {
      for (Expected object : List.of(meta(piece), records(piece))) {
        if (unlisted.containsKey(object.key())) {
          read(object, () -> bucket.get(object.key().toString(), 0, ByteBuffer.allocate(1)))
              .flatMap(size -> wrongSize(object, size))
              .ifPresent(damage -> report(object, State.DAMAGED, damage));
        }
      }
    };
  }

  private void checkContent(Piece piece) {
    Optional<PieceMeta> meta = read(meta(piece), () -> readMeta(piece));
    read(records(piece), () -> damageOf(piece, meta))
        .flatMap(found -> found)
        .ifPresent(problems::add);
  }

  private PieceMeta readMeta(Piece piece) {
    ByteBuffer bytes = ByteBuffer.allocate(piece.metaBytes());
    if (bucket.get(piece.metaKey().toString(), 0, bytes) != piece.metaBytes()) {
      throw new BucketException("The download has another size than the upload.");
    }
    return PieceMeta.decode(piece, bytes.flip());
  }

  /** Consumers read whole chunks, so the problem spans the first to the last damaged chunk. */
  private Optional<Problem> damageOf(Piece piece, Optional<PieceMeta> meta) {
    var content = new PieceContent(bucket, piece);
    if (meta.isEmpty()) {
      return content.damageWithoutMeta().map(why -> problem(records(piece), State.DAMAGED, why));
    }
    Optional<Problem> found = Optional.empty();
    long baseOffset = piece.baseOffset();
    for (Chunk chunk : meta.get().chunks()) {
      Optional<String> damage =
          chunk.endOffset() > startOffset ? content.damageIn(chunk, baseOffset) : Optional.empty();
      if (damage.isPresent()) {
        long first = found.map(Problem::startOffset).orElse(Math.max(startOffset, baseOffset));
        String why = found.map(Problem::detail).orElse(damage.get());
        found =
            Optional.of(
                new Problem(piece.key().toString(), State.DAMAGED, first, chunk.endOffset(), why));
      }
      baseOffset = chunk.endOffset();
    }
    return found;
  }

  /** Empty after a failure, which is reported. */
  private <T> Optional<T> read(Expected object, Supplier<T> download) {
    try {
      return Optional.of(download.get());
    } catch (DamagedObjectException damaged) {
      report(object, State.DAMAGED, "Its checksum or its content is wrong.");
    } catch (ApiException laterFormat) { // No reason to give up records.
      report(object, State.UNREADABLE, laterFormat.getMessage());
    } catch (BucketException failed) {
      if (failed.isMissingObject()) {
        report(object, State.MISSING, "");
      } else {
        explain(object, failed);
      }
    }
    return Optional.empty();
  }

  /** A listing tells a wrong size from a refused download, and both from a bucket that is down. */
  private void explain(Expected object, BucketException failure) {
    String key = object.key().toString();
    bucket.list(key, Bucket.Depth.ALL, Bucket.NO_TOKEN).objects().stream()
        .filter(entry -> entry.key().equals(key))
        .findFirst()
        .flatMap(entry -> wrongSize(object, entry.sizeBytes()))
        .ifPresentOrElse(
            damage -> report(object, State.DAMAGED, damage),
            () -> report(object, State.UNREADABLE, failure.getMessage()));
  }

  private static Optional<String> wrongSize(Expected object, long sizeBytes) {
    if (sizeBytes == 0) {
      return Optional.of("It is empty.");
    }
    return object.sizeBytes().stream()
        .filter(uploaded -> uploaded != sizeBytes)
        .mapToObj(uploaded -> "It has " + sizeBytes + " bytes instead of " + uploaded + ".")
        .findFirst();
  }

  private void list(String prefix, Consumer<Bucket.Entry> each) {
    String token = Bucket.NO_TOKEN;
    do {
      Bucket.Page page = bucket.list(prefix, Bucket.Depth.ALL, token);
      page.objects().forEach(each);
      token = page.nextToken();
    } while (!token.equals(Bucket.NO_TOKEN));
  }

  private void report(Expected object, State state, String detail) {
    problems.add(problem(object, state, detail));
  }

  private static Problem problem(Expected object, State state, String detail) {
    return new Problem(
        object.key().toString(), state, object.startOffset(), object.endOffset(), detail);
  }
}
