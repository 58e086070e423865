package io.gofka.log.partition;

import io.gofka.protocol.record.RecordBatch;

/**
 * Completes a log's {@link LeaderEpochs} from its batches, for {@link LogRecovery}.
 *
 * <p>If compaction has removed an epoch's first batches, the epoch seems to begin later than it
 * did. A follower whose log has diverged in that gap would keep its records.
 */
final class ReplayedEpochs {
  private final LeaderEpochs epochs;
  private long endOffset;
  private long doubtfulEndOffset;

  /**
   * @param knownEndOffset the epochs are complete below this offset
   */
  ReplayedEpochs(LeaderEpochs epochs, long knownEndOffset) {
    this.epochs = epochs;
    this.endOffset = knownEndOffset;
  }

  /** The batches come in the order of the log. */
  void onBatch(RecordBatch batch) {
    boolean followsAnotherEpoch =
        epochs.latest() != LeaderEpochs.NONE && batch.partitionLeaderEpoch() > epochs.latest();
    if (followsAnotherEpoch && batch.baseOffset() > endOffset) {
      doubtfulEndOffset = batch.nextOffset();
    }
    epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
    endOffset = Math.max(endOffset, batch.nextOffset());
  }

  /**
   * The checkpoint with which a follower copies the whole log again, if its log ends in or before a
   * gap in which an epoch may have begun.
   */
  CleanerCheckpoint withDoubts(CleanerCheckpoint cleaned) {
    if (cleaned.gapsEndOffset() == 0 || doubtfulEndOffset <= cleaned.removals().continuableFrom()) {
      return cleaned;
    }
    return new CleanerCheckpoint(
        cleaned.cleanOffset(),
        cleaned.gapsEndOffset(),
        cleaned.removals().and(new Removals(doubtfulEndOffset, 0)));
  }
}
