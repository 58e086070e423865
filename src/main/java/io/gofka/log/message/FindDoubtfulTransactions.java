package io.gofka.log.message;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.List;

/**
 * Asks one shard where the partitions that this broker leads may disagree with the transaction
 * coordinators. They do after one of their logs has lost its end. Answered with {@link Found}.
 */
public record FindDoubtfulTransactions() {
  /** A producer in one partition, as this broker knows it in one leader epoch. */
  public record Writer(TopicIdPartition partition, int leaderEpoch, ProducerIdAndEpoch producer) {}

  /**
   * A transaction without a marker.
   *
   * @param coordinatorEpoch of the producer's latest marker, -1 for none
   * @param inherited whether it began before this broker's leadership
   */
  public record Unended(Writer writer, long firstOffset, int coordinatorEpoch, boolean inherited) {
    /**
     * For a follower's transaction. The marker claims a higher epoch than the records, but has the
     * same, so a leader that knows the transaction as open refuses the marker.
     */
    public PartitionMarker abortIfUnknownToTheLeader() {
      return new PartitionMarker(
              writer.partition(),
              writer.producer().producerId(),
              writer.producer().epoch(),
              MarkerEpoch.NEXT,
              Math.max(0, coordinatorEpoch),
              EndTxnMarker.Type.ABORT)
          .inLeaderEpoch(writer.leaderEpoch());
    }
  }

  /**
   * All lists are bounded.
   *
   * @param unended the oldest transactions of each partition, and each transaction that has held up
   *     a marker
   * @param ahead producers whose transactional batches were refused since the last question,
   *     because the log has a later epoch; with that epoch
   * @param blocking producers whose open transaction has held up the marker of a later transaction
   *     since the last question
   * @param followed the oldest transactions in the partitions of promoted topics that this broker
   *     follows, if its log is a prefix of the leader's
   */
  public record Found(
      List<Unended> unended, List<Writer> ahead, List<Writer> blocking, List<Unended> followed) {
    public Found {
      unended = List.copyOf(unended);
      ahead = List.copyOf(ahead);
      blocking = List.copyOf(blocking);
      followed = List.copyOf(followed);
    }
  }
}
