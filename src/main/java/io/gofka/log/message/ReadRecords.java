package io.gofka.log.message;

import io.gofka.common.TopicIdPartition;
import io.gofka.platform.bus.WaitingRequest;
import java.util.List;

/**
 * Reads from partitions of one shard. Answered with one {@link ReadResult} for each partition, in
 * the same order: at once when {@code minBytes} are available ({@link ReadResult#countedBytes}), or
 * when a partition has an error or a diverging epoch; otherwise when enough was appended, after
 * {@code maxWaitMs}, or on {@link CompleteRead}.
 *
 * <p>Records that are only in the bucket are missing until they are downloaded. A read that has
 * nothing else waits for them whatever its minimum: in the form SENDABLE, no longer than {@code
 * remote.fetch.max.wait.ms}. In that form, a failure of the bucket waits as long.
 *
 * @param readId identifies this read for {@link CompleteRead}; unique in the process
 * @param maxBytes for all partitions together; the first partition with records returns at least
 *     one batch
 * @param form of the returned bytes
 * @param source which replicas may answer
 */
public record ReadRecords(
    long readId,
    List<PartitionRead> partitions,
    int minBytes,
    int maxBytes,
    int maxWaitMs,
    IsolationLevel isolationLevel,
    Form form,
    Source source)
    implements WaitingRequest {

  /** Which records a reader may see. */
  public enum IsolationLevel {
    /** Up to the high watermark. */
    READ_UNCOMMITTED,
    /** Up to the last stable offset. */
    READ_COMMITTED
  }

  /** The form of the returned records. */
  public enum Form {
    /**
     * What a socket sends most efficiently: a buffer, or a region of a file, whose content can't be
     * read by the receiver.
     */
    SENDABLE,
    /** A buffer, for readers inside this node that decode the records. */
    BUFFER
  }

  /** Which replicas may answer. */
  public enum Source {
    /** The leader only; other brokers answer NOT_LEADER_OR_FOLLOWER. */
    LEADER,
    /** Followers as well, up to the high watermark that they know (KIP-392). */
    ANY_REPLICA
  }

  /**
   * @param fetchOffset first offset to read
   * @param maxBytes for this partition; a larger first batch is returned nevertheless when the
   *     response is empty otherwise
   * @param currentLeaderEpoch the leader epoch that the reader knows, -1 for none
   * @param lastFetchedEpoch the epoch of the reader's last record, -1 for no truncation check
   *     (KIP-595)
   * @param closeReplicas followers that are closer to the reader than the leader. If one of them is
   *     in the ISR and has the offset, the leader returns its id instead of records (KIP-392);
   *     followers ignore this
   */
  public record PartitionRead(
      TopicIdPartition partition,
      long fetchOffset,
      int maxBytes,
      int currentLeaderEpoch,
      int lastFetchedEpoch,
      List<Integer> closeReplicas) {
    public PartitionRead {
      closeReplicas = List.copyOf(closeReplicas);
    }

    /** A read without closer replicas. */
    public PartitionRead(
        TopicIdPartition partition,
        long fetchOffset,
        int maxBytes,
        int currentLeaderEpoch,
        int lastFetchedEpoch) {
      this(partition, fetchOffset, maxBytes, currentLeaderEpoch, lastFetchedEpoch, List.of());
    }
  }

  /** For a read in this node with a minimum of 0, which waits only for the bucket. */
  public static final int BUCKET_WAIT_MS = 10_000;

  public ReadRecords {
    partitions = List.copyOf(partitions);
  }

  /** A read from the leader whose records are sent to a socket. */
  public ReadRecords(
      long readId,
      List<PartitionRead> partitions,
      int minBytes,
      int maxBytes,
      int maxWaitMs,
      IsolationLevel isolationLevel) {
    this(readId, partitions, minBytes, maxBytes, maxWaitMs, isolationLevel, Form.SENDABLE);
  }

  /** A read from the leader. */
  public ReadRecords(
      long readId,
      List<PartitionRead> partitions,
      int minBytes,
      int maxBytes,
      int maxWaitMs,
      IsolationLevel isolationLevel,
      Form form) {
    this(readId, partitions, minBytes, maxBytes, maxWaitMs, isolationLevel, form, Source.LEADER);
  }

  /**
   * Requests the answer to a parked read now, with the available records; ignored when it was
   * answered already.
   */
  public record CompleteRead(long readId) {}
}
