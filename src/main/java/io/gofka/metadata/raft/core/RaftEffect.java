package io.gofka.metadata.raft.core;

import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.VoterSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An action that {@link RaftCore} requests. The owner carries out effects in the given order. Only
 * a {@link Persist} takes time; the owner continues with the following effects meanwhile.
 */
public sealed interface RaftEffect {
  /**
   * Write all of this to disk, after every earlier Persist; then the owner calls {@link
   * RaftCore#onPersisted}. Several may share an fsync. After a crash, the disk may contain any
   * prefix of these steps: the hard state, the snapshot, the truncation, the entries one by one.
   *
   * @param sequence grows by one with each
   * @param truncateFrom entries from this index on are to be removed. An index below the log's
   *     first entry empties the log: a snapshot replaces it, and the next entry may leave a gap.
   * @param snapshot takes the place of an earlier one
   */
  record Persist(
      long sequence,
      Optional<HardState> hard,
      OptionalLong truncateFrom,
      List<LogEntry> append,
      Optional<Snapshot> snapshot)
      implements RaftEffect {
    public Persist {
      Objects.requireNonNull(hard, "hard");
      Objects.requireNonNull(truncateFrom, "truncateFrom");
      Objects.requireNonNull(snapshot, "snapshot");
      append = List.copyOf(append);
    }
  }

  /** Send a message now; it may be lost. Everything it depends on is durable already. */
  record Send(String toNodeId, RaftMessage message) implements RaftEffect {}

  /** These entries are committed. Each index is delivered once, in order, entries of all kinds. */
  record Deliver(List<LogEntry> committed) implements RaftEffect {
    public Deliver {
      committed = List.copyOf(committed);
    }
  }

  /** A snapshot replaces the state; later entries follow. */
  record DeliverSnapshot(Snapshot snapshot) implements RaftEffect {}

  /**
   * The leader has changed, or there is none. On a new leader, this comes only after all entries of
   * earlier terms were delivered.
   *
   * @param leaderNodeId empty when there is none
   * @param self whether it is this node; only then are proposals accepted
   */
  record LeadershipChanged(long term, String leaderNodeId, boolean self) implements RaftEffect {}

  /**
   * The voters have changed or are known for the first time, committed or not. Also has their
   * addresses.
   */
  record VotersChanged(VoterSet voters) implements RaftEffect {}

  /** Another replica has reported the address of a node that is not among the known voters. */
  record AddressLearnt(String nodeId, HostPort address) implements RaftEffect {}

  /** The state of all entries delivered so far can be used for this linearizable read (§6.4). */
  record ReadReady(long id, long index) implements RaftEffect {}

  /** This node isn't the leader (any more), or too many reads are waiting. */
  record ReadFailed(long id) implements RaftEffect {}

  /** The change of voters with this id is committed. */
  record VoterChangeDone(long id) implements RaftEffect {}

  /**
   * The change of voters with this id was not made. With REQUEST_TIMED_OUT, the message says
   * whether that is certain: a leader that loses the leadership doesn't learn whether its proposals
   * are committed.
   */
  record VoterChangeFailed(long id, ErrorCode errorCode, String message) implements RaftEffect {}

  /** Entries before this index are no longer needed on disk and may be deleted. */
  record DropPrefix(long beforeIndex) implements RaftEffect {}
}
