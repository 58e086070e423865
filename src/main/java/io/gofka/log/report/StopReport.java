package io.gofka.log.report;

import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the log ends of a broker that stops, so that later elections needn't wait for this
 * broker. A partition that the report leaves out counts as empty, so the report is whole or isn't
 * sent.
 */
public final class StopReport {
  /** Keeps the report within one entry of the metadata log. */
  static final int MAX_LOGS = 100_000;

  private final List<ReplicaLogReport> logs = new ArrayList<>();
  private int stoppedShards;

  /** Returns the report if this shard is the last to stop. */
  public Optional<ReportReplicasCommand> add(ShardStopped shard) {
    logs.addAll(shard.logs());
    return ++stoppedShards == shard.shardCount() && logs.size() <= MAX_LOGS
        ? Optional.of(new ReportReplicasCommand().stops(true).logs(logs))
        : Optional.empty();
  }
}
