package io.gofka.coordinator.share.state;

import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.share.state.ShareRecord.Snapshot;
import io.gofka.coordinator.share.state.ShareRecord.Update;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The share partitions of one partition of {@code __share_group_state}, and where in the log their
 * snapshots are. It changes only by records, which come in the order of the log.
 *
 * <p>The offsets of new records are counted from the end of the loaded log. They are right because
 * no one else writes to it, and a table with a record that the log has refused is dropped.
 */
final class StateTable {
  private static final int ENTRY_BYTES = 300;
  private static final int BATCH_BYTES = 44;
  private static final int EPOCH_BYTES = 28;

  /**
   * @param epochs of the log that the state is about
   * @param snapshotOffset no record of this key below this offset is needed
   * @param numUpdates since that snapshot
   */
  record Entry(
      ShareState state,
      LogEpochs epochs,
      int snapshotEpoch,
      long createTimestampMs,
      long snapshotOffset,
      int numUpdates) {
    Snapshot nextSnapshot(ShareKey key, ShareState next, long timestampMs) {
      return nextSnapshot(key, next, epochsAfter(next), timestampMs);
    }

    Snapshot nextSnapshot(ShareKey key, ShareState next, LogEpochs ofLog, long timestampMs) {
      return new Snapshot(key, snapshotEpoch + 1, next, createTimestampMs, timestampMs, ofLog);
    }

    /** A later leader that hasn't told its epochs may have another log. */
    private LogEpochs epochsAfter(ShareState next) {
      return next.leaderEpoch() > epochs.lastEpoch() ? LogEpochs.UNKNOWN : epochs;
    }
  }

  /** In the order of their snapshots in the log. */
  private final Map<ShareKey, Entry> entries = new LinkedHashMap<>();

  private long endOffset;
  private long keyBytes;
  private long valueBytes;
  private long epochBytes;

  void onOffset(long nextOffset) {
    endOffset = nextOffset;
  }

  void apply(ShareRecord record) {
    count(record.key(), -1);
    switch (record) {
      case Update update ->
          // Without an entry its snapshot was pruned, so a later snapshot or a tombstone follows.
          entries.computeIfPresent(update.key(), (key, entry) -> updated(entry, update));
      case Snapshot snapshot -> {
        entries.remove(snapshot.key());
        entries.put(
            snapshot.key(),
            new Entry(
                snapshot.state(),
                snapshot.epochs(),
                snapshot.snapshotEpoch(),
                snapshot.createTimestampMs(),
                endOffset,
                0));
      }
      case ShareRecord.Tombstone _ -> entries.remove(record.key());
    }
    count(record.key(), 1);
    endOffset++;
  }

  private static Entry updated(Entry entry, Update update) {
    ShareState next = update.appliedTo(entry.state);
    return new Entry(
        next,
        entry.epochsAfter(next),
        entry.snapshotEpoch,
        entry.createTimestampMs,
        entry.snapshotOffset,
        entry.numUpdates + 1);
  }

  Optional<Entry> get(ShareKey key) {
    return Optional.ofNullable(entries.get(key));
  }

  /** The key with the oldest snapshot comes first. */
  Set<ShareKey> keys() {
    return Collections.unmodifiableSet(entries.keySet());
  }

  /** The estimate for a key without batches. */
  static long bytesOf(ShareKey key) {
    return ENTRY_BYTES + 2L * key.groupId().length();
  }

  static long bytesOf(ShareState state) {
    return (long) state.batches().size() * BATCH_BYTES;
  }

  static long bytesOf(LogEpochs epochs) {
    return (long) epochs.starts().size() * EPOCH_BYTES;
  }

  private void count(ShareKey key, int sign) {
    Entry entry = entries.get(key);
    if (entry != null) {
      keyBytes += sign * bytesOf(key);
      epochBytes += sign * bytesOf(entry.epochs);
      valueBytes += sign * bytesOf(entry.state);
    }
  }

  HeapUse heapUse() {
    return new HeapUse(keyBytes, valueBytes, epochBytes);
  }

  /** The offset of the next record. */
  long endOffset() {
    return endOffset;
  }

  /** The records from this offset on are enough to restore the table. */
  long firstNeededOffset() {
    return entries.isEmpty() ? endOffset : entries.values().iterator().next().snapshotOffset;
  }
}
