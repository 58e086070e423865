package io.gofka.backup.run;

import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition;
import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.mirror.copy.CopyLag;
import io.gofka.mirror.copy.CopyStep;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.mirror.copy.MirroredPartition;
import io.gofka.mirror.copy.PendingStep;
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
 */
final class PartitionCopy {
  private static final int MAX_RESTARTS = 3;
  private static final String MISSED_DELETIONS =
      "The copy took longer than delete.retention.ms or met an election, and may have missed a tombstone or the end of a transaction.";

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

  /** A new leader's high watermark may lag behind an offset that the round has seen. */
  void mustReach(long offset) {
    targetOffset = offset;
  }

  /** Carries out local steps, and returns the next step at the source if one is due. */
  Optional<PendingStep> next() {
    while (!hasEnded()) {
      CopyStep step = rules.next(clock.nowMs()).orElse(null);
      if (step instanceof CopyStep.Fetch && hasAll()) {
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
        && (cleaning.isCompacted() ? lag.isCaughtUp() : lag.completeAtMs().isPresent());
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
    if (step instanceof CopyStep.FindEnd) {
      rules.onLocalLog(
          saved.startOffset(), saved.startOffset(), saved.endOffset(), saved.lastBatch());
    } else if (step instanceof CopyStep.Align) {
      restart("The cluster has lost records that earlier points have.");
    } else if (step instanceof Append && isEarlierPointUnchecked()) {
      beginAgain();
    } else if (step instanceof Append append) {
      append(piece(append));
      rules.onDone();
    } else if (step instanceof MoveStart move) {
      moveStart(move);
      rules.onDone();
    } else if (step instanceof CopyStep.ReportUnsure report) {
      doubt(report.next());
    } else if (step instanceof Stop stop && stop.reason() == StopReason.DIVERGED) {
      restart("The cluster has lost records that earlier points have.");
    } else {
      problem = ((Stop) step).detail();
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

  private void append(Piece piece) {
    List<RecordBatch> batches = piece.batches();
    saved = saved.endingWith(BatchHeader.of(batches.get(batches.size() - 1)));
    passes.onCopied(batches);
    unpacked.add(piece);
    unpackedBytes += piece.records().readableBytes();
    copiedBytes += piece.records().readableBytes();
  }

  private void moveStart(MoveStart move) {
    if (rules.losesRecords(move)) {
      onWarning.accept(
          "The cluster deleted the offsets %s to %s of %s before they were copied."
              .formatted(move.logEndOffset(), move.logStartOffset() - 1, id.topicPartition()));
    }
    if (move.logStartOffset() > move.logEndOffset()) {
      var unused = takeUnpacked();
      saved = SavedPartition.empty(move.logStartOffset(), saved.completeAtMs());
      firstOffset = move.logStartOffset();
    } else {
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
    passes.onNextPass();
    var unused = takeUnpacked();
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
