package io.gofka.log.tier.restore;

import io.gofka.log.tier.StoredPiece;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.Mark;

/**
 * The offsets that a piece or a manifest has added to the partition.
 *
 * @param round of its mark; 0 without a mark
 */
record Upload(ObjectKey key, long round, long baseOffset, long endOffset) {
  static Upload of(StoredPiece stored) {
    Piece piece = stored.piece();
    long round = stored.mark().map(Mark::round).orElse(0L);
    return new Upload(piece.key(), round, piece.baseOffset(), piece.endOffset());
  }

  boolean isOfLaterLeaderThan(Upload other) {
    return round >= other.round && key.leaderEpoch() > other.key.leaderEpoch();
  }

  boolean sharesOffsetsWith(Upload other) {
    return baseOffset < other.endOffset && other.baseOffset < endOffset;
  }
}
