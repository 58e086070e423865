package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.partition.AwaitedMarkers;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks that a log keeps a commit marker for its transactional records if a repair takes a copy:
 * the last of the {@link io.gofka.log.partition.CopyRules}. For one repair.
 */
final class MarkerCheck {
  private final SegmentRepair.Parts parts;
  private final ShardPartition partition;
  private final PartitionLog log;
  private final long baseOffset;
  private final AwaitedMarkers written;
  private final AwaitedMarkers earlier = new AwaitedMarkers();
  // The earlier segments are read only once, and have been read up to this offset.
  private long earlierEndOffset;
  private Optional<CopyWalk> walk = Optional.empty();
  private boolean isCancelled;

  /** An aborted or open transaction; its last offset is that of its marker. */
  private record Uncommitted(long producerId, long firstOffset, long lastOffset) {
    boolean contains(long producer, long offset) {
      return producer == producerId && firstOffset <= offset && offset < lastOffset;
    }
  }

  /**
   * @param baseOffset of the segment that is repaired
   * @param written sees the batches of the new segment
   */
  MarkerCheck(
      SegmentRepair.Parts parts,
      ShardPartition partition,
      long baseOffset,
      AwaitedMarkers written) {
    this.parts = parts;
    this.partition = partition;
    this.log = partition.log();
    this.baseOffset = baseOffset;
    this.written = written;
  }

  /**
   * Checks a copy of compacted batches. Their records aren't aborted, because compaction and the
   * copy's source remove aborted records.
   *
   * @param copy would continue the new segment
   * @param passed also gets false if earlier segments are damaged
   */
  void run(Copy copy, Consumer<Boolean> passed) {
    afterEarlier(passed, () -> new Lookahead(copy, List.of(), log.highWatermark(), passed).start());
  }

  /** Like {@link #run}, for a copy that may have records of aborted or open transactions. */
  void runForCommitted(Copy copy, Consumer<Boolean> passed) {
    Runnable lookAhead =
        () -> {
          if (!isCancelled) {
            new Lookahead(copy, uncommittedIn(copy), log.batchesEndOffset(), passed).start();
          }
        };
    afterEarlier(passed, () -> parts.aborts().load(partition, copy.startOffset(), lookAhead));
  }

  /** Leaves out aborted transactions that can't be loaded yet. The check then fails for now. */
  private List<Uncommitted> uncommittedIn(Copy copy) {
    List<Uncommitted> all = new ArrayList<>();
    if (log.reader().abortsToLoad(copy.startOffset(), copy.endOffset()).isEmpty()) {
      for (AbortedTransaction each : log.reader().aborted(copy.startOffset(), copy.endOffset())) {
        all.add(new Uncommitted(each.producerId(), each.firstOffset(), each.lastOffset()));
      }
    }
    for (ActiveProducer each : log.producers().describe()) {
      if (each.transactionFirstOffset() >= 0) {
        all.add(new Uncommitted(each.producerId(), each.transactionFirstOffset(), Long.MAX_VALUE));
      }
    }
    return all;
  }

  private void afterEarlier(Consumer<Boolean> passed, Runnable then) {
    read(
        earlierEndOffset,
        baseOffset,
        earlier::onBatch,
        isRead -> {
          if (isRead && !log.damage().existsBefore(baseOffset)) {
            earlierEndOffset = baseOffset;
            then.run();
          } else {
            passed.accept(false);
          }
        });
  }

  /** Nothing is called afterwards. */
  void cancel() {
    isCancelled = true;
    walk.ifPresent(CopyWalk::cancel);
  }

  private void read(long from, long to, Consumer<RecordBatch> visitor, Consumer<Boolean> ended) {
    walk =
        Optional.of(
            new CopyWalk(
                parts.loop(),
                parts.sources(),
                partition,
                visitor,
                read -> ended.accept(read.problem().isEmpty())));
    walk.get().start(from < to ? List.of(new OffsetRange(from, to)) : List.of());
  }

  /** Follows the transactions that reach into the copy, up to their markers. */
  private final class Lookahead {
    private final Copy copy;
    private final List<Uncommitted> uncommitted;
    private final long markersEndOffset;
    private final Consumer<Boolean> passed;
    private final Set<Long> awaiting = written.producers(earlier.producers(Set.of()));
    private boolean wouldAbort;

    Lookahead(
        Copy copy, List<Uncommitted> uncommitted, long markersEndOffset, Consumer<Boolean> passed) {
      this.copy = copy;
      this.uncommitted = uncommitted;
      this.markersEndOffset = markersEndOffset;
      this.passed = passed;
    }

    void start() {
      awaiting.removeIf(producerId -> isUncommitted(producerId, copy.startOffset() - 1));
      copy.verifiedBatches().orElse(List.of()).forEach(this::onBatch);
      long endOffset = awaiting.isEmpty() ? 0 : markersEndOffset;
      read(
          copy.endOffset(),
          endOffset,
          this::onLaterBatch,
          isRead -> passed.accept(awaiting.isEmpty() && !wouldAbort));
    }

    private void onLaterBatch(RecordBatch batch) {
      if (batch.isControl()) {
        onBatch(batch);
      }
      if (awaiting.isEmpty()) {
        walk.orElseThrow().endEarly();
      }
    }

    private void onBatch(RecordBatch batch) {
      if (batch.isControl()) {
        Optional<EndTxnMarker> marker = EndTxnMarker.in(batch);
        if (marker.isPresent() && awaiting.remove(batch.producerId())) {
          wouldAbort |= marker.get().type() == EndTxnMarker.Type.ABORT;
        }
      } else if (batch.isTransactional()
          && batch.recordsCount() > 0
          && batch.nextOffset() > log.tier().visibleStartOffset()
          && !isUncommitted(batch.producerId(), batch.lastOffset())) {
        awaiting.add(batch.producerId());
      }
    }

    private boolean isUncommitted(long producerId, long offset) {
      return uncommitted.stream().anyMatch(each -> each.contains(producerId, offset));
    }
  }
}
