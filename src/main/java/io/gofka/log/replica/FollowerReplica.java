package io.gofka.log.replica;

import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.replica.FollowerMessage.Acked;
import io.gofka.log.replica.FollowerMessage.Follow;
import io.gofka.log.replica.FollowerMessage.Unfollow;
import io.gofka.log.replica.LeaderMessage.Diverged;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.replica.LeaderMessage.Refused;
import io.gofka.log.replica.LeaderMessage.Watermark;
import io.gofka.metadata.image.TierPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Follows the leader of one partition during one leader epoch: truncates this log until it is a
 * prefix of the leader's, then keeps up with the leader.
 *
 * <p>Confined to its owner's thread, without I/O or clock: the owner passes in each event with the
 * monotonic time (ms) at which it happened, and carries out the effects in order. The events read
 * the {@link ReplicaLog}.
 *
 * <p>The rules:
 *
 * <ul>
 *   <li>The log is truncated only by leader epochs, never to the high watermark (KIP-101, KIP-279),
 *       and only after an answer of the leader in the current session. It is given up as a whole
 *       when the leader finds that compaction has made the two logs incompatible.
 *   <li>As an exception, a gap after the {@linkplain ReplicaLog#comparableEndOffset comparable end}
 *       is removed before a session. Leader epochs don't show whether the leader has records in
 *       that gap.
 *   <li>The leader's high watermark is used only after the leader has confirmed that this log is a
 *       prefix of its own, and only up to this log's durable end (KAFKA-14704).
 *   <li>An offset is acknowledged only when the records below it are part of the log under this
 *       leader epoch, and durable if the topic requires that.
 *   <li>A log that knows a later leader epoch than the image is not changed: the image is outdated.
 *   <li>A tiered log never skips records without the producer state after them. It adopts the
 *       bucket's end when it is empty and below it, and when the leader's log begins too late for
 *       it, once the pointer has reached that start.
 * </ul>
 *
 * <p>States:
 *
 * <ul>
 *   <li>DISCONNECTED → PREPARING when there is a stream to the leader.
 *   <li>PREPARING (earlier appends finish, records are synced) → JOINING when {@code Follow} is
 *       sent, → TRUNCATING when it adopts or removes a gap.
 *   <li>JOINING → FOLLOWING when the leader accepts, → TRUNCATING when the logs have diverged, →
 *       PAUSING when it refuses.
 *   <li>TRUNCATING → PREPARING.
 *   <li>FOLLOWING → PREPARING when a push doesn't continue the log, → PAUSING when the leader
 *       refuses or the disk fails.
 *   <li>PAUSING → PREPARING after a back-off.
 *   <li>All but TRUNCATING → DISCONNECTED when the stream breaks.
 * </ul>
 */
public final class FollowerReplica {
  /** What the owner has to carry out, in the order given. */
  public sealed interface Effect {}

  /** A message for the leader. */
  public record Send(FollowerMessage message) implements Effect {}

  /**
   * Append the records, after all earlier ones. The owner calls {@link #onAppended} when they are
   * part of the log, otherwise {@link #onAppendFailed}.
   */
  public record Append(Pushed pushed) implements Effect {}

  /**
   * Truncate the log to {@code offset} or below, then call {@link #onTruncated}. Leader epochs that
   * begin there or later are removed even when no record is (KAFKA-10706).
   *
   * @param belowHighWatermark whether records are removed that were considered committed: only an
   *     unclean election can cause that
   */
  public record TruncateTo(long offset, boolean belowHighWatermark) implements Effect {}

  /** Delete the whole log and let it begin at {@code offset}, then call {@link #onTruncated}. */
  public record TruncateFullyAndStartAt(long offset) implements Effect {}

  /**
   * Set the whole log aside and let it begin at the pointer's next offset, with the bucket's
   * producer state. Then call {@link #onTruncated}, also when the bucket has failed.
   */
  public record Adopt(TierPointer pointer) implements Effect {}

  /**
   * Set the whole log aside, because with the leader's further records it might not give the same
   * value for each key as the leader's log; then call {@link #onTruncated}.
   */
  public record ReplicateAgain() implements Effect {}

  /** Records below are committed. */
  public record HighWatermarkAdvanced(long highWatermark) implements Effect {}

  /** The leader's log begins at this offset: records before it may be deleted. */
  public record LogStartAdvanced(long logStartOffset) implements Effect {}

  static final long FIRST_BACKOFF_MS = 20;
  static final long MAX_BACKOFF_MS = 1_000;

  /** Timeout for the leader's first answer; it doubles with each attempt. */
  static final long FIRST_JOIN_TIMEOUT_MS = 2_000;

  /**
   * Limit of that timeout: pushes that are already on the way to this broker may delay the answer.
   */
  static final long MAX_JOIN_TIMEOUT_MS = 16_000;

  /**
   * Interval in which the follower acknowledges its position even without new records, so that a
   * lost message can't leave leader and follower with different views for long.
   */
  static final long ACK_AT_LEAST_EVERY_MS = 5_000;

  private enum State {
    DISCONNECTED,
    PREPARING,
    JOINING,
    TRUNCATING,
    FOLLOWING,
    PAUSING
  }

  private final UUID topicId;
  private final int partition;
  private final int leaderEpoch;
  private final ReplicaLog log;
  private final LongSupplier sessions;
  private State state = State.DISCONNECTED;
  private boolean connected;
  private long session;
  private int appending;
  private long nextOffset;
  private long acknowledgedOffset;
  private long leaderHighWatermark = -1;
  private long leaderLogStartOffset = -1;
  private long highWatermark;
  private long reportedLogStart;
  private long adoptedOffset = -1;
  private final Backoff backoff = Backoff.withoutJitter(FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
  private final Backoff joinTimeout =
      Backoff.withoutJitter(FIRST_JOIN_TIMEOUT_MS, MAX_JOIN_TIMEOUT_MS);
  private OptionalLong deadlineMs = OptionalLong.empty();
  private Optional<OffsetAndEpoch> divergedAt = Optional.empty();

  /**
   * To be created when no append of an earlier role or leader epoch is in progress any more, and
   * the log has removed leader epochs that begin at its end: in such an epoch this replica has no
   * record, while other replicas may have records of another leader.
   *
   * @param sessions supplies a number above all earlier ones of this process
   */
  public FollowerReplica(
      UUID topicId, int partition, int leaderEpoch, ReplicaLog log, LongSupplier sessions) {
    this.topicId = topicId;
    this.partition = partition;
    this.leaderEpoch = leaderEpoch;
    this.log = log;
    this.sessions = sessions;
    this.highWatermark = log.highWatermark();
    this.reportedLogStart = log.logStartOffset();
  }

  // ---- events

  /** The stream to the leader's broker is open or closed. Initially it is closed. */
  public List<Effect> onStream(boolean up, long nowMs) {
    List<Effect> effects = new ArrayList<>(1);
    connected = up;
    if (state != State.TRUNCATING) {
      become(State.DISCONNECTED, OptionalLong.empty());
      maybePrepare(nowMs, effects);
    }
    return effects;
  }

  /** The leader has sent a message. */
  public List<Effect> onLeader(LeaderMessage message, long nowMs) {
    List<Effect> effects = new ArrayList<>(2);
    boolean inSession = state == State.JOINING || state == State.FOLLOWING;
    if (message.leaderEpoch() != leaderEpoch || message.session() != session || !inSession) {
      return effects; // Belongs to an earlier session or leader epoch.
    }
    switch (message) {
      case Pushed pushed -> {
        accepted(nowMs);
        onPushed(pushed, nowMs, effects);
      }
      case Watermark watermark -> {
        accepted(nowMs);
        onMarks(watermark.highWatermark(), watermark.logStartOffset(), nowMs, effects);
      }
      case Diverged diverged -> onDiverged(diverged, effects);
      case Refused refused -> onRefused(refused, nowMs, effects);
    }
    return effects;
  }

  /** The oldest {@link Append} is complete. */
  public List<Effect> onAppended(long nowMs) {
    return onAppended(1, nowMs);
  }

  /** The oldest {@code count} appends are complete, and share an acknowledgement. */
  public List<Effect> onAppended(int count, long nowMs) {
    if (appending < count) {
      throw new IllegalStateException("no append in progress for " + name());
    }
    appending -= count;
    return onDurable(nowMs);
  }

  /** More of the log is as durable as the topic requires. */
  public List<Effect> onDurable(long nowMs) {
    List<Effect> effects = new ArrayList<>(2);
    if (state == State.FOLLOWING && log.durableEndOffset() > acknowledgedOffset) {
      acknowledge(nowMs, effects);
    }
    advance(nowMs, effects);
    prepare(nowMs, effects);
    return effects;
  }

  /** An {@link Append} or a truncation was refused or has failed; all appends after it are void. */
  public List<Effect> onAppendFailed(long nowMs) {
    List<Effect> effects = new ArrayList<>(1);
    appending = 0;
    if (state == State.TRUNCATING) {
      backoff.useLongest();
      pause(nowMs);
    } else if (state == State.FOLLOWING) {
      effects.add(new Send(new Unfollow(topicId, partition, leaderEpoch, session)));
      backoff.useLongest(); // The same records will be pushed again and may well fail again.
      pause(nowMs);
    }
    prepare(nowMs, effects);
    return effects;
  }

  /** The truncation is complete; {@link ReplicaLog} shows its result. */
  public List<Effect> onTruncated(long nowMs) {
    if (state != State.TRUNCATING) {
      throw new IllegalStateException(name() + " is not being truncated, its state is " + state);
    }
    List<Effect> effects = new ArrayList<>(1);
    highWatermark = log.highWatermark();
    reportedLogStart = log.logStartOffset();
    become(State.DISCONNECTED, OptionalLong.empty());
    if (divergedAt.filter(position()::equals).isPresent()) {
      pause(nowMs); // The log is unchanged, so the leader would answer the same.
    } else {
      maybePrepare(nowMs, effects);
    }
    return effects;
  }

  /** To be called at {@link #deadlineMs}. */
  public List<Effect> onTick(long nowMs) {
    List<Effect> effects = new ArrayList<>(1);
    if (deadlineMs.isEmpty() || nowMs < deadlineMs.getAsLong()) {
      return effects;
    }
    switch (state) {
      case FOLLOWING -> acknowledge(nowMs, effects);
      case JOINING, PAUSING -> {
        become(State.DISCONNECTED, OptionalLong.empty());
        maybePrepare(nowMs, effects);
      }
      case DISCONNECTED, PREPARING, TRUNCATING -> deadlineMs = OptionalLong.empty();
    }
    return effects;
  }

  /** When {@link #onTick} is to be called. */
  public OptionalLong deadlineMs() {
    return deadlineMs;
  }

  /**
   * This broker stops following, or follows under another epoch. No event may be passed in after
   * this.
   */
  public List<Effect> stop() {
    List<Effect> effects = new ArrayList<>(1);
    if (state == State.JOINING || state == State.FOLLOWING) {
      effects.add(new Send(new Unfollow(topicId, partition, leaderEpoch, session)));
    }
    become(State.DISCONNECTED, OptionalLong.empty());
    return effects;
  }

  // ---- questions

  public int leaderEpoch() {
    return leaderEpoch;
  }

  /** Whether the leader has confirmed that this log is a prefix of its own. */
  public boolean isFollowing() {
    return state == State.FOLLOWING;
  }

  /** The last high watermark received from the leader in this session, -1 for none. */
  public long leaderHighWatermark() {
    return leaderHighWatermark;
  }

  // ---- begin a session

  private void become(State next, OptionalLong deadline) {
    state = next;
    deadlineMs = deadline;
  }

  private void pause(long nowMs) {
    long pauseMs = backoff.nextMs();
    become(
        connected ? State.PAUSING : State.DISCONNECTED,
        connected ? OptionalLong.of(nowMs + pauseMs) : OptionalLong.empty());
  }

  private void maybePrepare(long nowMs, List<Effect> effects) {
    if (connected && log.latestEpoch() <= leaderEpoch) {
      become(State.PREPARING, OptionalLong.empty());
      prepare(nowMs, effects);
    }
  }

  /** Sends {@code Follow} as soon as no append is in progress and the log is durable. */
  private void prepare(long nowMs, List<Effect> effects) {
    if (state != State.PREPARING || appending > 0) {
      return;
    }
    long endOffset = log.logEndOffset();
    if (log.comparableEndOffset() < endOffset) {
      becomeTruncating();
      effects.add(new TruncateTo(log.comparableEndOffset(), false));
      return;
    }
    // A log that has just adopted joins the leader, or it might chase the pointer forever.
    if (endOffset == log.logStartOffset()
        && endOffset != adoptedOffset
        && log.pointer().filter(pointer -> endOffset < pointer.nextOffset()).isPresent()) {
      adopt(effects);
      return;
    }
    if (log.durableEndOffset() < log.logEndOffset()) {
      return;
    }
    session = sessions.getAsLong();
    nextOffset = log.logEndOffset();
    acknowledgedOffset = nextOffset;
    leaderHighWatermark = -1;
    leaderLogStartOffset = -1;
    become(State.JOINING, OptionalLong.of(nowMs + joinTimeout.nextMs()));
    effects.add(
        new Send(
            new Follow(
                topicId,
                partition,
                leaderEpoch,
                session,
                nextOffset,
                log.lastRecordEpoch(),
                log.logStartOffset(),
                log.replacingEndOffset())));
  }

  private void accepted(long nowMs) {
    if (state == State.JOINING) {
      backoff.reset();
      joinTimeout.reset();
      divergedAt = Optional.empty();
      become(State.FOLLOWING, OptionalLong.of(nowMs + ACK_AT_LEAST_EVERY_MS));
    }
  }

  // ---- truncate the log

  private void onDiverged(Diverged diverged, List<Effect> effects) {
    if (state != State.JOINING) {
      return; // A leader doesn't take back within a session that the logs match.
    }
    becomeTruncating();
    if (diverged.end().equals(Diverged.NOTHING_IN_COMMON)) {
      effects.add(new ReplicateAgain());
      return;
    }
    long offset = cutAt(diverged.end());
    effects.add(new TruncateTo(offset, offset < log.highWatermark()));
  }

  /** The end of the last record that both logs can have in common. Source: KIP-279. */
  private long cutAt(OffsetAndEpoch leaderEnd) {
    long offset = leaderEnd.offset();
    Optional<OffsetAndEpoch> own = log.epochEnd(leaderEnd.leaderEpoch());
    if (own.isPresent()) {
      offset =
          own.get().leaderEpoch() == leaderEnd.leaderEpoch()
              ? Math.min(offset, own.get().offset())
              // This log lacks that epoch: the next session compares its earlier ones.
              : own.get().offset();
    }
    return Math.min(offset, log.logEndOffset());
  }

  private void becomeTruncating() {
    divergedAt = Optional.of(position());
    become(State.TRUNCATING, OptionalLong.empty());
  }

  private OffsetAndEpoch position() {
    return new OffsetAndEpoch(log.logEndOffset(), log.lastRecordEpoch());
  }

  private void onRefused(Refused refused, long nowMs, List<Effect> effects) {
    // If only the leader knows that, the follower waits for its image.
    boolean isTiered =
        refused.error() == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE || log.pointer().isPresent();
    boolean beginsElsewhere =
        (refused.error() == ErrorCode.OFFSET_OUT_OF_RANGE
                || refused.error() == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE)
            && state == State.JOINING
            && refused.logStartOffset() >= 0
            // Records are deleted only if the leader has none of them any more.
            && (refused.logStartOffset() >= log.logEndOffset() || log.lastRecordEpoch() < 0);
    if (beginsElsewhere && !isTiered) {
      becomeTruncating();
      effects.add(new TruncateFullyAndStartAt(refused.logStartOffset()));
    } else if (beginsElsewhere && mayAdopt(refused.logStartOffset())) {
      adopt(effects);
    } else {
      pause(nowMs);
    }
  }

  /** A log that already begins at the pointer would only risk its producer state in a crash. */
  private boolean mayAdopt(long leaderStartOffset) {
    long offset = log.pointer().map(TierPointer::nextOffset).orElse(-1L);
    return offset >= leaderStartOffset && offset != log.logStartOffset();
  }

  private void adopt(List<Effect> effects) {
    TierPointer pointer = log.pointer().orElseThrow();
    adoptedOffset = pointer.nextOffset();
    becomeTruncating();
    effects.add(new Adopt(pointer));
  }

  // ---- within a session

  /** A tiered log has caught up with the leader's start, for which DeleteRecords may be waiting. */
  public List<Effect> onLogStartMoved(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (state == State.FOLLOWING) {
      acknowledge(nowMs, effects);
    }
    return effects;
  }

  private void onPushed(Pushed pushed, long nowMs, List<Effect> effects) {
    boolean known = pushed.endOffset() <= nextOffset;
    if (!known && (pushed.fromOffset() != nextOffset || !pushed.records().isReadable())) {
      // Records are missing before this push. Appends in progress remain valid.
      become(State.PREPARING, OptionalLong.empty());
      prepare(nowMs, effects);
      return;
    }
    if (!known) {
      nextOffset = pushed.endOffset();
      appending++;
      effects.add(new Append(pushed));
    }
    onMarks(pushed.highWatermark(), pushed.logStartOffset(), nowMs, effects);
  }

  private void onMarks(
      long itsHighWatermark, long itsLogStartOffset, long nowMs, List<Effect> effects) {
    leaderHighWatermark = Math.max(leaderHighWatermark, itsHighWatermark);
    leaderLogStartOffset = Math.max(leaderLogStartOffset, itsLogStartOffset);
    advance(nowMs, effects);
  }

  private void advance(long nowMs, List<Effect> effects) {
    long committed = Math.min(leaderHighWatermark, log.durableEndOffset());
    if (committed > highWatermark) {
      highWatermark = committed;
      effects.add(new HighWatermarkAdvanced(committed));
    }
    // Reported once. Before that, the offset may have to wait for appends in progress.
    if (state == State.FOLLOWING
        && leaderLogStartOffset > reportedLogStart
        && leaderLogStartOffset <= highWatermark) {
      reportedLogStart = leaderLogStartOffset;
      effects.add(new LogStartAdvanced(leaderLogStartOffset));
      acknowledge(nowMs, effects);
    }
  }

  private void acknowledge(long nowMs, List<Effect> effects) {
    deadlineMs = OptionalLong.of(nowMs + ACK_AT_LEAST_EVERY_MS);
    acknowledgedOffset = log.durableEndOffset();
    // A tiered log follows at once only as far as its pointer's start.
    long deletedEnd =
        log.pointer().isEmpty()
            ? reportedLogStart
            : Math.min(reportedLogStart, log.pointer().get().startOffset());
    effects.add(
        new Send(
            new Acked(
                topicId,
                partition,
                leaderEpoch,
                session,
                acknowledgedOffset,
                Math.max(deletedEnd, log.logStartOffset()))));
  }

  private String name() {
    return topicId + "-" + partition;
  }
}
