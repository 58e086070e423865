package io.gofka.log.tier;

import io.gofka.log.tier.ManifestDraft.Hole;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import java.util.List;
import java.util.Optional;

/**
 * Decides which lost objects a leader replaces with its next manifest. Part of {@link
 * TieredPartition}.
 */
final class Repairs {
  /** After a failed repair, so that new records are uploaded meanwhile. */
  static final long PAUSE_MS = 30_000;

  /** A search gets every meta, so its pause grows with the folder. */
  private static final long SEARCH_PAUSE_MS_PER_PIECE = 1_000;

  private static final int MAX_PIECES_PER_COMMIT = 8;

  /** The offsets that the leader may upload again. */
  record Available(long fromOffset, long toOffset) {
    static final Available NOTHING = new Available(0, 0);

    boolean has(long from, long to) {
      return fromOffset <= from && to <= toOffset;
    }
  }

  private Optional<ManifestDraft> draft = Optional.empty();
  private int lostLoads;
  private long searchAtMs = Long.MIN_VALUE;
  private long repairAtMs = Long.MIN_VALUE;

  /** Another manifest is committed or loaded. */
  void onManifest() {
    draft = Optional.empty();
    lostLoads = 0;
  }

  void onLoadFoundLoss() {
    lostLoads++;
  }

  /** Only after two loads, because bytes may be damaged on their way. */
  boolean isSearchDue(long nowMs) {
    return lostLoads >= 2 && nowMs >= searchAtMs;
  }

  void onPiecesFound(List<Piece> pieces, TierPointer pointer, long localStartOffset, long nowMs) {
    ManifestDraft found = new ManifestDraft(pieces, pointer);
    // No meta names the piece before a hole, so the leader's own records are more certain.
    found.holes(pointer.startOffset()).stream()
        .flatMap(hole -> hole.previous().stream())
        .filter(piece -> piece.baseOffset() >= localStartOffset)
        .forEach(found::remove);
    draft = Optional.of(found);
    searchAtMs = nowMs + PAUSE_MS + SEARCH_PAUSE_MS_PER_PIECE * pieces.size();
  }

  /** Begins a draft without the first lost pieces that the leader can upload again. */
  void maybeBegin(
      List<Piece> pieces, List<Piece> lost, TierPointer pointer, Available available, long nowMs) {
    if (draft.isPresent() || nowMs < repairAtMs) {
      return;
    }
    List<Piece> replaced =
        lost.stream()
            .filter(
                piece ->
                    available.has(
                        Math.max(piece.baseOffset(), pointer.startOffset()), piece.endOffset()))
            .limit(MAX_PIECES_PER_COMMIT)
            .toList();
    if (!replaced.isEmpty()) {
      draft = Optional.of(new ManifestDraft(pieces, pointer));
      replaced.forEach(draft.get()::remove);
    }
  }

  void giveUp(long nowMs) {
    if (draft.isPresent()) {
      draft = Optional.empty();
      repairAtMs = nowMs + PAUSE_MS;
    }
  }

  Optional<ManifestDraft> draft() {
    return draft;
  }

  /** The last hole of the draft that the leader can't fill. */
  Optional<Hole> unfillable(long startOffset, Available available) {
    return draft.stream()
        .flatMap(it -> it.holes(startOffset).stream())
        .filter(hole -> !available.has(hole.fromOffset(), hole.toOffset()))
        .reduce((earlier, later) -> later);
  }
}
