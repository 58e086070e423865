package io.gofka.log.tier;

import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The pieces of the next manifest while a leader replaces lost objects. The leader fills each hole
 * from its log, with several pieces if its segments end elsewhere. A draft with a hole is never
 * committed.
 */
final class ManifestDraft {
  /** Offsets that no piece covers. */
  record Hole(long fromOffset, long toOffset, Optional<Piece> previous) {}

  private final TreeMap<Long, Piece> byEndOffset = new TreeMap<>();
  private long endOffset;
  private int lastEpoch;
  private boolean endsInGap;

  ManifestDraft(List<Piece> pieces, TierPointer pointer) {
    pieces.forEach(piece -> byEndOffset.put(piece.endOffset(), piece));
    this.endOffset = pointer.endOffset();
    this.lastEpoch = pointer.lastEpoch();
  }

  List<Hole> holes(long startOffset) {
    List<Hole> holes = new ArrayList<>();
    long covered = startOffset;
    Optional<Piece> previous = Optional.empty();
    for (Piece piece : pieces(startOffset)) {
      if (piece.baseOffset() > covered) {
        holes.add(new Hole(covered, piece.baseOffset(), previous));
      }
      covered = piece.endOffset();
      previous = Optional.of(piece);
    }
    if (covered < endOffset) {
      holes.add(new Hole(covered, endOffset, previous));
    }
    return holes;
  }

  void remove(Piece piece) {
    byEndOffset.remove(piece.endOffset());
  }

  void add(Piece piece, int itsLastEpoch) {
    byEndOffset.put(piece.endOffset(), piece);
    if (piece.endOffset() > endOffset) {
      endOffset = piece.endOffset();
      lastEpoch = itsLastEpoch;
    }
  }

  /**
   * The leader has no batch in the hole at this offset: its compaction has removed more. The next
   * piece is uploaded again, too, so that its meta shows the gap.
   */
  void onGap(long fromOffset) {
    Map.Entry<Long, Piece> next = byEndOffset.higherEntry(fromOffset);
    if (next == null) {
      endsInGap = true;
    } else {
      remove(next.getValue());
    }
  }

  /** Whether the last hole can only be covered by a piece with later records. */
  boolean endsInGap() {
    return endsInGap;
  }

  List<Piece> pieces(long startOffset) {
    return List.copyOf(byEndOffset.tailMap(startOffset, false).values());
  }

  long endOffset() {
    return endOffset;
  }

  int lastEpoch() {
    return lastEpoch;
  }
}
