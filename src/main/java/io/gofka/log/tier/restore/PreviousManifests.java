package io.gofka.log.tier.restore;

import static io.gofka.log.tier.restore.Replacements.reusesGeneration;

import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.Mark;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tells what was committed before a manifest, from the manifest of the generation before. That
 * manifest may be a replaced leader's too, if all objects of its successor are lost. Blocks.
 *
 * @param keys of the partition's manifests and uploads
 * @param reader gives nothing for a lost manifest
 */
record PreviousManifests(
    BucketSearch search,
    History history,
    List<ObjectKey> keys,
    Function<ObjectKey, Optional<Manifest>> reader) {

  /**
   * Whether the manifest's upload only repeats offsets that were committed before. Such a manifest
   * doesn't have the name of its upload. Releases 0.3.0 and 0.4.0 also use another name if the
   * leader has compacted the lost offsets away, and covers that gap with later records.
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
    return TierObjects.unlessLost(() -> firstBatchOffset(piece))
        .filter(offset -> offset == piece.baseOffset())
        .isEmpty();
  }

  private long firstBatchOffset(Piece piece) {
    ByteBuffer header = ByteBuffer.allocate(Long.BYTES);
    search.bucket().get(piece.key().toString(), 0, header);
    return header.getLong(0);
  }

  /** Empty if a later leader of the history has used that generation again. */
  private Optional<Manifest> before(ObjectKey manifest) {
    List<ObjectKey> earlier =
        keys.stream().filter(key -> key.generation() == manifest.generation() - 1).toList();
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
