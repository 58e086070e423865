package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.protocol.record.RecordBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks a source for a copy, for a log that has gaps only where an operator has given records up.
 *
 * <p>The source may be able to read such records again. If they were aborted, this log may not know
 * their transaction, and would serve them as committed. So the first answer comes without aborted
 * records. If this log knows all their transactions, as it usually does, a second answer brings the
 * records.
 */
final class CopyBesideGaps {
  /** The steps of the repair. Neither answers once the repair is interrupted. */
  interface Steps {
    void ask(OffsetRange range, boolean emptiesAborted, Consumer<Optional<Copy>> answered);

    /** Tries to load the aborted transactions of the segment that has this offset. */
    void loadAborted(long offset, Runnable then);
  }

  private final PartitionLog log;
  private final Steps steps;
  private final OffsetRange range;
  private final Consumer<Optional<Copy>> ended;

  /**
   * @param range within one segment
   */
  CopyBesideGaps(PartitionLog log, Steps steps, OffsetRange range, Consumer<Optional<Copy>> ended) {
    this.log = log;
    this.steps = steps;
    this.range = range;
    this.ended = ended;
  }

  void start() {
    steps.ask(range, true, this::onFirstAnswer);
  }

  private void onFirstAnswer(Optional<Copy> answer) {
    List<RecordBatch> emptied =
        answer.flatMap(Copy::verifiedBatches).orElse(List.of()).stream()
            .filter(batch -> batch.isTransactional() && !batch.isControl())
            .filter(batch -> batch.recordsCount() == 0)
            .toList();
    if (emptied.isEmpty()) {
      ended.accept(answer);
    } else {
      long offset = Math.max(range.startOffset(), log.logStartOffset());
      steps.loadAborted(offset, () -> onLoaded(answer.get(), offset, emptied));
    }
  }

  private void onLoaded(Copy first, long offset, List<RecordBatch> emptied) {
    long endOffset = first.endOffset();
    boolean isLoaded = log.reader().abortsToLoad(offset, endOffset).isEmpty();
    List<AbortedTransaction> known = isLoaded ? log.reader().aborted(offset, endOffset) : List.of();
    if (emptied.stream().allMatch(batch -> known.stream().anyMatch(it -> it.contains(batch)))) {
      long segmentsHash = first.source().segmentsHash();
      steps.ask(
          new OffsetRange(range.startOffset(), endOffset),
          false,
          whole -> ended.accept(whole.filter(it -> it.source().segmentsHash() == segmentsHash)));
    } else if (isLoaded && endOffset <= log.lastStableOffset()) {
      ended.accept(Optional.of(first));
    } else { // A later attempt may know the transactions.
      ended.accept(Optional.of(Copy.none(range.startOffset(), first.source())));
    }
  }
}
