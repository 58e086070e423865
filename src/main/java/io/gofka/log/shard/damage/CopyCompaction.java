package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.compact.ReplacedRecords;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CopyRules;
import io.gofka.log.partition.CopyRules.LogFacts;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.damage.RepairDecisions.Request;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Compacts a copy from a replica that has compacted less far than this log, so that the copy brings
 * no deleted key back. The later records come from the same replica: as long as that replica has a
 * value, it has the value's tombstone, which may have expired here.
 */
final class CopyCompaction {
  private final PartitionLog log;
  private final RepairCalls calls;
  private final Holder holder;
  private final Copy copy;
  private final Consumer<Optional<Copy>> ended;
  private final long cleanOffset;
  // No replica has removed a record because of a record from this offset on.
  private final long endOffset;

  /**
   * @param ended gets nothing if the source is damaged further on, or has changed meanwhile
   */
  CopyCompaction(
      PartitionLog log,
      CopyRules rules,
      RepairCalls calls,
      Holder holder,
      Copy copy,
      Consumer<Optional<Copy>> ended) {
    this.log = log;
    this.calls = calls;
    this.holder = holder;
    this.copy = copy;
    this.ended = ended;
    this.cleanOffset = rules.neededCleanOffset(LogFacts.of(log), copy);
    this.endOffset = Math.min(cleanOffset, log.lastStableOffset());
  }

  void start(UUID hashKey) {
    Optional<List<RecordBatch>> batches = copy.verifiedBatches();
    // This log must have committed all records that have replaced a record of the copy.
    if (batches.isEmpty() || log.highWatermark() < replacingEndOffset()) {
      ended.accept(Optional.empty());
      return;
    }
    calls.onWorker(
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
      calls.onWorker(replaced::remaining, rest -> ended.accept(Optional.of(withBatches(rest))));
      return;
    }
    calls.ask(
        holder,
        new OffsetRange(offset, endOffset),
        Request.WITHOUT_ABORTED,
        answer ->
            answer
                .filter(
                    later ->
                        later.covers(offset) && CopyRules.hasSameHistory(LogFacts.of(log), later))
                .filter(later -> later.source().segmentsHash() == copy.source().segmentsHash())
                .ifPresentOrElse(
                    later -> onLater(later, replaced), () -> ended.accept(Optional.empty())));
  }

  private void onLater(Copy later, ReplacedRecords replaced) {
    calls.onWorker(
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
