package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.partition.KeyQueues.Blocker;
import io.gofka.coordinator.share.partition.KeyQueues.Entry;
import io.gofka.coordinator.share.state.ShareCoordinator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which records a share partition with {@code gofka.share.key.order} may deliver, and how
 * far it looks ahead in the log for them. Confined to one thread, without I/O or clock.
 *
 * <p>It knows the key of each unfinished record below {@link #lookAheadOffset}, and chooses only
 * among these records. Nothing of it is stored: a new leader reads the keys again.
 *
 * <p>A record counts as finished before that is written. The next record of its key is still
 * delivered only afterwards, because each delivery waits for a write that has all earlier changes.
 */
final class KeyOrder {
  /**
   * Limits the complete runs plus the unfinished records. Each of these records may become a run,
   * so the sum bounds the stored state, whatever members acknowledge. The margin is for the most
   * locks that a group can have when the order is set.
   */
  static final int MAX_RANGES = ShareCoordinator.MAX_BATCHES - 10_000;

  /** A partition may look this far ahead even if other partitions have used up the memory. */
  private static final int MIN_RECORDS = 16;

  /** Near the bound, the log is read again only when this many records fit. */
  private static final int MIN_STEP = 500;

  private final Runs runs;
  private final SharePartitionCount memory;
  private final Consumer<Run> archive;
  private final KeyQueues queues = new KeyQueues();
  private long endOffset;
  private int countedKeys;

  /**
   * @param archive finishes offsets that have no record to deliver
   */
  KeyOrder(Runs runs, SharePartitionCount memory, Consumer<Run> archive) {
    this.runs = runs;
    this.memory = memory;
    this.archive = archive;
    runs.observe(Optional.of(this::onChanged));
  }

  /** Gives its memory back; it must not be used afterwards. */
  void close() {
    runs.observe(Optional.empty());
    memory.addKeys(-countedKeys);
  }

  private void onChanged(Run run) {
    queues.onChanged(run);
    countKeys();
  }

  private void countKeys() {
    if (queues.size() != countedKeys) {
      memory.addKeys(queues.size() - countedKeys);
      countedKeys = queues.size();
    }
  }

  // ---- looking ahead

  /** The first unfinished offset whose key isn't known. */
  long lookAheadOffset() {
    endOffset = Math.max(endOffset, runs.startOffset());
    while (endOffset < runs.endOffset() && runs.at(endOffset).state().isComplete()) {
      endOffset = runs.at(endOffset).endOffset();
    }
    return endOffset;
  }

  /**
   * For how many more records there is room. A partition takes no more memory than it leaves to the
   * other partitions. The record at the start offset always fits, since finishing it adds no run.
   */
  int room() {
    int size = queues.size();
    int inState = MAX_RANGES - runs.completeRuns() - size;
    int inMemory = Math.max(MIN_RECORDS - size, (memory.keysLeft() - size) / 2);
    return Math.max(size == 0 ? 1 : 0, Math.min(inState, inMemory));
  }

  boolean canLookAhead() {
    return room() > Math.min(MIN_STEP, queues.size() / 4);
  }

  /** Takes the keys of a read at the {@link #lookAheadOffset}, as far as there is room. */
  void onKeys(RecordKeys keys) {
    int next = 0;
    for (; next < keys.count() && room() > 0; next++) {
      long offset = keys.offset(next);
      onNoRecordsBelow(offset);
      if (offset == endOffset) {
        add(offset, keys.key(next));
        endOffset++;
      }
    }
    if (next == keys.count()) {
      onNoRecordsBelow(keys.endOffset());
    }
  }

  private void add(long offset, long key) {
    if (offset >= runs.startOffset()) {
      Run state = offset < runs.endOffset() ? runs.at(offset) : Run.untouched(offset, offset + 1);
      if (!state.state().isComplete()) {
        queues.add(offset, key, state);
        countKeys();
      }
    }
  }

  /**
   * The log has no record to deliver between the {@link #lookAheadOffset} and this offset. A record
   * there that a member holds, or that waits for its dead letter, may have had any key.
   */
  void onNoRecordsBelow(long offset) {
    if (offset <= endOffset) {
      return;
    }
    runs.extendTo(offset);
    for (Run run : runs.within(endOffset, offset)) {
      if (run.isAvailable() || run.backsOff()) {
        archive.accept(run);
      } else if (!run.state().isComplete()) {
        for (long each = run.firstOffset(); each < run.endOffset(); each++) {
          add(each, RecordKeys.DELETED);
        }
      }
    }
    endOffset = offset;
  }

  // ---- delivering

  boolean hasReady() {
    return queues.hasReady();
  }

  int readyCount() {
    return queues.readyCount();
  }

  /** Where the next read of the log begins. */
  long nextOffset() {
    return hasReady() ? queues.firstReady(1).get(0).offset() : lookAheadOffset();
  }

  /**
   * The offsets for one answer, ascending. They stay ready until they are reserved, or the rules
   * change.
   *
   * <p>As in {@link Acquisition}, records near their delivery limit come apart from others, in ever
   * smaller parts. They go first, so that the records of a busy key can't pass them for ever.
   */
  long[] choose(Allowance allowance, long locksLeft, ShareRules rules) {
    List<Entry> ready = queues.firstReady(Math.min(locksLeft, allowance.recordsLeft()));
    int count = ready.stream().mapToInt(Entry::deliveryCount).max().orElse(0);
    if (count < rules.suspectFromCount()) {
      return ready.stream().mapToLong(Entry::offset).toArray();
    }
    if (!allowance.isUnused()) {
      allowance.close();
      return new long[0];
    }
    List<Entry> suspects = ready.stream().filter(one -> one.deliveryCount() == count).toList();
    int most = count + 1 >= rules.deliveryCountLimit() ? 1 : Math.max(1, suspects.size() / 2);
    return suspects.stream().limit(most).mapToLong(Entry::offset).toArray();
  }

  /** Whether there are known records that are neither locked nor given up. */
  boolean hasWaitingRecords() {
    return queues.size() > runs.lockedRecords() + runs.archivingRecords();
  }

  /** Present while no record is ready, and the bound keeps the partition from looking further. */
  Optional<Blocker> stoppedBy() {
    return hasReady() || canLookAhead() ? Optional.empty() : Optional.of(queues.blocker());
  }
}
