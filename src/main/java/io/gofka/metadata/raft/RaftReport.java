package io.gofka.metadata.raft;

import java.util.List;

/**
 * A controller's view of the quorum, for people.
 *
 * @param snapshotIndex the last entry in the latest snapshot, -1 without one
 * @param elections the latest ones since the start of this node, the oldest first
 * @param nowMs the time of this report, on the clock of all times in it
 */
public record RaftReport(
    QuorumState quorum, long snapshotIndex, List<Elected> elections, long nowMs) {
  /** Request for a report. */
  public record Asked() {}

  public RaftReport {
    elections = List.copyOf(elections);
  }

  /**
   * A new leader.
   *
   * @param atMs when this node knew it
   * @param withoutLeaderMs how long this node had heard of no leader then
   * @param why the reason for the election as far as this node knows it, as a sentence without the
   *     full stop
   */
  public record Elected(
      long term, String leaderNodeId, long atMs, long withoutLeaderMs, String why) {}
}
