package io.gofka.metadata.raft.core;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Snapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The leader's view of another replica's progress, in the leader's term. Modes and transitions:
 *
 * <ul>
 *   <li>PROBE: it is not known where the logs diverge. One append at a time; its rejection moves
 *       {@link #next} back. An accepted append leads to REPLICATE.
 *   <li>REPLICATE: appends are sent without waiting for answers, up to a limit. A rejection
 *       (something got lost) leads back to PROBE.
 *   <li>SNAPSHOT: the leader no longer has the entries that the replica needs, and sends the
 *       snapshot in chunks. When the replica has stored it, this leads to PROBE.
 * </ul>
 *
 * <p>{@link #match} decreases only if the replica {@linkplain #hasLostEntries has lost entries}:
 * within a term, the leader only appends, and a follower neither truncates matching entries nor
 * acknowledges entries that aren't durable. Therefore replies may be late, duplicated and out of
 * order.
 */
final class Progress {
  enum Mode {
    PROBE,
    REPLICATE,
    SNAPSHOT
  }

  final String nodeId;

  private Mode mode = Mode.PROBE;
  private long match = -1;

  /** The first round that begins after {@link #match} last rose. */
  private long roundAfterMatch = Long.MAX_VALUE;

  private long next;
  private boolean probing;
  private final Deque<Long> inflight = new ArrayDeque<>();
  private Optional<ReplicaKey> key;
  private Optional<HostPort> address = Optional.empty();
  private boolean formed;
  private long lastContactMs;
  private boolean heard;
  private long caughtUpMs = QuorumState.NEVER_MS;
  private long leaderEndAtLastContact;
  private long round;
  private long commitSent = -1;
  private Snapshot sending;
  private long chunkOffset;
  private long chunkSentMs;
  private boolean chunkInFlight;

  /**
   * @param nowMs start of the time without contact
   */
  Progress(String nodeId, Optional<ReplicaKey> key, long next, long nowMs) {
    this.nodeId = nodeId;
    this.key = key;
    this.next = next;
    this.lastContactMs = nowMs;
  }

  Mode mode() {
    return mode;
  }

  /** Last entry that the replica has on disk and that matches the leader's log; -1 for none. */
  long match() {
    return match;
  }

  /** The next entry to send. */
  long next() {
    return next;
  }

  /** Empty for a voter that is not bound to a directory and has not answered yet. */
  Optional<ReplicaKey> key() {
    return key;
  }

  Optional<HostPort> address() {
    return address;
  }

  /** Whether the replica's directory took part in forming the quorum. */
  boolean formed() {
    return formed;
  }

  long lastContactMs() {
    return lastContactMs;
  }

  boolean heard() {
    return heard;
  }

  long caughtUpMs() {
    return caughtUpMs;
  }

  /** Latest heartbeat round that the replica has confirmed. */
  long round() {
    return round;
  }

  void at(HostPort newAddress) {
    address = Optional.of(newAddress);
  }

  /**
   * It answered.
   *
   * @param leaderEnd index that the leader's next entry gets
   */
  void onContact(ReplicaKey from, boolean fromFormed, long leaderEnd, long nowMs) {
    key = Optional.of(from);
    formed = fromFormed;
    if (match + 1 >= leaderEnd) {
      caughtUpMs = nowMs;
    } else if (heard && match + 1 >= leaderEndAtLastContact) {
      // Under constant load, a follower never has the whole log; the log end at its last contact is
      // enough.
      caughtUpMs = Math.max(caughtUpMs, lastContactMs);
    }
    leaderEndAtLastContact = leaderEnd;
    lastContactMs = nowMs;
    heard = true;
  }

  void onRound(long confirmed) {
    round = Math.max(round, confirmed);
  }

  /**
   * The replica has all entries up to this one. Late and repeated acknowledgements have no effect.
   *
   * @param nextRound of the leader's next heartbeat
   */
  void onMatch(long index, long nextRound) {
    if (index > match) {
      roundAfterMatch = nextRound;
    }
    match = Math.max(match, index);
    next = Math.max(next, match + 1);
    while (!inflight.isEmpty() && inflight.element() <= match) {
      inflight.remove();
    }
    if (mode == Mode.SNAPSHOT && match >= sending.meta().index()) {
      becomeProbe(match + 1);
    }
    if (mode == Mode.PROBE) {
      probing = false;
      if (match + 1 >= next) {
        mode = Mode.REPLICATE;
        inflight.clear();
      }
    }
  }

  /**
   * Whether a rejection has new information. It has none when it is late, or when it rejects only
   * the term of the append and not the log (then it has no round).
   */
  boolean isNews(RaftMessage.AppendRejected rejected) {
    boolean late = rejected.prevIndex() <= match || rejected.round() == 0;
    if (late || mode == Mode.SNAPSHOT) {
      return false;
    }
    return mode == Mode.REPLICATE || rejected.prevIndex() == next - 1;
  }

  /**
   * Whether the replica lacks an entry that it has acknowledged, because it has started from an
   * earlier copy of its disk. A late rejection can't have a round that began after the
   * acknowledgement arrived.
   */
  boolean hasLostEntries(RaftMessage.AppendRejected rejected) {
    return rejected.prevIndex() <= match && rejected.round() >= roundAfterMatch;
  }

  /** Nothing is known to match any more; starts probing at an entry. */
  void startOver(long from) {
    match = -1;
    becomeProbe(from);
  }

  /** Starts probing at an entry, but after the entries that are known to match. */
  void becomeProbe(long from) {
    mode = Mode.PROBE;
    next = Math.max(match + 1, from);
    probing = false;
    inflight.clear();
    sending = null;
  }

  void becomeSnapshot(Snapshot snapshot) {
    mode = Mode.SNAPSHOT;
    sending = snapshot;
    chunkOffset = 0;
    chunkInFlight = false;
    inflight.clear();
  }

  /** Whether an append may leave now. */
  boolean maySend(int maxInflight) {
    return mode == Mode.REPLICATE ? inflight.size() < maxInflight : mode == Mode.PROBE && !probing;
  }

  /** Allows another probe although the last one has no answer: it may be lost. */
  void retryProbe() {
    probing = false;
  }

  void onSent(RaftMessage.AppendRequest request) {
    commitSent = Math.max(commitSent, request.commitIndex());
    if (mode == Mode.PROBE) {
      probing = true;
    } else if (mode == Mode.REPLICATE && !request.entries().isEmpty()) {
      next = request.lastIndex() + 1;
      inflight.add(request.lastIndex());
    }
  }

  /** Commit index that was last sent to it. */
  long commitSent() {
    return commitSent;
  }

  Snapshot sending() {
    return sending;
  }

  /** Whether to send a snapshot chunk: none is in flight, or the last one is probably lost. */
  boolean chunkDue(long retryMs, long nowMs) {
    return mode == Mode.SNAPSHOT && (!chunkInFlight || nowMs - chunkSentMs >= retryMs);
  }

  long chunkOffset() {
    return chunkOffset;
  }

  void onChunkSent(long nowMs) {
    chunkInFlight = true;
    chunkSentMs = nowMs;
  }

  /**
   * The replica needs the chunk at this offset; late answers about another snapshot are ignored.
   */
  void onChunkWanted(long snapshotIndex, long offset) {
    boolean ours = mode == Mode.SNAPSHOT && sending.meta().index() == snapshotIndex;
    if (ours && offset <= sending.meta().sizeBytes() && offset != chunkOffset) {
      chunkOffset = offset;
      chunkInFlight = false;
    }
  }
}
