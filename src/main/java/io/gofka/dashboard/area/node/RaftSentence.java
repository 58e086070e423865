package io.gofka.dashboard.area.node;

import io.gofka.common.Words;
import java.util.List;
import java.util.Optional;

/**
 * Who leads the quorum, and whether the others can replace it.
 *
 * @param said what counts
 * @param rest what else is to be known
 */
record RaftSentence(String said, String rest) {
  /**
   * @param leader its name; empty while none leads
   * @param voters number of voters
   * @param troubles of voters
   * @param behind number of voters that answer and don't have the leader's whole log
   */
  static RaftSentence of(
      Optional<String> leader, long term, int voters, List<NodeTrouble> troubles, int behind) {
    int majority = voters / 2 + 1;
    if (leader.isEmpty()) {
      return new RaftSentence(
          "No controller leads.",
          troubles.size() > voters - majority
              ? "At least " + majority + " of " + voters + " must answer before one can."
              : "They elect one in term " + term + ".");
    }
    return new RaftSentence(
        leader.get() + " leads term " + term + ".", others(voters, troubles, behind));
  }

  private static String others(int voters, List<NodeTrouble> troubles, int behind) {
    int majority = voters / 2 + 1;
    if (!troubles.isEmpty()) {
      String sentence = troubles.get(0).sentence();
      int answer = voters - troubles.size();
      return Words.capital(sentence)
          + "; "
          + answer
          + " of "
          + voters
          + (answer == majority ? " are just enough." : " are enough.");
    }
    if (voters <= 1) {
      return "It is the only one: without it, nothing about the cluster can change.";
    }
    if (behind > 0) {
      return behind
          + " of the other "
          + (voters - 1)
          + (behind == 1 ? " copies" : " copy")
          + " its last entries.";
    }
    return voters == 2
        ? "The other one has its whole log."
        : "The other " + (voters - 1) + " have its whole log.";
  }
}
