package io.gofka.log.tier.restore;

import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.ObjectKey.Kind;
import io.gofka.log.tier.format.Piece;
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
    boolean hasUploadWithoutMeta = withMeta.size() < leftOut.size();
    return (hasUploadWithoutMeta && lackOffsets(present, startOffset, endOffset))
        || withMeta.stream().anyMatch(upload -> fillsAHole(upload, present));
  }

  /** If a taken piece has the start offset, the uploads before all taken pieces have expired. */
  private Set<ObjectKey> leftOutUploads(String folder) {
    boolean hasStart = taken.stream().anyMatch(piece -> piece.baseOffset() <= startOffset);
    long firstGeneration =
        hasStart ? taken.stream().mapToLong(it -> it.key().generation()).min().orElseThrow() : 0;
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
            .filter(piece -> sharedOffsets(piece, from, to) > 0 && search.hasReadableMeta(piece))
            .toList();
    return lackOffsets(intact, from, to);
  }

  private static boolean lackOffsets(List<Piece> pieces, long from, long to) {
    return pieces.stream().mapToLong(piece -> sharedOffsets(piece, from, to)).sum() < to - from;
  }

  private static long sharedOffsets(Piece piece, long from, long to) {
    return Math.max(0, Math.min(to, piece.endOffset()) - Math.max(from, piece.baseOffset()));
  }
}
