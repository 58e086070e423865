package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.core.RaftMessage.AppendRequest;
import io.gofka.metadata.raft.core.RaftMessage.SnapshotChunk;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * Sends entries, heartbeats and snapshots to the other replicas. Entries are pipelined (§10.2.2),
 * and may be sent before they are on the leader's own disk (§10.2.1): the leader counts itself only
 * afterwards.
 *
 * <p>A heartbeat to a replica in mode REPLICATE names the last entry sent, so that a lost append
 * leads to a rejection. In mode PROBE, the heartbeat is a probe. While a replica receives a
 * snapshot, or when the node of a voter came back without its disk, the heartbeat names no entry.
 */
final class Sender {
  /** Heartbeats without an answer after which a chunk is sent again. */
  private static final int CHUNK_RETRY_HEARTBEATS = 3;

  /** Several, because different logs can end with equal entries, such as the start of a term. */
  private static final int COMPARED_ENTRIES = 16;

  private final ReplicaState state;
  private final Replicas replicas;
  private long round;
  private long nextHeartbeatMs;

  Sender(ReplicaState state, Replicas replicas, long nowMs) {
    this.state = state;
    this.replicas = replicas;
    this.nextHeartbeatMs = nowMs;
  }

  boolean heartbeatDue(long nowMs) {
    return nowMs >= nextHeartbeatMs;
  }

  /** The round of the next heartbeat. */
  long nextRound() {
    return round + 1;
  }

  long nextHeartbeatMs() {
    return nextHeartbeatMs;
  }

  /**
   * Sends a heartbeat to all replicas.
   *
   * @return the new round; a replica that answers it still accepts this leader after now
   */
  long heartbeat(long nowMs) {
    round++;
    nextHeartbeatMs = nowMs + state.settings.heartbeatMs();
    for (Progress progress : replicas.all()) {
      progress.retryProbe();
      heartbeat(progress, nowMs);
    }
    return round;
  }

  void heartbeat(Progress progress, long nowMs) {
    if (progress.mode() == Progress.Mode.SNAPSHOT || replicas.isReplaced(progress, nowMs)) {
      state.out.send(
          progress.nodeId,
          new AppendRequest(state.term(), -1, RaftLog.NO_TERM, List.of(), -1, round));
      maybeSendChunk(progress, nowMs);
    } else if (!send(progress, nowMs)) {
      append(progress, List.of(), nowMs);
    }
  }

  void sendAll(long nowMs) {
    for (Progress progress : replicas.all()) {
      send(progress, nowMs);
    }
  }

  /**
   * Sends a new commit index at once, not with the next heartbeat, so that followers apply the
   * entries soon.
   */
  void tellCommit(long nowMs) {
    for (Progress progress : replicas.all()) {
      boolean follows = progress.mode() == Progress.Mode.REPLICATE;
      if (follows && progress.commitSent() < state.commitIndex() && !send(progress, nowMs)) {
        append(progress, List.of(), nowMs);
      }
    }
  }

  /** Sends as much as the replica's mode allows now; returns false when it sent nothing. */
  boolean send(Progress progress, long nowMs) {
    if (replicas.isReplaced(progress, nowMs)) {
      return false;
    }
    boolean sent = false;
    int bound = state.settings.maxInflightAppends();
    while (progress.maySend(bound) && progress.next() <= state.log.lastIndex()) {
      List<LogEntry> entries =
          progress.next() < state.log.firstIndex()
              ? List.of() // Becomes a snapshot.
              : state.log.from(progress.next(), state.settings.maxAppendBytes());
      append(progress, entries, nowMs);
      sent = true;
    }
    if (progress.mode() == Progress.Mode.SNAPSHOT) {
      maybeSendChunk(progress, nowMs);
    }
    return sent;
  }

  private void append(Progress progress, List<LogEntry> entries, long nowMs) {
    long prev = progress.next() - 1;
    if (prev < state.log.firstIndex() - 1) {
      progress.becomeSnapshot(state.log.snapshot().orElseThrow());
      maybeSendChunk(progress, nowMs);
      return;
    }
    AppendRequest request =
        new AppendRequest(
            state.term(),
            prev,
            state.log.termAt(prev).orElseThrow(),
            entries,
            state.commitIndex(),
            round,
            progress.mode() == Progress.Mode.PROBE
                ? state.log.checksumsUpTo(prev, COMPARED_ENTRIES)
                : List.of());
    state.out.send(progress.nodeId, request);
    progress.onSent(request);
  }

  private void maybeSendChunk(Progress progress, long nowMs) {
    long retryMs = CHUNK_RETRY_HEARTBEATS * state.settings.heartbeatMs();
    if (!progress.chunkDue(retryMs, nowMs) || replicas.isReplaced(progress, nowMs)) {
      return;
    }
    Snapshot snapshot = progress.sending();
    long offset = progress.chunkOffset();
    int length =
        (int) Math.min(state.settings.snapshotChunkBytes(), snapshot.meta().sizeBytes() - offset);
    ByteBuf content = snapshot.content();
    ByteBuf bytes = content.slice(content.readerIndex() + (int) offset, length);
    state.out.send(
        progress.nodeId, new SnapshotChunk(state.term(), snapshot.meta(), offset, bytes, round));
    progress.onChunkSent(nowMs);
  }
}
