package io.gofka.metadata.image;

import io.gofka.common.OffsetAndEpoch;
import java.util.List;

/**
 * An election that may have lost committed records, but none below an offset.
 *
 * <p>That offset comes from a stored high watermark, which lags. The winner's log end offset can't
 * take its place: the winner may be a snapshot with records that a later leader has replaced. So
 * the winner's further records count only for logs that have the same records.
 *
 * @param leaderEpoch of the winner
 * @param safeEndOffset the winner had all committed records below it; 0 if that is unknown
 * @param epochEnds where the latest leader epochs ended in the winner's log, if above the safe end
 *     offset; empty if that is unknown
 */
public record UncleanElection(int leaderEpoch, long safeEndOffset, List<OffsetAndEpoch> epochEnds) {
  public UncleanElection {
    epochEnds = List.copyOf(epochEnds);
  }

  public UncleanElection(int leaderEpoch, long safeEndOffset) {
    this(leaderEpoch, safeEndOffset, List.of());
  }

  /**
   * The winner had all committed records of a log that ends at or below this offset. Two logs that
   * share a record also share all earlier records (KIP-101).
   *
   * @param lastEpoch leader epoch of that log's last record
   */
  long safeEndOffsetOfLog(int lastEpoch) {
    return epochEnds.stream()
        .filter(end -> end.leaderEpoch() == lastEpoch)
        .mapToLong(OffsetAndEpoch::offset)
        .reduce(safeEndOffset, Math::max);
  }
}
