package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.damage.RepairDecisions.Request;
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
  private final PartitionLog log;
  private final RepairCalls calls;
  private final Holder source;
  private final OffsetRange range;
  private final Consumer<Optional<Copy>> ended;

  /**
   * @param range within one segment
   */
  CopyBesideGaps(
      PartitionLog log,
      RepairCalls calls,
      Holder source,
      OffsetRange range,
      Consumer<Optional<Copy>> ended) {
    this.log = log;
    this.calls = calls;
    this.source = source;
    this.range = range;
    this.ended = ended;
  }

  void start() {
    calls.ask(source, range, Request.WITHOUT_ABORTED, this::onFirstAnswer);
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
      calls.loadAborted(offset, () -> onLoaded(answer.get(), offset, emptied));
    }
  }

  private void onLoaded(Copy first, long offset, List<RecordBatch> emptied) {
    long endOffset = first.endOffset();
    boolean isLoaded = log.reader().abortsToLoad(offset, endOffset).isEmpty();
    List<AbortedTransaction> known = isLoaded ? log.reader().aborted(offset, endOffset) : List.of();
    if (emptied.stream().allMatch(batch -> known.stream().anyMatch(it -> it.contains(batch)))) {
      long segmentsHash = first.source().segmentsHash();
      calls.ask(
          source,
          new OffsetRange(range.startOffset(), endOffset),
          Request.ALL_RECORDS,
          whole -> ended.accept(whole.filter(it -> it.source().segmentsHash() == segmentsHash)));
    } else if (isLoaded && endOffset <= log.lastStableOffset()) {
      ended.accept(Optional.of(first));
    } else { // A later attempt may know the transactions.
      ended.accept(Optional.of(Copy.none(range.startOffset(), first.source())));
    }
  }
}
