package io.gofka.log.shard.damage;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.damage.CopySources.Holder;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.SourceWalk;
import io.gofka.platform.bus.Loop;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Reads ranges of a log in order: intact batches from its own disk, and damaged batches from the
 * other sources. Offsets are <em>lost</em> if every source has answered that it has no intact copy.
 */
final class CopyWalk {
  /**
   * @param lost ascending, and not adjacent
   * @param copied the offsets that other sources have given; ascending, and not adjacent
   * @param problem why the walk has ended early, as a sentence
   */
  record Result(List<OffsetRange> lost, List<OffsetRange> copied, Optional<String> problem) {}

  private final Loop loop;
  private final CopySources sources;
  private final ShardPartition partition;
  private final PartitionLog log;
  private final Consumer<RecordBatch> visitor;
  private final Consumer<Result> ended;
  private final Deque<OffsetRange> ranges = new ArrayDeque<>();
  private final Deque<OffsetRange> lost = new ArrayDeque<>();
  private final Deque<OffsetRange> copied = new ArrayDeque<>();
  private LongPredicate emptiesAborted = at -> false;
  private long offset;
  private boolean isCancelled;

  CopyWalk(
      Loop loop,
      CopySources sources,
      ShardPartition partition,
      Consumer<RecordBatch> visitor,
      Consumer<Result> ended) {
    this.loop = loop;
    this.sources = sources;
    this.partition = partition;
    this.log = partition.log();
    this.visitor = visitor;
    this.ended = ended;
  }

  /**
   * @param ascending the ranges; deleted records are left out
   */
  void start(List<OffsetRange> ascending) {
    ranges.addAll(ascending);
    proceedSoon();
  }

  /** At these offsets, which must be decided, other sources leave aborted records out. */
  void emptyAborted(LongPredicate offsets) {
    emptiesAborted = offsets;
  }

  private static void append(Deque<OffsetRange> all, long startOffset, long endOffset) {
    boolean isAdjacent = !all.isEmpty() && all.getLast().endOffset() == startOffset;
    all.add(new OffsetRange(isAdjacent ? all.removeLast().startOffset() : startOffset, endOffset));
  }

  /** The walk has read everything below this offset. */
  long offset() {
    return offset;
  }

  /** The visitor has seen enough. */
  void endEarly() {
    ranges.clear();
  }

  /** Nothing is called afterwards. */
  void cancel() {
    isCancelled = true;
  }

  /** A source may answer within the call, so a long walk would overflow the stack. */
  private void proceedSoon() {
    loop.soon(() -> whileValid(this::proceed));
  }

  private void whileValid(Runnable action) {
    if (isCancelled) {
      return;
    }
    if (partition.isOpen() && partition.log() == log) {
      action.run();
    } else {
      fail("The log was closed or truncated meanwhile. Run the command again.");
    }
  }

  private void fail(String problem) {
    ended.accept(new Result(List.of(), List.of(), Optional.of(problem)));
  }

  private void proceed() {
    // A tiered log may start within its first segment. The bucket has the batches before that.
    long first = Math.max(log.segments().get(0).baseOffset(), log.tier().visibleStartOffset());
    offset = Math.max(offset, Math.min(first, log.logStartOffset()));
    ranges.removeIf(range -> range.endOffset() <= offset);
    if (lost.size() > GiveUpRecords.MAX_RANGES) {
      fail("More than " + GiveUpRecords.MAX_RANGES + " ranges are lost. Restore a backup.");
    } else if (ranges.isEmpty()) {
      ended.accept(new Result(List.copyOf(lost), List.copyOf(copied), Optional.empty()));
    } else {
      offset = Math.max(offset, ranges.element().startOffset());
      new Step().start();
    }
  }

  /** Asks one source after the other for the next offset. */
  private final class Step {
    private final CopyBatches request =
        new CopyBatches(
            partition.id(), offset, ranges.element().endOffset(), emptiesAborted.test(offset));
    private final SourceWalk<Holder> walk = new SourceWalk<>(this::ask, this::onNoCopy);
    private final List<Integer> uncertain = new ArrayList<>();
    private long lostEndOffset = request.endOffset();

    void start() {
      walk.start(
          sources.of(partition, offset).stream()
              .sorted(Comparator.comparing(source -> !source.equals(sources.own())))
              .toList());
    }

    private void ask(Holder source) {
      sources.ask(source, partition, request, copy -> whileValid(() -> onAnswer(source, copy)));
    }

    private void onNoCopy() {
      if (uncertain.isEmpty()) {
        append(lost, offset, lostEndOffset);
        offset = lostEndOffset;
        proceedSoon();
      } else {
        fail(
            ("A good copy of offset %s of %s may exist, because no usable answer came from %s."
                    + " Try again when each answers. A broker whose disk is lost can start with an empty disk.")
                .formatted(offset, partition.id(), CopySources.names(uncertain)));
      }
    }

    private void onAnswer(Holder source, Optional<Copy> answer) {
      Optional<List<RecordBatch>> batches =
          answer.flatMap(Copy::verifiedBatches).filter(this::haveOwnHistory);
      if (batches.isPresent()
          && answer.get().covers(offset)
          && !(source.isSetAside() && answer.get().leaderEpoch() == LeaderEpochs.NONE)) {
        batches.get().forEach(visitor);
        if (!source.equals(sources.own())) {
          append(copied, offset, answer.get().endOffset());
        }
        offset = answer.get().endOffset();
        proceedSoon();
        return;
      }
      if (source.isSetAside()) {
        walk.next();
        return;
      }
      long firstOffset =
          batches
              .map(
                  all ->
                      all.stream()
                          .map(RecordBatch::baseOffset)
                          .reduce(answer.get().startOffset(), Math::min))
              .orElse(offset);
      if (firstOffset <= offset) {
        uncertain.add(source.id());
      }
      lostEndOffset = Math.min(lostEndOffset, firstOffset);
      walk.next();
    }

    private boolean haveOwnHistory(List<RecordBatch> batches) {
      return batches.stream()
          .filter(batch -> batch.lastOffset() >= log.logStartOffset())
          .allMatch(batch -> batch.partitionLeaderEpoch() == log.epochAt(batch.lastOffset()));
    }
  }
}
