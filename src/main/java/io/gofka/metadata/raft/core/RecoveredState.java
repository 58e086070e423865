package io.gofka.metadata.raft.core;

import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.VoterSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state that a replica has read from its disk at the start.
 *
 * @param snapshot the latest complete one
 * @param entries without gaps. They may begin before the end of the snapshot. They may conflict
 *     with it if the node crashed between storing the leader's snapshot and deleting its own log.
 * @param formedWith the first configuration, if this directory took part in forming the quorum;
 *     used until the log or the snapshot has a configuration. Empty for a replica that joined an
 *     existing cluster.
 */
public record RecoveredState(
    HardState hard,
    Optional<Snapshot> snapshot,
    List<LogEntry> entries,
    Optional<VoterSet> formedWith) {
  public RecoveredState {
    Objects.requireNonNull(hard, "hard");
    Objects.requireNonNull(snapshot, "snapshot");
    Objects.requireNonNull(formedWith, "formedWith");
    entries = List.copyOf(entries);
  }

  /** The state of an empty directory that takes part in forming a quorum. */
  public static RecoveredState formed(VoterSet voters) {
    return new RecoveredState(HardState.NONE, Optional.empty(), List.of(), Optional.of(voters));
  }

  /** The state of an empty directory of a node that joins an existing cluster. */
  public static RecoveredState joining() {
    return new RecoveredState(HardState.NONE, Optional.empty(), List.of(), Optional.empty());
  }
}
