package io.gofka.log.tier;

import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a {@link TieredPartition} asks its owner to do. A step is answered by {@code onDone} unless
 * it names another event, or by {@code onFailed}, also when its outcome is unknown.
 */
public sealed interface TierStep {
  /** Gets the manifest. Answered by {@code onLoaded}. */
  record Load(ObjectKey key) implements TierStep {}

  /**
   * Scans and puts the batches that {@code LogReader.find} gives for these limits, at least one.
   * Answered by {@code onPiecePut}, or by {@code onGap} if there is none.
   *
   * @param previous the piece whose meta has the producers at {@code fromOffset}
   * @param isPreviousLost then the log's producers stand in, unless that meta can be read
   */
  record PutPiece(
      ObjectKey key,
      long fromOffset,
      long stableOffset,
      int maxBytes,
      Optional<Piece> previous,
      boolean isPreviousLost)
      implements TierStep {}

  record PutMeta(ObjectKey key, PieceMeta meta) implements TierStep {}

  record PutManifest(ObjectKey key, Manifest manifest) implements TierStep {}

  /** Asks the controller, with the partition's folder and leader epoch. */
  record Commit(TierPointer pointer) implements TierStep {}

  /** Asks the controller in the same way. */
  record RaiseStart(long startOffset) implements TierStep {}

  /**
   * Tells the controller in the same way what keeps objects from being deleted.
   *
   * @param listedGeneration the highest in the partition's folder
   */
  record Report(long listedGeneration, List<String> borrowedFolders) implements TierStep {}

  /**
   * Runs {@link ObjectCheck#compare}. Answered by {@code onChecked}.
   *
   * @param suspects pieces to probe even if they are listed
   */
  record Check(
      String folder, Optional<ObjectKey> manifest, List<Piece> pieces, Set<ObjectKey> suspects)
      implements TierStep {}

  /** Runs {@link PieceChain#of}. Answered by {@code onPiecesFound}. */
  record FindPieces(String folder, TierPointer pointer, long localStartOffset)
      implements TierStep {}
}
