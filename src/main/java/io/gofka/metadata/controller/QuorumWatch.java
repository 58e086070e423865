package io.gofka.metadata.controller;

import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Explains a missing active controller: after some time without one, it checks which voters are
 * reachable, and names the missing ones and the number needed.
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class QuorumWatch {
  /** Time without a leader before the voters are checked; an election takes much less. */
  static final long PATIENCE_MS = 5_000;

  /** Time between two checks while there is no leader. */
  static final long ASK_AGAIN_MS = 5_000;

  /**
   * The result of checking a voter's address.
   *
   * @param status of the node there; empty without an answer
   * @param why the reason for a missing answer
   */
  record Answer(Optional<NodeStatus> status, String why) {
    static Answer of(NodeStatus status) {
      return new Answer(Optional.of(status), "");
    }

    static Answer none(String why) {
      return new Answer(Optional.empty(), why);
    }
  }

  private boolean led;
  private long askMs;
  private String finding = "";
  private boolean told;

  QuorumWatch(long nowMs) {
    askMs = nowMs + PATIENCE_MS;
  }

  /** There is a leader, or there is none any more. */
  void onLeader(boolean leads, long nowMs) {
    if (leads) {
      finding = "";
      told = false;
    } else if (led) { // Otherwise just another election has failed.
      askMs = nowMs + PATIENCE_MS;
    }
    led = leads;
  }

  /** Whether to check all voters now. */
  boolean isTimeToAsk(long nowMs) {
    if (led || nowMs < askMs) {
      return false;
    }
    askMs = nowMs + ASK_AGAIN_MS;
    return true;
  }

  /**
   * The voters have been checked.
   *
   * @param self name of this node
   * @param answers by the names of the voters
   * @return the message to log; empty when it was logged already, or when there is a leader again
   */
  Optional<String> onAnswers(VoterSet voters, String self, Map<String, Answer> answers) {
    if (led || voters.voters().isEmpty()) {
      return Optional.empty();
    }
    finding = finding(voters, self, answers);
    if (told) {
      return Optional.empty();
    }
    told = true;
    return Optional.of(finding);
  }

  /**
   * The last finding, as a sentence without the full stop; empty when there is a leader or no
   * finding yet.
   */
  String finding() {
    return finding;
  }

  private static String finding(VoterSet voters, String self, Map<String, Answer> answers) {
    List<String> there = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    SortedMap<String, Voter> byName = new TreeMap<>(voters.voters());
    byName.forEach(
        (name, voter) -> {
          Answer answer = answers.getOrDefault(name, Answer.none("was not asked"));
          Optional<String> why = absence(voter, answer);
          if (why.isPresent()) {
            missing.add("%s (%s)".formatted(name, why.get()));
          } else {
            there.add(name.equals(self) ? name + " (this node)" : name);
          }
        });
    if (there.size() >= voters.majority()) {
      return "no active controller is known here yet, although enough voters for an election can be"
          + " reached: "
          + String.join(", ", there)
          + (missing.isEmpty() ? "" : ". Missing: " + String.join(", ", missing));
    }
    return String.format(
        Locale.ROOT,
        "no active controller is known here: it takes %d of the %d voters. There: %s. Missing: %s",
        voters.majority(),
        byName.size(),
        there.isEmpty() ? "none" : String.join(", ", there),
        String.join(", ", missing));
  }

  /** Why a voter can't vote; empty when it can. */
  private static Optional<String> absence(Voter voter, Answer answer) {
    if (answer.status().isEmpty()) {
      return Optional.of(answer.why());
    }
    String there = answer.status().get().nodeId();
    if (!there.equals(voter.nodeId())) {
      return Optional.of("its address belongs to " + there);
    }
    UUID directory = answer.status().get().directoryId();
    boolean lost = voter.directoryId().filter(bound -> !bound.equals(directory)).isPresent();
    return lost ? Optional.of("its metadata directory was emptied") : Optional.empty();
  }
}
