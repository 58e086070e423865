package io.gofka.log.message;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import java.util.List;

/**
 * Asks one shard where the partitions that this broker leads may disagree with the transaction
 * coordinators. They do after one of their logs has lost its end. Answered with {@link Found}.
 */
public record FindDoubtfulTransactions() {
  /** A producer in one partition, as its leader knows it in one leader epoch. */
  public record Writer(TopicIdPartition partition, int leaderEpoch, ProducerIdAndEpoch producer) {}

  /**
   * A transaction without a marker.
   *
   * @param coordinatorEpoch of the producer's latest marker, -1 for none
   * @param inherited whether it began before this broker's leadership
   */
  public record Unended(Writer writer, long firstOffset, int coordinatorEpoch, boolean inherited) {}

  /**
   * All lists are bounded.
   *
   * @param unended the oldest transactions of each partition, and each transaction that has held up
   *     a marker
   * @param ahead producers whose transactional batches were refused since the last question,
   *     because the log has a later epoch; with that epoch
   * @param blocking producers whose open transaction has held up the marker of a later transaction
   *     since the last question
   */
  public record Found(List<Unended> unended, List<Writer> ahead, List<Writer> blocking) {
    public Found {
      unended = List.copyOf(unended);
      ahead = List.copyOf(ahead);
      blocking = List.copyOf(blocking);
    }
  }
}
