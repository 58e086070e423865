package io.gofka.metadata.raft.core;

import static io.gofka.metadata.raft.core.OneReplica.HEARTBEAT;
import static io.gofka.metadata.raft.core.OneReplica.T;
import static io.gofka.metadata.raft.core.OneReplica.voters;
import static io.gofka.metadata.raft.core.OneReplica.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.raft.RaftReport.Elected;
import io.gofka.metadata.raft.core.RaftMessage.TransferNow;
import io.gofka.metadata.raft.core.RaftMessage.VoteRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionHistoryTest {
  private final OneReplica a = new OneReplica(with(1, voters("a", "b", "c")));

  private List<Elected> elections() {
    return a.core.report(a.nowMs).elections();
  }

  private Elected last() {
    return elections().get(elections().size() - 1);
  }

  @Test
  void firstLeaderAfterTheStartIsKnownAtOnce() {
    a.nowMs += 30;
    a.append("b", 1, -1, 0, -1);
    assertEquals(List.of(new Elected(1, "b", 10_030, 30, "a has started")), elections());
    a.append("b", 1, -1, 0, -1);
    assertEquals(1, elections().size(), "the same leader is no news");
  }

  @Test
  void silentLeaderIsTheReasonUntilThereIsAnother() {
    a.append("b", 1, -1, 0, -1);
    a.win("c");
    assertEquals("a", last().leaderNodeId());
    assertEquals(2, last().term());
    assertTrue(
        last().why().matches("a has heard nothing from the leader b for [12]\\.[0-9] s"),
        last().why());
    assertTrue(last().withoutLeaderMs() >= T, "counted from the last message of the leader");
  }

  @Test
  void leaderThatWasOnlySlowIsNoReasonForALaterElection() {
    a.append("b", 1, -1, 0, -1);
    a.stand();
    a.append("b", 1, -1, 0, -1);
    a.core.onPeerUnreachable("b", a.nowMs);
    a.win("c");
    assertEquals("the process of the leader b has ended", last().why());
  }

  @Test
  void leaderWithoutAMajorityHasSteppedDown() {
    a.lead("b");
    a.pass(2 * T);
    a.append("c", 9, -1, 0, -1);
    assertEquals("a has stepped down, since it heard from no majority", last().why());
    assertEquals("c", last().leaderNodeId());
  }

  @Test
  void electionThatTheLeaderAskedForSaysSo() {
    a.append("b", 1, -1, 0, -1);
    a.from("b", new TransferNow(1));
    a.persisted();
    a.from("c", new RaftMessage.VoteReply(2, false, true, true));
    assertEquals("the leader b has asked a to take over", last().why());
    a.pass(HEARTBEAT);
    a.from("b", new VoteRequest(3, false, true, 5, 2));
    a.append("b", 3, -1, 0, -1);
    assertEquals("b has stood for election, asked to by the leader", last().why());
  }

  @Test
  void onlyTheLatestElectionsAreKept() {
    for (int term = 1; term <= 50; term++) {
      a.append(term % 2 == 0 ? "b" : "c", term, -1, 0, -1);
    }
    assertEquals(ElectionHistory.MAX, elections().size());
    assertEquals(50, last().term());
    assertEquals("a has only heard of the result", last().why());
  }
}
