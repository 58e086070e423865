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
          "There is no active controller.",
          troubles.size() > voters - majority
              ? "At least " + majority + " of " + voters + " voters must answer for an election."
              : "An election is under way in term " + term + ".");
    }
    return new RaftSentence(
        leader.get() + " is active in term " + term + ".", others(voters, troubles, behind));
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
          + (answer == majority ? " voters are just a majority." : " voters are a majority.");
    }
    if (voters <= 1) {
      return "It is the only controller: without it, the metadata can't change.";
    }
    if (behind > 0) {
      return behind
          + " of the other "
          + (voters - 1)
          + (behind == 1 ? " voters is" : " voters are")
          + " catching up.";
    }
    return voters == 2
        ? "The other voter is caught up."
        : "The other " + (voters - 1) + " voters are caught up.";
  }
}
