package io.gofka.log.tier.restore;

import io.gofka.common.ApiException;
import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
import io.gofka.platform.bucket.BucketException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells whether a partition leaves out an upload that may be the last copy of its records, such as
 * the repair of a lost piece. The upload's history doesn't matter, because a copy of the cluster
 * repairs shared pieces with the same records. Blocks, as {@link BucketSearch} does.
 *
 * @param taken the pieces that the partition gets
 * @param startOffset the first offset that only the bucket has
 * @param endOffset after the last such offset
 */
public record LastCopies(BucketSearch search, List<Piece> taken, long startOffset, long endOffset) {
  /**
   * @param folder of the partition
   */
  public boolean areLeftOutIn(String folder) {
    Set<ObjectKey> leftOut = leftOutUploads(folder);
    if (leftOut.isEmpty()) {
      return false;
    }
    Set<Piece> lost = Set.copyOf(search.lost(taken));
    List<Piece> present = taken.stream().filter(piece -> !lost.contains(piece)).toList();
    Set<Long> generations = leftOut.stream().map(ObjectKey::generation).collect(Collectors.toSet());
    List<Piece> withMeta =
        StoredPiece.readAll(search.bucket(), folder, generations::contains).stream()
            .map(StoredPiece::piece)
            .filter(piece -> leftOut.contains(piece.key()))
            .toList();
    boolean mayHaveAnyOffsets = withMeta.size() < leftOut.size();
    return (mayHaveAnyOffsets && lackOffsets(present, startOffset, endOffset))
        || withMeta.stream().anyMatch(upload -> fillsAHole(upload, present));
  }

  /** Without the uploads that retention has removed. A repair is later than the lost piece. */
  private Set<ObjectKey> leftOutUploads(String folder) {
    long firstGeneration =
        taken.stream()
            .filter(piece -> piece.baseOffset() <= startOffset)
            .mapToLong(piece -> piece.key().generation())
            .min()
            .orElse(0);
    Set<ObjectKey> keys = new HashSet<>();
    search.objects(
        folder,
        (key, _) -> {
          if (key.kind() == Kind.LOG && key.generation() >= firstGeneration) {
            keys.add(key);
          }
        });
    taken.forEach(piece -> keys.remove(piece.key()));
    return keys;
  }

  private boolean fillsAHole(Piece upload, List<Piece> present) {
    long from = Math.max(startOffset, upload.baseOffset());
    long to = Math.min(endOffset, upload.endOffset());
    List<Piece> intact =
        present.stream()
            .filter(piece -> sharedOffsets(piece, from, to) > 0 && hasReadableMeta(piece))
            .toList();
    return lackOffsets(intact, from, to);
  }

  private static boolean lackOffsets(List<Piece> pieces, long from, long to) {
    return pieces.stream().mapToLong(piece -> sharedOffsets(piece, from, to)).sum() < to - from;
  }

  private static long sharedOffsets(Piece piece, long from, long to) {
    return Math.max(0, Math.min(to, piece.endOffset()) - Math.max(from, piece.baseOffset()));
  }

  /** A listing doesn't show changed bytes. */
  private boolean hasReadableMeta(Piece piece) {
    try {
      TierObjects.meta(search.bucket(), piece);
      return true;
    } catch (ApiException | BucketException failure) {
      if (!TierObjects.isLost(failure)) {
        throw failure;
      }
      return false;
    }
  }
}
