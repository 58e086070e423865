package io.gofka.log.tier;

import io.gofka.common.ClockMoves;
import io.gofka.log.tier.TieredPartition.Rules;
import io.gofka.log.tier.TieredPartition.Waiting;
import io.gofka.log.tier.format.Piece;
import java.util.List;

/** The retention of a tiered partition, over its pieces and the segments that wait for upload. */
record TotalRetention(Rules rules, ClockMoves moves) {
  /** Where the log begins without the oldest pieces and segments that retention gives up. */
  long expiredOffset(
      long startOffset, List<Piece> pieces, List<Waiting> waiting, long timestampMs) {
    long start = startOffset;
    long bytes = pieces.stream().mapToLong(Piece::sizeBytes).sum() + Backlog.bytesOf(waiting);
    for (Piece piece : pieces) {
      bytes -= piece.sizeBytes();
      if (piece.endOffset() > start && isRetained(newestMs(piece), bytes, timestampMs)) {
        return start;
      }
      start = Math.max(start, piece.endOffset());
    }
    for (Waiting segment : waiting) {
      bytes -= segment.sizeBytes();
      if (isRetained(segment.newestMs(), bytes, timestampMs)) {
        break;
      }
      start = Math.max(start, segment.endOffset());
    }
    return start;
  }

  private long newestMs(Piece piece) {
    return piece.newestMs() + (piece.maxTimestampMs() < 0 ? 0 : moves.totalMs(piece.uploadedMs()));
  }

  private boolean isRetained(long newestMs, long laterBytes, long timestampMs) {
    return (rules.retentionMs() < 0 || newestMs >= timestampMs - rules.retentionMs())
        && (rules.retentionBytes() < 0 || laterBytes < rules.retentionBytes());
  }
}
