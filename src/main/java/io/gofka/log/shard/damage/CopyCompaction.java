package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.compact.ReplacedRecords;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.PartitionLog;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Compacts a copy from a replica that has compacted less far than this log, so that the copy brings
 * no deleted key back. The later records come from the same replica: as long as that replica has a
 * value, it has the value's tombstone, which may have expired here.
 */
final class CopyCompaction {
  /** The steps of the repair. Neither answers once the repair is interrupted or has failed. */
  interface Steps {
    /** Asks the copy's source for decided batches, without aborted records. */
    void askCommitted(OffsetRange range, Consumer<Optional<Copy>> answered);

    <T> void onWorker(Callable<T> step, Consumer<T> done);
  }

  private final PartitionLog log;
  private final CopyRules rules;
  private final Steps steps;
  private final Copy copy;
  private final Consumer<Optional<Copy>> ended;
  private final long cleanOffset;
  // No replica has compacted anything because of later records.
  private final long endOffset;

  /**
   * @param ended gets nothing if the source is damaged further on, or has changed meanwhile
   */
  CopyCompaction(
      PartitionLog log, CopyRules rules, Steps steps, Copy copy, Consumer<Optional<Copy>> ended) {
    this.log = log;
    this.rules = rules;
    this.steps = steps;
    this.copy = copy;
    this.ended = ended;
    this.cleanOffset = rules.neededCleanOffset(copy);
    this.endOffset = Math.min(cleanOffset, log.lastStableOffset());
  }

  /**
   * Whether the topic's settings let compaction remove records of the copy. A log's removals don't
   * prove that: a log that was copied across a compacted log's gap counts as compacted up to the
   * high watermark.
   *
   * @param timestampMs wall clock
   */
  static boolean isAllowed(PartitionLog log, Copy copy, long timestampMs) {
    long lagMs = log.config().cleaning().minLagMs();
    return log.config().compact()
        && (lagMs == 0
            || copy.verifiedBatches().orElse(List.of()).stream()
                .allMatch(batch -> batch.maxTimestamp() <= timestampMs - lagMs));
  }

  void start(UUID hashKey) {
    Optional<List<RecordBatch>> batches = copy.verifiedBatches();
    // The last stable offset must be as high as it was where the records were compacted.
    if (batches.isEmpty() || log.highWatermark() < replacingEndOffset()) {
      ended.accept(Optional.empty());
      return;
    }
    steps.onWorker(
        () -> new ReplacedRecords(batches.get(), hashKey),
        replaced -> read(copy.startOffset(), replaced));
  }

  private long replacingEndOffset() {
    return Math.max(
        Math.min(cleanOffset, log.logEndOffset()),
        log.compaction().removals().replacingEndOffset());
  }

  private void read(long offset, ReplacedRecords replaced) {
    if (offset >= endOffset) {
      steps.onWorker(replaced::remaining, rest -> ended.accept(Optional.of(withBatches(rest))));
      return;
    }
    steps.askCommitted(
        new OffsetRange(offset, endOffset),
        answer ->
            answer
                .filter(later -> later.covers(offset) && rules.hasSameHistory(later))
                .filter(later -> later.source().segmentsHash() == copy.source().segmentsHash())
                .ifPresentOrElse(
                    later -> onLater(later, replaced), () -> ended.accept(Optional.empty())));
  }

  private void onLater(Copy later, ReplacedRecords replaced) {
    steps.onWorker(
        () -> {
          replaced.onCommitted(
              later.verifiedBatches().orElseThrow(() -> new IOException("a copy is damaged")));
          return later.endOffset();
        },
        offset -> read(offset, replaced));
  }

  private Copy withBatches(ByteBuf batches) {
    Source other = copy.source();
    var source =
        new Source(
            cleanOffset,
            other.expiredEndOffset(),
            Math.max(other.replacingEndOffset(), endOffset),
            other.givenUpEndOffset(),
            other.isDamaged(),
            other.segmentsHash());
    int leaderEpoch = log.epochAt(source.provenEndOffset(copy.endOffset()) - 1);
    return new Copy(copy.startOffset(), copy.endOffset(), batches, leaderEpoch, source);
  }
}
