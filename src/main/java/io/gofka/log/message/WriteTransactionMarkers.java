package io.gofka.log.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.List;

/**
 * Writes the markers that end transactions in partitions of one shard. Answered with one {@link
 * Written} for each marker, in the same order, when it is as durable as acks=all requires. A marker
 * may be repeated when the answer was lost.
 *
 * <p>Errors: INVALID_PRODUCER_EPOCH when the marker is late and must not end the transaction that
 * is open now; TRANSACTION_COORDINATOR_FENCED when a newer coordinator has written already;
 * NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, KAFKA_STORAGE_ERROR as
 * for any append. Source: KIP-98, KIP-890, KIP-1228.
 */
public record WriteTransactionMarkers(List<PartitionMarker> markers) {
  /** The marker's epoch in relation to that of the transaction's records. */
  public enum MarkerEpoch {
    /** The same: transaction versions 0 and 1. */
    SAME,
    /** At least one higher, so that late requests can't affect the next transaction: version 2. */
    NEXT
  }

  /**
   * The end of one transaction in one partition.
   *
   * @param producerEpoch epoch of the marker, and of the producer from then on
   * @param coordinatorEpoch leader epoch of the coordinator's partition
   * @param leaderEpoch the marker is refused in any other leader epoch of the partition; -1 for any
   * @param attempt grows with each marker that a coordinator sends. A delayed marker is refused
   *     after a later one of the same producer and coordinator epoch, because it could end the next
   *     transaction. {@link #NOT_NUMBERED} for a marker that is never refused for this reason.
   */
  public record PartitionMarker(
      TopicIdPartition partition,
      long producerId,
      short producerEpoch,
      MarkerEpoch markerEpoch,
      int coordinatorEpoch,
      EndTxnMarker.Type type,
      int leaderEpoch,
      long attempt) {
    public static final long NOT_NUMBERED = 0;

    /** A marker that no coordinator repeats, for any leader epoch. */
    public PartitionMarker(
        TopicIdPartition partition,
        long producerId,
        short producerEpoch,
        MarkerEpoch markerEpoch,
        int coordinatorEpoch,
        EndTxnMarker.Type type) {
      this(
          partition,
          producerId,
          producerEpoch,
          markerEpoch,
          coordinatorEpoch,
          type,
          -1,
          NOT_NUMBERED);
    }

    /** The same marker, for this leader epoch of the partition only. */
    public PartitionMarker inLeaderEpoch(int epoch) {
      return new PartitionMarker(
          partition,
          producerId,
          producerEpoch,
          markerEpoch,
          coordinatorEpoch,
          type,
          epoch,
          attempt);
    }

    /**
     * Whether this marker may end the transaction in which its producer writes with this epoch.
     * Then a verification of that transaction from before the marker is no longer valid.
     */
    public boolean mayEnd(short recordsEpoch) {
      return markerEpoch == MarkerEpoch.NEXT
          ? producerEpoch > recordsEpoch
          : producerEpoch >= recordsEpoch;
    }
  }

  /**
   * @param offset of the marker, -1 on error
   */
  public record Written(TopicIdPartition partition, ErrorCode error, long offset) {}

  public WriteTransactionMarkers {
    markers = List.copyOf(markers);
  }
}
