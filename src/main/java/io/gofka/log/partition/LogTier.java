package io.gofka.log.partition;

import io.gofka.metadata.image.TierPointer;
import java.util.Optional;

/**
 * How a log relates to its partition's records in the bucket. Part of {@link PartitionLog}, on its
 * thread; it changes nothing.
 */
public final class LogTier {
  private final PartitionLog log;
  private Optional<TierPointer> pointer = Optional.empty();

  LogTier(PartitionLog log) {
    this.log = log;
  }

  /** As committed; empty if the topic is not tiered. */
  public Optional<TierPointer> pointer() {
    return pointer;
  }

  public void update(Optional<TierPointer> committed) {
    pointer = committed;
  }

  /**
   * The pointer's start, unless records between the bucket and this log are gone: those that were
   * deleted before the topic was tiered.
   */
  public long visibleStartOffset() {
    long localStart = log.logStartOffset();
    return pointer.isPresent() && localStart <= pointer.get().nextOffset()
        ? pointer.get().startOffset()
        : localStart;
  }

  /** Whether this log may be served: it reaches the bucket's end, with the same history. */
  public boolean continuesBucket() {
    return pointer.isEmpty()
        || (log.logEndOffset() >= pointer.get().nextOffset() && !hasOtherHistory(pointer.get()));
  }

  private boolean hasOtherHistory(TierPointer bucket) {
    long last = bucket.endOffset() - 1;
    long end = log.logEndOffset();
    if (last < bucket.startOffset() || last >= end || end == log.logStartOffset()) {
      return false;
    }
    return last >= log.logStartOffset()
        ? log.epochAt(last) != bucket.lastEpoch()
        : log.epochAt(end - 1) < bucket.lastEpoch(); // Epochs never fall within one history.
  }

  /**
   * Segments of a tiered log may be deleted if they end at or before this offset. A log with
   * another history keeps the records that reveal it.
   */
  long deletableEndOffset() {
    TierPointer bucket = pointer.orElseThrow();
    return hasOtherHistory(bucket) ? bucket.startOffset() : bucket.nextOffset();
  }
}
