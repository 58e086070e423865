package io.gofka.metadata.raft;

import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * The replicated metadata log of the controllers. The leader proposes entries; once an entry is
 * committed, it is delivered to the listener on every node, in the same order. This interface is
 * the same for a single controller and for a quorum.
 *
 * <p>Confined to the event loop on which it was opened; the listener is called there, too.
 */
public interface ReplicatedLog {
  /** Receives the events of the log, in order. */
  interface Listener {
    /** These entries are committed; each is delivered once, after all before it. */
    void onCommitted(List<LogEntry> entries);

    /**
     * A snapshot replaces the state and all entries up to {@code meta.index()}; later entries
     * follow.
     *
     * @param content as passed to {@link #takeSnapshot}, possibly on another node; must not be
     *     changed
     */
    void onSnapshot(SnapshotMeta meta, ByteBuf content);

    /**
     * The leader has changed, or there is none. A new leader gets this call only after all entries
     * of earlier terms were delivered to it. If a proposal of this node from an earlier term was
     * not delivered by then, it is unknown whether it will be committed.
     */
    void onLeadershipChanged(Leadership leadership);
  }

  /**
   * The current leader, which alone may propose entries.
   *
   * @param term grows with each election
   * @param leaderNodeId name of the leading node, empty when there is none
   * @param self whether that is this node
   */
  record Leadership(long term, String leaderNodeId, boolean self) {}

  /**
   * This replica has failed permanently: it no longer votes, and its node gets no more metadata
   * changes.
   *
   * @param why the reason as a sentence, without the full stop
   */
  record LogBroken(String why) {}

  /**
   * Reads the log from disk and joins the quorum. Completes when the log is read; fails with {@link
   * LogDamagedException} when it differs from what was written.
   */
  CompletionStage<Void> open(Listener listener);

  /** The index that the next proposal gets while this node leads. */
  long nextIndex();

  /**
   * Proposes an entry. Entries are committed in the order of the proposals, and never before this
   * method has returned.
   *
   * @return the index of the entry if it is committed
   * @throws io.gofka.common.ApiException NOT_CONTROLLER when this node isn't the leader or too many
   *     proposals are waiting; RECORD_LIST_TOO_LARGE when the payload is too large for one entry;
   *     KAFKA_STORAGE_ERROR after the disk has failed. The entry was not proposed then.
   */
  long propose(ByteBuf payload);

  /**
   * Stores a snapshot of the state after a delivered entry, so that earlier entries can be deleted.
   * Ignored when it is not newer than the last snapshot.
   *
   * @param content on the heap; must not be changed afterwards
   */
  void takeSnapshot(long index, ByteBuf content);

  /**
   * For linearizable reads: completes when the delivered state includes everything that was
   * committed before this call, with the index of the last delivered entry. Fails with
   * NOT_CONTROLLER when this node isn't the leader.
   */
  CompletionStage<Long> readIndex();

  /**
   * Makes an observer a voter; completes when the change is committed. Fails with NOT_CONTROLLER,
   * DUPLICATE_VOTER, INVALID_REQUEST when no such replica follows the log, REQUEST_TIMED_OUT when
   * another change is in progress, the replica doesn't catch up in time, or it is unknown whether
   * the change will be committed.
   */
  CompletionStage<Void> addVoter(ReplicaKey replica);

  /** The same, but completes when the change is in this leader's log: it may still be lost. */
  CompletionStage<Void> beginAddingVoter(ReplicaKey replica);

  /**
   * Removes a voter; completes when the change is committed. Fails with NOT_CONTROLLER,
   * VOTER_NOT_FOUND, INVALID_REQUEST for the last voter, REQUEST_TIMED_OUT as above.
   *
   * @param directoryId of the voter; empty for any
   */
  CompletionStage<Void> removeVoter(String nodeId, Optional<UUID> directoryId);

  /**
   * Transfers the leadership if this node has it; without a name, to the voter with the longest
   * log.
   */
  void transferLeadership(Optional<String> toNodeId);

  /**
   * The state machine can't apply the log any more: this replica stops as if its disk had failed.
   * The listener gets no more entries, at most the call that there is no leader.
   */
  void fail(Throwable cause);

  /** The state of the quorum as this node sees it. Times are those of {@link #nowMs}. */
  QuorumState state();

  /** The clock of {@link #state}: monotonic, in milliseconds. */
  long nowMs();

  /** This node's wall clock. */
  long timestampMs();

  /** Transfers the leadership if another voter can take it, flushes all proposals, then stops. */
  CompletionStage<Void> close();
}
