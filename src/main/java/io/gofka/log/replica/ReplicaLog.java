package io.gofka.log.replica;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.metadata.image.TierPointer;
import java.util.Optional;

/**
 * What {@link LeaderReplica} and {@link FollowerReplica} need to know about the partition's log on
 * this broker. They call it while they process an event; it answers with the log's current state.
 */
public interface ReplicaLog {
  /** The first offset on this broker's disk. */
  long logStartOffset();

  /** What the bucket has according to this broker's image; empty if the topic is not tiered. */
  Optional<TierPointer> pointer();

  /** The offset after the last record. */
  long logEndOffset();

  /**
   * Usually the log end offset. A gap after the last batch counts only as far as it is committed
   * and has a leader epoch.
   */
  long comparableEndOffset();

  /**
   * Everything below it is as durable as the topic requires: the log end offset, except where
   * records have to be synced first.
   */
  long durableEndOffset();

  long highWatermark();

  /**
   * Tombstones and transaction markers below this offset may be missing: compaction has removed
   * them, or an operator has given them up.
   */
  long expiredEndOffset();

  /** Compaction may have removed records because later ones below this offset replace them. */
  long replacingEndOffset();

  /**
   * Whether compaction is putting a segment in place: records that can be read now may be gone in a
   * moment. The two offsets above include them already.
   */
  boolean isReplacingSegments();

  /** Leader epoch of the last record, -1 when the log has none. */
  int lastRecordEpoch();

  /** Leader epoch at the log's start, -1 for none; earlier epochs are not known any more. */
  int firstEpoch();

  /** The latest leader epoch that the log knows, with or without records; -1 for none. */
  int latestEpoch();

  /**
   * The largest epoch not above {@code leaderEpoch}, and the offset after its last record; empty
   * when the log has no such epoch.
   */
  Optional<OffsetAndEpoch> epochEnd(int leaderEpoch);
}
