package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRaft.Election;
import io.gofka.dashboard.report.ReportedRaft.Replica;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.RaftReport.Elected;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The section {@code raft}.
 *
 * <p>The clock of the quorum has no date. What is added to its times is calculated once, so that an
 * election always has the same date.
 */
final class QuorumFigures {
  private final long originMs;

  /**
   * @param originMs wall clock time minus that of the quorum
   */
  QuorumFigures(long originMs) {
    this.originMs = originMs;
  }

  ReportedRaft of(RaftReport report, Map<String, Replica> observers) {
    QuorumState quorum = report.quorum();
    Map<String, Replica> voters = new LinkedHashMap<>();
    quorum.voters().voters().keySet().forEach(nodeId -> voters.put(nodeId, Replica.UNKNOWN));
    for (QuorumState.Replica replica : quorum.replicas()) {
      if (replica.voter()) {
        voters.put(replica.key().nodeId(), voter(replica, report));
      }
    }
    return new ReportedRaft(
        quorum.role().name().toLowerCase(Locale.ROOT),
        quorum.term(),
        quorum.leaderNodeId(),
        quorum.logStartIndex(),
        quorum.logEndIndex(),
        quorum.highWatermark(),
        report.snapshotIndex() + 1,
        voters,
        report.elections().stream().map(this::describe).toList(),
        observers);
  }

  private Election describe(Elected election) {
    return new Election(
        election.term(),
        election.leaderNodeId(),
        originMs + election.atMs(),
        election.withoutLeaderMs(),
        election.why());
  }

  private static Replica voter(QuorumState.Replica replica, RaftReport report) {
    boolean hasAll = replica.logEndIndex() >= report.quorum().logEndIndex();
    return new Replica(
        Optional.of(replica.logEndIndex()),
        agoMs(replica.lastFetchMs(), report),
        hasAll ? Optional.of(0L) : agoMs(replica.lastCaughtUpMs(), report));
  }

  private static Optional<Long> agoMs(long atMs, RaftReport report) {
    return atMs == QuorumState.NEVER_MS ? Optional.empty() : Optional.of(report.nowMs() - atMs);
  }
}
