package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Appends to partitions of one shard. Answered with one {@link AppendResult} for each partition, in
 * the same order, when the records are as durable as {@code requiredAcks} and the topic's settings
 * require. The bytes must stay readable until then; base offset, leader epoch and, for log append
 * time, timestamps are patched in place.
 *
 * @param requiredAcks 0, 1 or -1 (all in-sync replicas)
 * @param timeoutMs how long to wait for the in-sync replicas
 * @param clientId as the sender calls itself, for people; empty when it has no name
 * @param transaction empty unless the request has a client's transactional records
 * @param contentChecks for the topics with schema validation; empty for records that a broker
 *     writes
 */
public record AppendRecords(
    List<PartitionAppend> partitions,
    Origin origin,
    short requiredAcks,
    int timeoutMs,
    String clientId,
    Optional<Transaction> transaction,
    Optional<ContentCheck.Factory> contentChecks)
    implements WaitingRequest {
  private static final int ANY_EPOCH = -1;

  /** The source of the records. */
  public enum Origin {
    /** A producer: everything is checked, and internal topics are refused. */
    CLIENT,
    /** A coordinator of this node, which writes to its own internal topic. */
    COORDINATOR,
    /** A transaction marker with the same epoch as the transaction's records. */
    MARKER,
    /** A transaction marker with a higher epoch than the transaction's records (KIP-890). */
    MARKER_OF_NEXT_EPOCH,
    /** A lost marker that is written again, with the outcome that the bucket has. */
    MARKER_FROM_BUCKET,
    /**
     * Batches of a mirror's source, which keep their offsets. Only those that fit into one write
     * are appended; {@link AppendMirrored} appends all.
     */
    MIRROR,
    /** A marker that aborts a transaction of a mirror's source, see {@link EndMirroring}. */
    PROMOTION
  }

  /**
   * Record batches (magic 2) for one partition.
   *
   * @param records from reader index to writer index; neither consumed nor released
   * @param expectedLeaderEpoch the records are refused unless this broker leads the partition in
   *     this leader epoch; -1 for the epoch at their arrival
   * @param expectedOffset the records are refused with OFFSET_OUT_OF_RANGE unless the log ends here
   */
  public record PartitionAppend(
      TopicIdPartition partition,
      ByteBuf records,
      int expectedLeaderEpoch,
      OptionalLong expectedOffset) {
    /** For any offset. */
    public PartitionAppend(TopicIdPartition partition, ByteBuf records, int expectedLeaderEpoch) {
      this(partition, records, expectedLeaderEpoch, OptionalLong.empty());
    }

    /** For the leader epoch at their arrival. */
    public PartitionAppend(TopicIdPartition partition, ByteBuf records) {
      this(partition, records, ANY_EPOCH);
    }
  }

  /**
   * The transaction to which a client's transactional records belong.
   *
   * @param verification what a partition asks the coordinator before the first of them; empty for
   *     nothing
   */
  public record Transaction(
      String transactionalId, Optional<PartitionsInTransaction.Mode> verification) {}

  public AppendRecords {
    partitions = List.copyOf(partitions);
  }

  /** Without schema validation. */
  public AppendRecords(
      List<PartitionAppend> partitions,
      Origin origin,
      short requiredAcks,
      int timeoutMs,
      String clientId,
      Optional<Transaction> transaction) {
    this(partitions, origin, requiredAcks, timeoutMs, clientId, transaction, Optional.empty());
  }

  /** Outside of a client's transaction. */
  public AppendRecords(
      List<PartitionAppend> partitions,
      Origin origin,
      short requiredAcks,
      int timeoutMs,
      String clientId) {
    this(partitions, origin, requiredAcks, timeoutMs, clientId, Optional.empty());
  }

  /** From a sender without a name. */
  public AppendRecords(
      List<PartitionAppend> partitions, Origin origin, short requiredAcks, int timeoutMs) {
    this(partitions, origin, requiredAcks, timeoutMs, "");
  }

  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
