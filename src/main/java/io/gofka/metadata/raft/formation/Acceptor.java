package io.gofka.metadata.raft.formation;

/**
 * Keeps the promises of one controller: it accepts the voters of an attempt unless it has promised
 * a later one (the acceptor of single-decree Paxos).
 */
final class Acceptor {
  private AcceptorState state;

  Acceptor(AcceptorState state) {
    this.state = state;
  }

  AcceptorState state() {
    return state;
  }

  /** Returns the state after the request; it includes the request if that was not too late. */
  AcceptorState onRequest(PromiseRequest request) {
    Ballot ballot = request.ballot();
    if (ballot.compareTo(state.promised()) >= 0) {
      state =
          request.voters().isPresent()
              ? new AcceptorState(ballot, ballot, request.voters())
              : new AcceptorState(ballot, state.acceptedIn(), state.accepted());
    }
    return state;
  }
}
