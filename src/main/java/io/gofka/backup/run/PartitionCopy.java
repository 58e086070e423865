package io.gofka.backup.run;

import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.mirror.copy.Alignment;
import io.gofka.mirror.copy.CopyLag;
import io.gofka.mirror.copy.CopyStep;
import io.gofka.mirror.copy.CopyStep.Align;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.mirror.copy.MirroredPartition;
import io.gofka.mirror.copy.PendingStep;
import io.gofka.mirror.plan.TopicRoles;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One partition during a round. It carries out the steps that a mirror's leader carries out in its
 * log. Confined to one thread, without I/O.
 *
 * <p>{@link #catchUpTo} begins a pass. A {@link Cut} first fixes the start, and then the end. If
 * the records between the two can't be copied as they were at the cut, the partition is {@link
 * #disturbance disturbed}, and goes on as in a pass.
 */
final class PartitionCopy {
  private static final int MAX_RESTARTS = 3;

  /** So many batches of each answer are decompressed to tell what a compacted topic has. */
  private static final int SAMPLED_BATCHES = 2;

  private static final String MISSED_DELETIONS =
      "The copy took longer than delete.retention.ms or met an election, and may have missed a tombstone or the end of a transaction.";

  private enum Fixed {
    NOTHING,
    START,
    START_AND_END
  }

  private final TopicIdPartition id;
  private final TopicCopy.Cleaning cleaning;
  private final Clock clock;
  private final Consumer<String> onWarning;
  private final List<Piece> unpacked = new ArrayList<>();
  private final CopyPasses passes = new CopyPasses();

  /** What the round continues. */
  private SavedPartition earlier;

  private SavedPartition saved;
  private MirroredPartition rules;
  private long beganAtMs;
  private long targetOffset;
  private long firstOffset;
  private long unpackedBytes;
  private long copiedBytes;
  private int restarts;
  private boolean isDone;
  private boolean hasConnectOffsets;
  private boolean hasTransactions;
  private Fixed fixed = Fixed.NOTHING;
  private String disturbance = "";

  /** The cluster's start offset, which the copy takes over unless its start is fixed. */
  private long laterStartOffset;

  /** A fixed start may still move up to this offset. */
  private long allowedStartOffset;

  /** A pass needs an answer that the cluster has given since this monotonic time. */
  private long answeredSinceMs = Long.MIN_VALUE;

  /** The fetch that the rules had asked for when the last pass ended; null for none. */
  private CopyStep unsent;

  /** The step that waits for the last batch from its pack; null for none. */
  private Align waiting;

  /** Why the round has given the partition up; empty until then. */
  private String problem = "";

  PartitionCopy(
      TopicIdPartition id,
      SavedPartition earlier,
      TopicCopy.Cleaning cleaning,
      Clock clock,
      Consumer<String> onWarning) {
    this.id = id;
    this.cleaning = cleaning;
    this.clock = clock;
    this.onWarning = onWarning;
    begin(earlier.mayLackDeletions() ? SavedPartition.empty(0, clock.timestampMs()) : earlier);
  }

  private void begin(SavedPartition from) {
    earlier = from;
    saved = from;
    laterStartOffset = 0;
    unsent = null;
    waiting = null;
    firstOffset = from.endOffset();
    beganAtMs = clock.timestampMs();
    rules = new MirroredPartition(id.partition(), id.topicId());
    rules.onTopic(State.COPYING, cleaning.isCompacted());
    rules.onDeleteRetention(continuesRecords() ? 0 : cleaning.deleteRetentionMs(), clock.nowMs());
  }

  /**
   * No clock proves how old the earlier point is: it may have been set back, or have stood still.
   * So after that point's records, each offset that compaction has removed may be a deletion.
   */
  private boolean continuesRecords() {
    return earlier.startOffset() < earlier.endOffset();
  }

  /** Begins a pass, unless the end is fixed. */
  void catchUpTo(long highWatermark) {
    if (!hasFixedEnd()) {
      targetOffset = highWatermark;
      isDone = false;
      if (highWatermark < saved.endOffset()) {
        fetchAgain(); // The answer shows whether the cluster has lost records.
      }
    }
  }

  /** Begins a pass that ends only after a new answer of the leader, unless the end is fixed. */
  void fetchAgain() {
    if (!hasFixedEnd()) {
      answeredSinceMs = clock.nowMs();
      isDone = false;
    }
  }

  /** Streams deletes what it has processed, and the cut's group offsets may need these records. */
  void fixStart() {
    fixed = Fixed.START;
    allowedStartOffset = 0;
  }

  void allowStartUpTo(long offset) {
    allowedStartOffset = offset;
  }

  void fixEnd(long highWatermark) {
    catchUpTo(highWatermark);
    if (highWatermark < saved.endOffset()) {
      disturb("Its end has moved back.");
    } else {
      fixed = Fixed.START_AND_END;
    }
  }

  /** Forgets the last cut. The next pass reaches that cut's end, or a later end. */
  void unfix() {
    disturbance = "";
    fixed = Fixed.NOTHING;
    saved = saved.from(laterStartOffset);
  }

  private void disturb(String why) {
    if (fixed != Fixed.NOTHING) {
      unfix();
      disturbance = name() + " has changed before it was copied. " + why;
    }
  }

  /** Why the copy isn't what the partition had at the cut; empty if it is. */
  String disturbance() {
    return disturbance;
  }

  /** Carries out local steps, and returns the next step at the source if one is due. */
  Optional<PendingStep> next() {
    while (!hasEnded() && waiting == null) {
      if (hasFixedEnd() && saved.endOffset() == targetOffset) {
        finish();
        continue;
      }
      CopyStep step = unsent == null ? rules.next(clock.nowMs()).orElse(null) : unsent;
      unsent = null;
      if (step instanceof CopyStep.Fetch && !hasFixedEnd() && hasAll()) {
        unsent = step;
        finish();
      } else if (step == null || step instanceof CopyStep.AtSource) {
        return Optional.ofNullable(step).map(due -> new PendingStep(id, 0, rules, due, clock));
      } else {
        carryOut(step);
      }
    }
    return Optional.empty();
  }

  /**
   * A compacted partition must reach the end that the last answer has named. Before an earlier end,
   * compaction may have removed a key whose newer value lies beyond that end.
   */
  private boolean hasAll() {
    CopyLag lag = rules.lag();
    return saved.endOffset() >= targetOffset
        && lag.completeAtMs().stream().anyMatch(atMs -> atMs >= answeredSinceMs)
        && (!cleaning.isCompacted() || lag.isCaughtUp());
  }

  private void finish() {
    if (rules.sourceStartOffset() < earlier.startOffset()) {
      restart("The cluster has records again that were deleted before the last point.");
    } else if (passes.mayLackDeletions()) {
      restart(MISSED_DELETIONS);
    } else {
      isDone = true;
      saved = saved.completeAt(beganAtMs);
    }
  }

  /**
   * Without its last batch in the cluster, the earlier point may be of a log that the cluster has
   * lost since. That happens at most once for each compaction, and is usually harmless.
   */
  private boolean isEarlierPointUnchecked() {
    return earlier.lastBatch().isPresent() && earlier.lastBatch().equals(rules.uncomparedBatch());
  }

  private void carryOut(CopyStep step) {
    switch (step) {
      case CopyStep.FindEnd _ ->
          rules.onLocalLog(
              saved.startOffset(), saved.startOffset(), saved.endOffset(), saved.lastBatch());
      case Align align -> {
        if (align.comparedOffset().isEmpty()) {
          align(align, Optional.empty());
        } else if (unpacked.isEmpty()) {
          waiting = align;
        } else {
          align(align, Optional.of(unpacked.get(unpacked.size() - 1).lastBatch()));
        }
      }
      case Append _ when isEarlierPointUnchecked() -> beginAgain();
      case Append append -> take(append);
      case MoveStart move -> {
        moveStart(move);
        rules.onDone();
      }
      case CopyStep.ReportUnsure(Append next) -> doubt(next);
      case Stop stop when stop.reason() == StopReason.DIVERGED ->
          restart("The cluster has lost records that earlier points have.");
      case Stop stop -> problem = stop.detail();
      case CopyStep.AtSource _, CopyStep.End _, CopyStep.ReportEnd _ ->
          throw new IllegalStateException("a backup has no local step " + step);
    }
  }

  /** Whether the copy goes on only after {@link #onLastBatch}. */
  boolean needsLastBatch() {
    return waiting != null;
  }

  /**
   * @param last empty if its pack can't be read
   */
  void onLastBatch(Optional<RecordBatch> last) {
    Align step = waiting;
    waiting = null;
    if (last.isPresent() && last.get().nextOffset() == saved.endOffset()) {
      align(step, last);
    } else {
      restart("Its last pack can't be read, and the cluster has another batch at its end.");
    }
  }

  private void align(Align step, Optional<RecordBatch> last) {
    try {
      rules.onAligned(Alignment.of(step, last), clock.nowMs());
    } catch (ApiException unreadable) {
      rules.onFailed(step, unreadable.getMessage(), clock.nowMs());
    }
  }

  /** A copy from the start goes on to the end, so that the next pass can confirm it. */
  private void doubt(Append append) {
    if (continuesRecords()) {
      beginAgain();
    } else {
      passes.onDoubted(append.logEndOffset(), piece(append).batches());
      rules.onDone();
    }
  }

  private Piece piece(Append append) {
    return new Piece(
        id.partition(),
        append.logEndOffset(),
        Unpooled.wrappedBuffer(ByteBufUtil.getBytes(append.records())));
  }

  private void take(Append append) {
    Piece piece = piece(append);
    if (hasFixedEnd() && !hasEachOffset(piece)) {
      // The key's next value may lie beyond the fixed end.
      disturb("Compaction has removed records.");
    }
    if (hasFixedEnd() && piece.endOffset() > targetOffset) {
      append(piece.before(targetOffset));
      // The rules know no partial append. After a failure, they ask where the copy ends.
      rules.onFailed(append, "", clock.nowMs());
    } else {
      append(piece);
      rules.onDone();
    }
  }

  /** Up to the fixed end. */
  private boolean hasEachOffset(Piece piece) {
    long expectedOffset = piece.fromOffset();
    for (RecordBatch batch : piece.batches()) {
      if (expectedOffset < targetOffset
          && batch.recordsCount() < batch.nextOffset() - expectedOffset) {
        return false;
      }
      expectedOffset = batch.nextOffset();
    }
    return true;
  }

  private void append(Piece piece) {
    List<RecordBatch> batches = piece.batches();
    if (cleaning.isCompacted() && !hasConnectOffsets) {
      hasConnectOffsets =
          batches.stream()
              .filter(batch -> !batch.isControl() && batch.recordsCount() > 0)
              .limit(SAMPLED_BATCHES)
              .anyMatch(TopicRoles::hasConnectOffset);
    }
    saved = saved.endingWith(BatchHeader.of(batches.get(batches.size() - 1)));
    hasTransactions |= batches.stream().anyMatch(RecordBatch::isTransactional);
    passes.onCopied(batches);
    unpacked.add(piece);
    unpackedBytes += piece.records().readableBytes();
    copiedBytes += piece.records().readableBytes();
  }

  private void moveStart(MoveStart move) {
    if (rules.losesRecords(move) && !TopicRoles.isEmptiedByItsApplication(id.topic())) {
      onWarning.accept(
          "The cluster deleted the offsets %s to %s of %s before they were copied."
              .formatted(move.logEndOffset(), move.logStartOffset() - 1, id.topicPartition()));
    }
    laterStartOffset = move.logStartOffset();
    if (move.logStartOffset() > move.logEndOffset()) {
      if (move.logStartOffset() > allowedStartOffset) {
        disturb("The cluster has deleted records.");
      }
      var _ = takeUnpacked();
      saved = SavedPartition.empty(move.logStartOffset(), saved.completeAtMs());
      firstOffset = move.logStartOffset();
    } else if (fixed == Fixed.NOTHING) {
      saved = saved.from(move.logStartOffset());
    }
  }

  private void restart(String why) {
    if (++restarts > MAX_RESTARTS) {
      problem = "Partition " + id.partition() + " was copied again in vain. " + why;
      return;
    }
    onWarning.accept(id.topicPartition() + " was copied again from its start. " + why);
    beginAgain();
  }

  private void beginAgain() {
    disturb("It had to be copied again.");
    passes.onNextPass();
    var _ = takeUnpacked();
    begin(SavedPartition.empty(0, clock.timestampMs()));
  }

  /** The pieces since the last pack, which go into the pack with this number. */
  List<Piece> pack(long number) {
    if (!unpacked.isEmpty()) {
      saved =
          saved
              .with(new SavedPartition.Mark(number, unpacked.get(0).fromOffset()))
              .from(saved.startOffset());
    }
    return takeUnpacked();
  }

  private List<Piece> takeUnpacked() {
    List<Piece> pieces = List.copyOf(unpacked);
    unpacked.clear();
    unpackedBytes = 0;
    return pieces;
  }

  void giveUp() {
    if (!hasEnded()) {
      String cause = rules.lag().problem();
      problem =
          cause.isEmpty()
              ? "Partition %s gets no further than offset %s."
                  .formatted(id.partition(), saved.endOffset())
              : cause;
      rules.onTopic(State.STOPPED, false);
    }
  }

  boolean hasEnded() {
    return isDone || !problem.isEmpty();
  }

  boolean hasFailed() {
    return !problem.isEmpty();
  }

  boolean hasFixedEnd() {
    return fixed == Fixed.START_AND_END;
  }

  /** Among the batches that this round has copied. */
  boolean hasTransactions() {
    return hasTransactions;
  }

  boolean hasConnectOffsets() {
    return hasConnectOffsets;
  }

  /** Empty if the partition is complete. */
  String problem() {
    return hasEnded() ? problem : "The round had not copied it yet.";
  }

  /** Describes the packs only while no piece is unpacked. */
  SavedPartition saved() {
    return passes.mayLackDeletions() ? saved.doubted() : saved;
  }

  TopicPartition name() {
    return id.topicPartition();
  }

  long unpackedBytes() {
    return unpackedBytes;
  }

  long copiedBytes() {
    return copiedBytes;
  }

  long copiedOffsets() {
    return saved.endOffset() - firstOffset;
  }

  long missingOffsets() {
    return Math.max(0, targetOffset - saved.endOffset());
  }
}
