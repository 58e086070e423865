package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.Ballot;
import io.gofka.metadata.raft.formation.PromiseCall;
import io.gofka.metadata.raft.formation.PromiseReply;
import io.gofka.metadata.raft.formation.PromiseRequest;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.support.InCi;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@InCi
class PromiseCallsTest {
  private static final Ballot BALLOT = new Ballot(7, new UUID(1, 2));
  private static final VoterSet VOTERS =
      VoterSet.of(new Voter("b", Optional.of(new UUID(3, 4)), new HostPort("b", 1)));

  @Test
  void requestAndReplyArriveAsTheyWereSent() {
    PromiseRequest first = new PromiseRequest(3, BALLOT, Optional.empty());
    PromiseRequest second = new PromiseRequest(3, BALLOT, Optional.of(VOTERS));
    PromiseReply promised = reply(new AcceptorState(BALLOT, Ballot.NONE, Optional.empty()));
    PromiseReply accepted = reply(new AcceptorState(BALLOT, BALLOT, Optional.of(VOTERS)));
    try (TalkingNode a = new TalkingNode("a", "");
        TalkingNode b = new TalkingNode("b", "")) {
      b.serve(
          RaftAddresses.PROMISE,
          request -> Future.succeededFuture(request.equals(first) ? promised : accepted));
      assertEquals(promised, ask(a, b, first));
      assertEquals(accepted, ask(a, b, second));
    }
  }

  private static PromiseReply reply(AcceptorState state) {
    return new PromiseReply(
        new ReplicaKey("b", new UUID(3, 4)), new HostPort("b.example", 42069), state);
  }

  private static PromiseReply ask(TalkingNode from, TalkingNode to, PromiseRequest request) {
    return from.ask(RaftAddresses.ASK_PROMISE, new PromiseCall(to.address(), to.nodeId, request));
  }

  @Test
  void refusalArrivesWithItsReason() {
    PromiseRequest request = new PromiseRequest(3, BALLOT, Optional.empty());
    try (TalkingNode a = new TalkingNode("a", "");
        TalkingNode b = new TalkingNode("b", "")) {
      b.serve(
          RaftAddresses.PROMISE,
          asked -> Future.failedFuture(new ApiException(ErrorCode.INVALID_REQUEST, "has formed")));
      ApiException refused = assertThrows(ApiException.class, () -> ask(a, b, request));
      assertEquals("has formed", refused.getMessage());
    }
  }
}
