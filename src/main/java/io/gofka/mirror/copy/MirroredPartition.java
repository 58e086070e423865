package io.gofka.mirror.copy;

import io.gofka.common.Uuids;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.mirror.copy.CopyStep.Align;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.AtSource;
import io.gofka.mirror.copy.CopyStep.End;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.mirror.copy.CopyStep.FindEnd;
import io.gofka.mirror.copy.CopyStep.FindLeader;
import io.gofka.mirror.copy.CopyStep.FindRange;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.ReportEnd;
import io.gofka.mirror.copy.CopyStep.ReportUnsure;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.mirror.copy.SourceBatches.Rest;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The rules of one mirrored partition in one local leader epoch; a new epoch gets a new instance.
 * Confined to one thread, without I/O or clock; times are monotonic. The owner takes a step from
 * {@link #next}, carries it out, and answers it with exactly one event.
 *
 * <p>Fetches name the source's leader epoch, so the source refuses them after any election. After
 * each failure, and in each new instance, the last local batch is fetched again and compared before
 * anything is appended: by its header, or by its records if the source's header differs. If either
 * cluster has removed that batch, mirroring continues without the comparison, and a topic that the
 * source compacts is reported as unsure if the source may have had an election. The local log is
 * never truncated, because the source may no longer have its records.
 *
 * <p>The steps follow the topic's state: COPYING fetches and appends, ENDING ends and reports,
 * STOPPED and PROMOTED do nothing.
 */
public final class MirroredPartition {
  /** The pause after a failed step. */
  public static final long RETRY_MS = 250;

  /**
   * A source broker with old metadata may deny a topic, or answer from an old leader's shorter log.
   * Stopping is final, so the source has to say the same for this long.
   */
  public static final long CONFIRM_MS = 10_000;

  private static final String BELOW_MIN_ISR =
      "A partition has fewer in-sync replicas here than min.insync.replicas. Start the brokers that"
          + " are down.";

  /** How the local log relates to that of the source's leader. */
  private enum Overlap {
    /** The next fetch asks for the last local batch. */
    UNCHECKED,
    /**
     * The source's high watermark is below the local end, as a new leader's may be for a while. The
     * next fetch asks at the local end, which is out of range only if records are lost.
     */
    SOURCE_BEHIND,
    CHECKED
  }

  private record Suspicion(StopReason reason, long sinceMs) {}

  private final int index;
  private final UUID sourceTopicId;
  private final SourceProgress source = new SourceProgress();
  private final TrailingGap gap = new TrailingGap();
  private final MissedDeletions missedDeletions = new MissedDeletions();

  private State state = State.COPYING;
  private boolean isCompacted;
  private boolean isPaused;

  private boolean knowsLog;
  private long logStartOffset;
  private long logEndOffset;
  private long localStartOffset;
  private Optional<BatchHeader> lastBatch = Optional.empty();

  // Each of these is null for none.
  private SourceLeader leader;
  private Suspicion suspicion;
  private CopyStep inFlight;
  private CopyStep decided;
  private BatchHeader appended;

  private Overlap overlap = Overlap.UNCHECKED;
  private Optional<BatchHeader> uncomparedBatch = Optional.empty();

  /** The source's leader epoch at the last comparison or append. No election precedes epoch 0. */
  private int comparedEpoch;

  /** The source's start, if this leader has said that it lies beyond the local end; otherwise 0. */
  private long resumeOffset;

  /** Whether the source has answered a fetch since the last failure. */
  private boolean isAnswering;

  /** Whether the last local batch was fetched since the last failure. */
  private boolean hasAppended;

  /** Whether the source is known to have had offset 0 while this log was copied. */
  private boolean sawFirstOffset;

  /** Whether the controller has accepted the stop or the end. */
  private boolean isFinished;

  private long askedAtMs;
  private long retryAtMs = Long.MIN_VALUE;
  private String problem = "";

  /**
   * @param index of the partition, for messages
   * @param sourceTopicId zero if the source had no topic ids when the copy began
   */
  public MirroredPartition(int index, UUID sourceTopicId) {
    this.index = index;
    this.sourceTopicId = sourceTopicId;
  }

  /** A topic that leaves COPYING doesn't wait for the source, and ignores its late answer. */
  public void onTopic(State next, boolean compacted) {
    isCompacted = compacted;
    if (next != state) {
      state = next;
      decided = null;
      isFinished = false;
      retryAtMs = Long.MIN_VALUE;
      inFlight = inFlight instanceof AtSource ? null : inFlight;
    }
  }

  /**
   * @param accountedUntilMs the topic's time in the metadata, converted to the monotonic clock
   */
  public void onDeleteRetention(long deleteRetentionMs, long accountedUntilMs) {
    missedDeletions.onTopic(deleteRetentionMs, accountedUntilMs);
  }

  /** Nothing is fetched below {@code min.insync.replicas}, unless followers need it to catch up. */
  public void onPaused(boolean paused) {
    isPaused = paused;
    suspicion = paused ? null : suspicion;
  }

  /** Empty while a step is unanswered, during a pause, and when nothing is left to do. */
  public Optional<CopyStep> next(long nowMs) {
    if (inFlight != null || isFinished || nowMs < retryAtMs) {
      return Optional.empty();
    }
    askedAtMs = nowMs;
    if (decided != null) {
      inFlight = decided;
      decided = null;
    } else if (state == State.ENDING) {
      inFlight = new End();
    } else if (state == State.COPYING && (!isPaused || !knowsLog || endsInAGap())) {
      inFlight = copyStep(nowMs);
    }
    return Optional.ofNullable(inFlight);
  }

  private CopyStep copyStep(long nowMs) {
    if (!knowsLog) {
      return new FindEnd();
    }
    if (leader == null) {
      return new FindLeader();
    }
    long start = Math.min(source.logStartOffset(), logEndOffset);
    if (isConfirmed() && start > logStartOffset && !isPaused) {
      return new MoveStart(logEndOffset, start);
    }
    return new Fetch(
        leader,
        mustCompare() ? comparedOffset() : Math.max(logEndOffset, resumeOffset),
        gap.needsConfirmation(nowMs));
  }

  /**
   * A closed gap is fetched from its start, so that a batch of the source in it stops the topic.
   */
  private long comparedOffset() {
    return endsInAClosedGap() ? lastBatch.get().baseOffset() : lastBatch.get().lastOffset();
  }

  private boolean endsInAClosedGap() {
    return lastBatch.filter(TrailingGap::isClosingBatch).isPresent();
  }

  /**
   * Whether the log end offset lies beyond the last batch. That happens when a segment begins after
   * a gap, and a power failure loses its first batch. No follower can reach such an end, so the ISR
   * would never grow and end the pause.
   */
  private boolean endsInAGap() {
    long start = Math.max(logStartOffset, localStartOffset);
    return logEndOffset > lastBatch.map(batch -> batch.lastOffset() + 1).orElse(start);
  }

  private boolean mustCompare() {
    return overlap == Overlap.UNCHECKED && lastBatch.isPresent();
  }

  private boolean isConfirmed() {
    return isAnswering && (overlap == Overlap.CHECKED || gap.isConfirmed());
  }

  /**
   * @param localStart records before it are only in the bucket
   * @param last empty when the log has no records, ends with a filler, or has offsets but no batch
   *     on the local disk
   */
  public void onLocalLog(long start, long localStart, long end, Optional<BatchHeader> last) {
    inFlight = null;
    knowsLog = true;
    logStartOffset = start;
    localStartOffset = localStart;
    logEndOffset = end;
    lastBatch = last;
  }

  public void onLeader(SourceLeader found, long nowMs) {
    if (!takeSourceStep()) {
      return;
    }
    UUID id = found.topicId();
    if (!id.equals(sourceTopicId) && !id.equals(Uuids.ZERO) && !sourceTopicId.equals(Uuids.ZERO)) {
      suspect(StopReason.DELETED, "The topic was created again at the source.", nowMs);
      return;
    }
    leader = found;
    if (suspicion != null && suspicion.reason == StopReason.DELETED) {
      suspicion = null;
    }
  }

  /**
   * One broker of the source lacks the topic or this partition. That broker's metadata may be old,
   * so the step is repeated until the mirror's manager has asked every broker, or a backup gives
   * up. A topic without an id stops here, because a later topic of the same name could pass for it.
   */
  public void onTopicMissing(long nowMs) {
    if (!takeSourceStep()) {
      return;
    }
    String cause = "The source lacks the topic, or its partition " + index + ".";
    if (sourceTopicId.equals(Uuids.ZERO)) {
      suspect(StopReason.DELETED, cause, nowMs);
    } else {
      suspicion = null;
      retry(cause, nowMs);
    }
  }

  public void onOutOfRange() {
    if (takeSourceStep()) {
      isAnswering = false;
      decided = new FindRange(leader);
    }
  }

  public void onRange(long earliest, long latest, long nowMs) {
    if (!takeSourceStep()) {
      return;
    }
    if (latest < logEndOffset) {
      String there = "Partition " + index + " ends at offset " + latest + " at the source";
      suspect(StopReason.DIVERGED, there + ", and at " + logEndOffset + " here.", nowMs);
    } else if (earliest > (mustCompare() ? comparedOffset() : logEndOffset)) {
      overlap = Overlap.CHECKED; // The source has deleted what could be compared.
      resumeOffset = earliest;
      source.onAnswer(earliest, latest, askedAtMs, nowMs);
    } else {
      retry("The source has refused an offset within its range.", nowMs);
    }
  }

  /**
   * @param records from reader index to writer index; must stay readable until the {@link Append}
   *     that follows is answered
   */
  public void onFetched(long start, long highWatermark, ByteBuf records, long nowMs) {
    if (!(inFlight instanceof Fetch fetch)) {
      return;
    }
    inFlight = null;
    SourceBatches batches = SourceBatches.of(records, fetch.offset(), highWatermark);
    if (batches.whole().isEmpty() && batches.rest() != Rest.NONE) {
      String place = "At offset " + fetch.offset() + " of partition " + index;
      retry(place + ", the source has sent a corrupt batch.", nowMs);
      return;
    }
    if (fetch.offset() > Math.max(logEndOffset, start)) {
      retry("The source's start has moved back.", nowMs); // The answer lacks the records before.
      return;
    }
    source.onAnswer(start, highWatermark, askedAtMs, nowMs);
    isAnswering = true;
    sawFirstOffset |= start == 0;
    problem = "";
    // Without compaction, an empty answer may be a read from the source's bucket that took too
    // long.
    boolean mayEndInAGap =
        (isCompacted || (mustCompare() && endsInAClosedGap())) && highWatermark >= logEndOffset;
    if (mayEndInAGap && !records.isReadable() && fetch.offset() < highWatermark) {
      gap.onEmptyAnswer(fetch, highWatermark, nowMs);
    } else {
      gap.forget();
    }
    if (overlap == Overlap.SOURCE_BEHIND) {
      overlap = Overlap.UNCHECKED;
      suspicion = null;
    } else if (gap.isConfirmed()) {
      closeGap(nowMs);
    } else if (!mustCompare()) {
      copy(batches.whole(), nowMs);
    } else if (!batches.whole().isEmpty()) {
      compare(lastBatch.get(), batches.whole(), nowMs);
    } else if (highWatermark < logEndOffset) {
      overlap = Overlap.SOURCE_BEHIND;
    }
  }

  private void compare(BatchHeader local, List<RecordBatch> batches, long nowMs) {
    RecordBatch first = batches.get(0);
    if (SourceBatches.isSame(local, first)) {
      comparedEpoch = leader.epoch();
    } else if (first.baseOffset() > local.lastOffset() || local.lastOffset() < logStartOffset) {
      uncomparedBatch = Optional.of(local);
    } else {
      decided = new Align(logEndOffset, OptionalLong.of(local.lastOffset()), batches);
      return;
    }
    copy(batches.stream().dropWhile(batch -> batch.nextOffset() <= logEndOffset).toList(), nowMs);
  }

  public void onAligned(Alignment alignment, long nowMs) {
    inFlight = null;
    if (state != State.COPYING) {
      return;
    }
    if (alignment.match() == Alignment.Match.DIFFERENT) {
      stopAsDiverged(comparedOffset());
      return;
    }
    if (alignment.match() == Alignment.Match.SAME) {
      comparedEpoch = leader.epoch();
    } else if (alignment.match() == Alignment.Match.UNKNOWN) {
      uncomparedBatch = lastBatch;
    }
    copy(alignment.following(), nowMs);
  }

  private void copy(List<RecordBatch> batches, long nowMs) {
    overlap = Overlap.CHECKED;
    suspicion = null;
    long start = source.logStartOffset();
    if (batches.isEmpty()) {
      // If the source has records, its start may lie inside a batch that it had no room for.
      if (start > logEndOffset && start >= source.highWatermark()) {
        skipTo(start);
      }
      source.onCopied(logEndOffset);
      return;
    }
    long baseOffset = batches.get(0).baseOffset();
    Optional<RecordBatch> filler = batches.stream().filter(Filler::is).findFirst();
    if (baseOffset < logEndOffset) {
      // A batch also has its records before the source's start, which no fetch could ask for.
      OptionalLong compared =
          lastBatch.filter(last -> !hasAppended).stream()
              .mapToLong(BatchHeader::lastOffset)
              .filter(last -> last >= Math.max(baseOffset, logStartOffset))
              .findAny();
      decided = new Align(logEndOffset, compared, batches);
    } else if (filler.isPresent()) {
      // The source is a mirror that skips. Appended, its filler would commit open transactions.
      skipTo(filler.get().nextOffset());
    } else if (Math.min(start, baseOffset) > logEndOffset) {
      skipTo(Math.min(start, baseOffset));
    } else {
      append(batches, nowMs);
    }
  }

  private void closeGap(long nowMs) {
    suspicion = null;
    if (source.logStartOffset() > logEndOffset) {
      skipTo(source.logStartOffset());
    } else if (source.highWatermark() > logEndOffset) {
      ByteBuf closing = TrailingGap.closingBatch(logEndOffset, source.highWatermark());
      append(List.of(new RecordBatch(closing, 0)), nowMs);
      overlap = Overlap.UNCHECKED;
    } else {
      source.onCopied(logEndOffset);
    }
  }

  private void append(List<RecordBatch> batches, long nowMs) {
    var append = new Append(logEndOffset, SourceBatches.slice(batches));
    appended = BatchHeader.of(batches.get(batches.size() - 1));
    boolean isEmpty = logStartOffset == logEndOffset;
    missedDeletions.onComplete(isEmpty ? askedAtMs : source.completeAskedAtMs());
    boolean isUnsure =
        !isEmpty
            && (mayHaveDiverged() || missedDeletions.arePossible(logEndOffset, batches, nowMs));
    decided = isUnsure ? new ReportUnsure(append) : append;
  }

  /**
   * Whether compaction may hide that the source has lost local records in an election. A removed
   * last batch shows compaction also where the copy lacks the source's {@code cleanup.policy}. So
   * does a tiered log that has offsets but no batch on the local disk.
   */
  private boolean mayHaveDiverged() {
    boolean isOnlyAGap = lastBatch.isEmpty() && logStartOffset < localStartOffset;
    return (isCompacted || uncomparedBatch.isPresent() || isOnlyAGap)
        && leader.epoch() != comparedEpoch
        && source.logStartOffset() < logEndOffset;
  }

  private void skipTo(long offset) {
    decided = new MoveStart(logEndOffset, offset);
  }

  /**
   * Whether the step skips records that should have been copied; the controller has to count them
   * before it is carried out. What the source deleted before the mirror began is no loss.
   */
  public boolean losesRecords(CopyStep step) {
    return step instanceof MoveStart move
        && move.logStartOffset() > move.logEndOffset()
        && (move.logEndOffset() > 0 || sawFirstOffset);
  }

  /** A local step, or one at the controller, has succeeded. */
  public void onDone() {
    CopyStep done = inFlight;
    inFlight = null;
    problem = "";
    switch (done) {
      case Append _ -> {
        comparedEpoch = leader.epoch();
        hasAppended = true;
        lastBatch = Optional.of(appended);
        logEndOffset = appended.lastOffset() + 1;
        source.onCopied(logEndOffset);
      }
      case MoveStart move -> {
        logStartOffset = move.logStartOffset();
        if (logStartOffset > logEndOffset) {
          logEndOffset = logStartOffset;
          lastBatch = Optional.empty();
        }
      }
      case ReportUnsure(Append next) -> decided = state == State.COPYING ? next : null;
      case End _ when state == State.ENDING -> decided = new ReportEnd();
      case ReportEnd _ -> isFinished = true;
      case End _, Stop _, AtSource _, FindEnd _, Align _ -> isFinished = state != State.ENDING;
      case null -> isFinished = state != State.ENDING;
    }
  }

  /**
   * A step has failed, or its outcome is unknown. For a fetch, this includes a broken connection, a
   * lost session, and every error but OFFSET_OUT_OF_RANGE.
   *
   * @param cause a sentence for the status
   */
  public void onFailed(CopyStep step, String cause, long nowMs) {
    if (!step.equals(inFlight)) {
      return;
    }
    inFlight = null;
    suspicion = null;
    retry(cause, nowMs);
    if (step instanceof Append || step instanceof MoveStart || step instanceof Align) {
      knowsLog = false;
    } else if (step instanceof Stop ? state == State.COPYING : step instanceof ReportEnd) {
      decided = step;
    }
  }

  /** The step in flight stays unanswered for now; the status shows the cause. */
  void onHeldBack(String cause) {
    problem = cause;
    isAnswering = false;
  }

  /** Returns false for an answer that came after the topic left COPYING. */
  private boolean takeSourceStep() {
    boolean isExpected = inFlight instanceof AtSource;
    inFlight = isExpected ? null : inFlight;
    return isExpected;
  }

  private void retry(String cause, long nowMs) {
    problem = cause;
    retryAtMs = nowMs + RETRY_MS;
    leader = null;
    overlap = Overlap.UNCHECKED;
    hasAppended = false;
    resumeOffset = 0;
    gap.forget();
    isAnswering = false;
  }

  private void suspect(StopReason reason, String detail, long nowMs) {
    if (suspicion == null || suspicion.reason != reason) {
      suspicion = new Suspicion(reason, nowMs);
    }
    if (nowMs - suspicion.sinceMs >= CONFIRM_MS) {
      stop(reason, detail);
    } else {
      retry(detail, nowMs);
    }
  }

  private void stopAsDiverged(long offset) {
    stop(
        StopReason.DIVERGED,
        "At offset " + offset + " of partition " + index + ", the source has another batch.");
  }

  private void stop(StopReason reason, String detail) {
    decided = new Stop(reason, detail);
    problem = detail;
    isAnswering = false;
  }

  boolean awaits(CopyStep step) {
    return step.equals(inFlight);
  }

  boolean isWriting() {
    return inFlight instanceof Append
        || inFlight instanceof Align
        || inFlight instanceof ReportUnsure
        || inFlight instanceof MoveStart;
  }

  int appendingBytes() {
    CopyStep step = inFlight instanceof ReportUnsure report ? report.next() : inFlight;
    if (step instanceof Align align) {
      return align.fetched().stream().mapToInt(RecordBatch::sizeInBytes).sum();
    }
    return step instanceof Append append ? append.records().readableBytes() : 0;
  }

  /** The last local batch that wasn't compared, because the source's cleaner had removed it. */
  public Optional<BatchHeader> uncomparedBatch() {
    return uncomparedBatch;
  }

  /** As in the source's last answer; 0 before the first answer. */
  public long sourceStartOffset() {
    return source.logStartOffset();
  }

  public CopyLag lag() {
    String why = isPaused ? BELOW_MIN_ISR : problem;
    return source.lag(logEndOffset, state == State.COPYING && isConfirmed(), why);
  }
}
