package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The quorum, as one controller sees it.
 *
 * @param state follower, pre_candidate, candidate, leader or failed
 * @param leader name of the node; empty while none is known
 * @param start the first index in the log
 * @param end the first index after the log
 * @param commit the first index after what is committed
 * @param snapshot the first index after the latest snapshot
 * @param voters by node; only the leader knows how far they are
 * @param elections the latest ones since the start of the node, the oldest first
 * @param observers brokers and controllers without a vote, by node; only the leader knows them
 */
public record ReportedRaft(
    String state,
    long term,
    String leader,
    long start,
    long end,
    long commit,
    long snapshot,
    Map<String, Replica> voters,
    List<Election> elections,
    Map<String, Replica> observers) {
  /** Only controllers have it. */
  public static final Section<ReportedRaft> SECTION = new Section<>("raft") {};

  /**
   * A node's replica of the log, as far as the leader knows it.
   *
   * @param answeredMs how long ago it answered
   * @param behindMs for how long it has not had the leader's whole log
   */
  public record Replica(Optional<Long> end, Optional<Long> answeredMs, Optional<Long> behindMs) {
    public static final Replica UNKNOWN =
        new Replica(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * @param at when the node heard of the new leader
   * @param ms for how long there was none
   * @param why in words; empty when the node doesn't know it
   */
  public record Election(long term, String leader, long at, long ms, String why) {}
}
