package io.gofka.log.shard.replication;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.report.RunFile.Replica;
import io.gofka.log.report.RunFile.State;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Where the logs that can't be opened ended in their last run, according to the run files. */
public final class UnopenedLogs {
  private final Map<TopicIdPartition, Replica> ends = new HashMap<>();

  void add(TopicIdPartition id, Replica noted) {
    ends.put(id, new Replica(State.FAILED, noted.offset(), noted.isEnd() ? noted.lastEpoch() : -1));
  }

  /** Returns whether the log was listed. */
  boolean remove(TopicIdPartition id) {
    return ends.remove(id) != null;
  }

  /** The log's entry in the next run file. */
  Replica note(TopicIdPartition id) {
    // With any offset above 0, the next start notices if the folder is removed.
    return ends.getOrDefault(id, new Replica(State.FAILED, 1));
  }

  /** The log's last record, if the log was closed cleanly. */
  Optional<Replica> knownEnd(TopicIdPartition id) {
    return Optional.ofNullable(ends.get(id)).filter(noted -> noted.lastEpoch() >= 0);
  }
}
