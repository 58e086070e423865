package io.gofka.dashboard.area.figures;

import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.QuorumState.Replica;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.RaftReport.Elected;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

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

  JsonObject of(RaftReport report) {
    QuorumState quorum = report.quorum();
    JsonObject voters = new JsonObject();
    quorum.voters().voters().keySet().forEach(nodeId -> voters.put(nodeId, new JsonObject()));
    for (Replica replica : quorum.replicas()) {
      if (replica.voter()) {
        voters.put(replica.key().nodeId(), voter(replica, report));
      }
    }
    return new JsonObject()
        .put("state", quorum.role().name().toLowerCase(Locale.ROOT))
        .put("term", quorum.term())
        .put("leader", quorum.leaderNodeId())
        .put("start", quorum.logStartIndex())
        .put("end", quorum.logEndIndex())
        .put("commit", quorum.highWatermark())
        .put("snapshot", report.snapshotIndex() + 1)
        .put("voters", voters)
        .put("elections", new JsonArray(report.elections().stream().map(this::describe).toList()));
  }

  private JsonObject describe(Elected election) {
    return new JsonObject()
        .put("term", election.term())
        .put("leader", election.leaderNodeId())
        .put("at", originMs + election.atMs())
        .put("ms", election.withoutLeaderMs())
        .put("why", election.why());
  }

  private static JsonObject voter(Replica replica, RaftReport report) {
    JsonObject voter = new JsonObject().put("end", replica.logEndIndex());
    if (replica.lastFetchMs() != QuorumState.NEVER_MS) {
      voter.put("answeredMs", report.nowMs() - replica.lastFetchMs());
    }
    if (replica.logEndIndex() >= report.quorum().logEndIndex()) {
      voter.put("behindMs", 0);
    } else if (replica.lastCaughtUpMs() != QuorumState.NEVER_MS) {
      voter.put("behindMs", report.nowMs() - replica.lastCaughtUpMs());
    }
    return voter;
  }
}
