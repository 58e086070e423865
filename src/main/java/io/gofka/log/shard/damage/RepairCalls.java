package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.cleaning.SegmentHolds.Hold;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.damage.RepairDecisions.Request;
import io.gofka.log.shard.damage.SegmentRepair.Failed;
import io.gofka.log.shard.damage.SegmentRepair.Interrupted;
import io.gofka.log.shard.damage.SegmentRepair.Outcome;
import io.gofka.log.shard.damage.SegmentRepair.Parts;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardPools;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Everything that one repair waits for: workers, sources and checks, one call at a time. If a
 * worker fails, or if the log is needed for something else, the call gets no answer, and the repair
 * is aborted instead.
 */
final class RepairCalls {
  private final Parts parts;
  private final ShardPartition partition;
  private final PartitionLog log;
  private final MarkerCheck markers;
  private final Consumer<Outcome> abort;
  private final Hold hold;
  private boolean isAsking;

  /** Holds the log's segments until {@link #release}. */
  RepairCalls(Parts parts, ShardPartition partition, MarkerCheck markers, Consumer<Outcome> abort) {
    this.parts = parts;
    this.partition = partition;
    this.log = partition.log();
    this.markers = markers;
    this.abort = abort;
    this.hold = parts.holds().hold(partition, () -> parts.loop().soon(this::stopAsking));
  }

  <T> void onWorker(Callable<T> step, Consumer<T> done) {
    parts
        .loop()
        .work(
            ShardPools.REPAIR,
            step,
            result -> {
              if (hold.mustEnd()) {
                abort.accept(new Interrupted());
              } else {
                done.accept(result);
              }
            },
            failure -> abort.accept(hold.mustEnd() ? new Interrupted() : new Failed(failure)));
  }

  /** In the order in which to ask them. */
  List<Holder> sourcesOf(OffsetRange range) {
    return parts.sources().of(partition, range.startOffset());
  }

  /**
   * @param answered gets nothing if the source can't be reached
   */
  void ask(Holder source, OffsetRange range, Request request, Consumer<Optional<Copy>> answered) {
    if (request == Request.WITH_KNOWN_ABORTED) {
      new CopyBesideGaps(log, this, source, range, answered).start();
      return;
    }
    boolean emptiesAborted = request == Request.WITHOUT_ABORTED;
    var batches =
        new CopyBatches(partition.id(), range.startOffset(), range.endOffset(), emptiesAborted);
    parts.sources().ask(source, partition, batches, awaiting(answered));
  }

  /** Tries to load the aborted transactions of the segment that has this offset. */
  void loadAborted(long offset, Runnable then) {
    isAsking = true;
    parts.aborts().load(partition, offset, () -> whenAnswered(then));
  }

  void checkMarkers(Copy copy, Runnable passed, Runnable failed) {
    markers.run(copy, awaiting(passed, failed));
  }

  void checkCommitMarkers(Copy copy, Runnable passed, Runnable failed) {
    markers.runForCommitted(copy, awaiting(passed, failed));
  }

  /** Ends a check that is still reading. */
  void cancel() {
    markers.cancel();
  }

  void release() {
    parts.holds().release(hold);
  }

  private Consumer<Boolean> awaiting(Runnable passed, Runnable failed) {
    return awaiting(hasPassed -> (hasPassed ? passed : failed).run());
  }

  private <T> Consumer<T> awaiting(Consumer<T> answered) {
    isAsking = true;
    return answer -> whenAnswered(() -> answered.accept(answer));
  }

  private void whenAnswered(Runnable action) {
    if (hold.mustEnd()) {
      stopAsking();
    } else if (isAsking) {
      isAsking = false;
      action.run();
    }
  }

  /** A truncation or the broker's stop must not wait for a source. */
  private void stopAsking() {
    if (isAsking) {
      isAsking = false;
      abort.accept(new Interrupted());
    }
  }
}
