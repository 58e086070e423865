package io.gofka.log.tier;

import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link TieredPartition} asks its owner to do. A step is answered by {@code onDone} unless
 * it names another event, or by {@code onFailed}, also when its outcome is unknown.
 */
public sealed interface TierStep {
  /** Gets the manifest. Answered by {@code onLoaded}. */
  record Load(ObjectKey key) implements TierStep {}

  /**
   * Scans and puts the batches that {@code LogReader.find} gives for these limits, at least one.
   * Answered by {@code onPiecePut}.
   *
   * @param previous the piece whose meta has the producers at {@code fromOffset}
   */
  record PutPiece(
      ObjectKey key, long fromOffset, long stableOffset, int maxBytes, Optional<Piece> previous)
      implements TierStep {}

  record PutMeta(ObjectKey key, PieceMeta meta) implements TierStep {}

  record PutManifest(ObjectKey key, Manifest manifest) implements TierStep {}

  /** Asks the controller, with the partition's folder and leader epoch. */
  record Commit(TierPointer pointer) implements TierStep {}

  /** Asks the controller in the same way. */
  record RaiseStart(long startOffset) implements TierStep {}

  /** Lists one page. Answered by {@code onListed}. */
  record ListPage(String prefix, String token) implements TierStep {}

  record Delete(List<ObjectKey> keys) implements TierStep {}
}
