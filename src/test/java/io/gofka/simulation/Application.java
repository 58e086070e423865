package io.gofka.simulation;

import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.core.RaftEffect.LeadershipChanged;
import io.gofka.metadata.raft.core.RaftEffect.ReadReady;
import java.util.List;

/**
 * The state machine on a replica, in one life of its node. Besides the calls of the log's listener,
 * it is told of the core's effects, before the shell carries them out.
 */
interface Application {
  /** Has to open the log. */
  void start(ReplicatedLog log);

  default void onCommitted(List<LogEntry> entries) {}

  void onLeadershipChanged(LeadershipChanged changed);

  default void onReadReady(ReadReady ready) {}

  default void onReadFailed(long id) {}

  /** Whether proposals are taken here. */
  boolean isInOffice();
}
