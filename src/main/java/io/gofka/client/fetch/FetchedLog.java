package io.gofka.client.fetch;

import io.gofka.common.Uuids;
import io.gofka.protocol.record.RecordBatch;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Which log the offsets of a partition belong to: the id of its topic, and the leader epochs of the
 * batches that were fetched. An offset means nothing without them once the log is truncated
 * (KIP-320), or the topic is created again. Confined to the client's event loop.
 */
public final class FetchedLog {
  /** Older ones are forgotten: an offset that far behind is committed without an epoch. */
  private static final int MAX_EPOCHS = 1_000;

  /** By the first offset of each. */
  private final NavigableMap<Long, Integer> epochs = new TreeMap<>();

  private UUID topicId;

  /** Nothing is known yet. */
  public FetchedLog() {
    this(RecordBatch.NO_LEADER_EPOCH, Uuids.ZERO);
  }

  /**
   * @param leaderEpoch of the record before the first one that is fetched; -1 when it isn't known
   * @param topicId zero when it isn't known
   */
  public FetchedLog(int leaderEpoch, UUID topicId) {
    this.topicId = topicId;
    epochs.put(Long.MIN_VALUE, leaderEpoch);
  }

  /** Zero before the first request, and on brokers without topic ids. */
  public UUID topicId() {
    return topicId;
  }

  /** The leader epoch of the last record before an offset; -1 when it isn't known. */
  public int epochBefore(long offset) {
    Map.Entry<Long, Integer> epoch = epochs.lowerEntry(offset);
    return epoch == null ? RecordBatch.NO_LEADER_EPOCH : epoch.getValue();
  }

  /** The records from this offset on aren't fetched, since the log no longer has them. */
  public void onGap(long offset) {
    onBatch(offset, RecordBatch.NO_LEADER_EPOCH);
  }

  /** Replaces what was known from this offset on. */
  void onBatch(long firstOffset, int leaderEpoch) {
    while (!epochs.isEmpty() && epochs.lastKey() >= firstOffset) {
      epochs.pollLastEntry();
    }
    if (epochBefore(firstOffset) != leaderEpoch) {
      epochs.put(firstOffset, leaderEpoch);
    }
    if (epochs.size() > MAX_EPOCHS) {
      epochs.pollFirstEntry();
    }
  }

  /**
   * Whether this is the topic that was read before. One that was deleted and created again begins
   * at offset 0, with other records.
   */
  boolean isSameTopic(UUID id) {
    if (topicId.equals(Uuids.ZERO)) {
      topicId = id;
    }
    return topicId.equals(id) || id.equals(Uuids.ZERO);
  }
}
