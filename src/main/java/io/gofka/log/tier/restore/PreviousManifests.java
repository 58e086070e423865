package io.gofka.log.tier.restore;

import static io.gofka.log.tier.restore.Replacements.reusesGeneration;

import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.Mark;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Tells what was committed before a manifest, from the manifest of the generation before. That
 * manifest may be a replaced leader's, if the next leader's objects of that generation are lost.
 * Blocks.
 *
 * @param keysOfGeneration of the partition's manifests and uploads
 * @param reader gives nothing for a lost manifest
 */
record PreviousManifests(
    BucketSearch search,
    History history,
    LongFunction<List<ObjectKey>> keysOfGeneration,
    Function<ObjectKey, Optional<Manifest>> reader) {

  /**
   * Whether the manifest's upload only repeats offsets that were committed before. Such a manifest
   * doesn't have the name of its upload. Releases 0.3.0 and 0.4.0 also use another name if
   * compaction has removed the lost offsets, so that the upload contains later records.
   */
  boolean isRepair(ObjectKey key, Manifest manifest) {
    if (manifest.pieces().isEmpty()) {
      return false;
    }
    Piece last = manifest.pieces().getLast();
    if (last.key().generation() != key.generation() || last.key().equals(key.as(Kind.LOG))) {
      return false;
    }
    return before(key)
        .filter(it -> it.endOffset() < last.endOffset() && mayBeginWithGap(last))
        .isEmpty();
  }

  /** The leader epoch at the end of this piece, if the previous manifest ends with the piece. */
  Optional<Integer> lastEpochOf(Piece piece, ObjectKey manifest) {
    return before(manifest)
        .filter(it -> !it.pieces().isEmpty() && it.pieces().getLast().key().equals(piece.key()))
        .map(Manifest::lastEpoch);
  }

  private boolean mayBeginWithGap(Piece piece) {
    return TierObjects.unlessLost(() -> TierObjects.firstBatchOffset(search.bucket(), piece.key()))
        .filter(offset -> offset <= piece.baseOffset())
        .isEmpty();
  }

  /** Empty if a later leader of the history has used that generation again. */
  private Optional<Manifest> before(ObjectKey manifest) {
    List<ObjectKey> earlier = keysOfGeneration.apply(manifest.generation() - 1);
    return earlier.stream()
        .filter(key -> key.kind() == Kind.MANIFEST)
        .filter(key -> earlier.stream().noneMatch(it -> reusesGeneration(it, key) && !isOfCopy(it)))
        .flatMap(key -> reader.apply(key).stream())
        .filter(it -> history.includes(it.mark()))
        .findFirst();
  }

  private boolean isOfCopy(ObjectKey key) {
    Optional<Mark> mark =
        key.kind() == Kind.MANIFEST
            ? reader.apply(key).flatMap(Manifest::mark)
            : StoredPiece.readAll(search.bucket(), key.folder(), it -> it == key.generation())
                .stream()
                .filter(stored -> stored.key().equals(key.as(Kind.LOG)))
                .findAny()
                .flatMap(StoredPiece::mark);
    return mark.isPresent() && !history.includes(mark);
  }
}
