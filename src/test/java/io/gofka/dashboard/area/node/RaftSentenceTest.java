package io.gofka.dashboard.area.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RaftSentenceTest {
  private static final Optional<String> LEADER = Optional.of("Controller 12");
  private static final NodeTrouble SILENT =
      new NodeTrouble("controller 13", "has not answered for 8 s", false, false);

  private static String said(
      Optional<String> leader, int voters, int behind, NodeTrouble... troubles) {
    RaftSentence sentence = RaftSentence.of(leader, 7, voters, List.of(troubles), behind);
    return sentence.said() + " " + sentence.rest();
  }

  @Test
  void saysWhetherTheOthersCouldLead() {
    assertEquals(
        "Controller 12 is active in term 7. The other 2 voters are caught up.", said(LEADER, 3, 0));
    assertEquals(
        "Controller 12 is active in term 7. 1 of the other 2 voters is catching up.",
        said(LEADER, 3, 1));
  }

  @Test
  void saysWhetherEnoughAreLeft() {
    assertEquals(
        "Controller 12 is active in term 7. Controller 13 has not answered for 8 s; 2 of 3 voters are just"
            + " a majority.",
        said(LEADER, 3, 0, SILENT));
    assertEquals(
        "Controller 12 is active in term 7. Controller 13 has not answered for 8 s; 4 of 5 voters are a majority.",
        said(LEADER, 5, 0, SILENT));
  }

  @Test
  void saysWhyNobodyLeads() {
    assertEquals(
        "There is no active controller. At least 2 of 3 voters must answer for an election.",
        said(Optional.empty(), 3, 0, SILENT, SILENT));
    assertEquals(
        "There is no active controller. An election is under way in term 7.",
        said(Optional.empty(), 3, 0, SILENT));
  }
}
