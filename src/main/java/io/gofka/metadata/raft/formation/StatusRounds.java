package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.formation.FormationEffect.AskAll;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Asks nodes for their status, in rounds. A round ends when each has answered or failed, or after a
 * timeout; only answers to the current round count, since a status may have changed.
 */
final class StatusRounds {
  private final SortedMap<String, NodeStatus> answers = new TreeMap<>();
  private final SortedMap<String, String> refusals = new TreeMap<>();
  private final Set<String> pending = new TreeSet<>();
  private int round;
  private boolean open;
  private long startedMs;
  private String lastWait = "";
  private long answerTimeoutMs = Formation.ANSWER_TIMEOUT_MS;

  long answerTimeoutMs() {
    return answerTimeoutMs;
  }

  /** A node has answered, but too late to count. */
  void onLateAnswer() {
    answerTimeoutMs = Formation.SLOW_ANSWER_TIMEOUT_MS;
  }

  boolean isTimedOut(long nowMs) {
    return open && nowMs - startedMs >= answerTimeoutMs;
  }

  boolean isNextDue(long nowMs) {
    return !open && (round == 0 || nowMs - startedMs >= Formation.ROUND_MS);
  }

  long nextDeadlineMs() {
    return startedMs + (open ? answerTimeoutMs : Formation.ROUND_MS);
  }

  AskAll begin(SortedMap<String, HostPort> peers, long nowMs) {
    round++;
    open = true;
    startedMs = nowMs;
    answers.clear();
    refusals.clear();
    pending.clear();
    pending.addAll(peers.keySet());
    return new AskAll(round, peers);
  }

  /** Whether this result belongs to the current round; to be called once for each result. */
  boolean takes(int ofRound, String peer) {
    return ofRound == round && pending.remove(peer);
  }

  void answered(String peer, NodeStatus status) {
    answers.put(peer, status);
  }

  void refused(String peer, String why) {
    refusals.put(peer, why);
  }

  /** Whether all have answered or failed, and the round isn't closed yet. */
  boolean isComplete() {
    return open && pending.isEmpty();
  }

  void close() {
    open = false;
    pending.forEach(peer -> refusals.put(peer, "doesn't answer"));
    pending.clear();
  }

  SortedMap<String, NodeStatus> answers() {
    return answers;
  }

  /** Logs the reason for waiting, if it has changed. */
  List<FormationEffect> waits(String why, boolean needsHelp) {
    if (why.equals(lastWait)) {
      return List.of();
    }
    lastWait = why;
    return List.of(new FormationEffect.Waits(why, needsHelp));
  }

  /** What each node has answered, or why it hasn't, for the log. */
  String describe() {
    List<String> parts = new ArrayList<>();
    for (NodeStatus answer : answers.values()) {
      String cluster = answer.clusterId();
      String what = answer.standing() == Standing.NEW ? "new" : "of a cluster without an id";
      parts.add(answer.nodeId() + " is " + (cluster.isEmpty() ? what : "of cluster " + cluster));
    }
    refusals.forEach((peer, why) -> parts.add(peer + ": " + why));
    return parts.isEmpty() ? "no other node was found" : String.join("; ", parts);
  }

  /**
   * The ids of all clusters that the answering nodes and this one belong to.
   *
   * @param own empty for none
   */
  Set<String> clusterIds(String own) {
    Set<String> clusters = new TreeSet<>();
    answers.values().forEach(answer -> clusters.add(answer.clusterId()));
    clusters.add(own);
    clusters.remove("");
    return clusters;
  }
}
