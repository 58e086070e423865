package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make where controllers without a list of each other form the quorum. */
final class FormationMutants {
  private FormationMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "half of the controllers form a quorum",
            "metadata/raft/formation/FormationAttempt.java",
            "configuredControllers / 2 + 1",
            "(configuredControllers + 1) / 2"),
        new Mutant(
            "voters of an earlier attempt are accepted in spite of a promise",
            "metadata/raft/formation/Acceptor.java",
            "if (ballot.compareTo(state.promised()) >= 0) {",
            """
            if (ballot.compareTo(state.promised()) < 0 && request.voters().isPresent()) {
              return new AcceptorState(ballot, ballot, request.voters());
            }
            if (ballot.compareTo(state.promised()) >= 0) {"""),
        new Mutant(
            "a new attempt overlooks the voters of earlier ones",
            "metadata/raft/formation/FormationAttempt.java",
            "return known.isPresent() || !mayChooseVoters ? known : Optional.of(allThatPromised());",
            "return Optional.of(allThatPromised());"),
        new Mutant(
            "a new attempt takes over the voters of the earliest one",
            "metadata/raft/formation/FormationAttempt.java",
            ".max(Comparator.comparing(AcceptorState::acceptedIn))",
            ".filter(state -> state.accepted().isPresent())\n"
                + ".min(Comparator.comparing(AcceptorState::acceptedIn))"),
        new Mutant(
            "promises of too few controllers are enough",
            "metadata/raft/formation/FormationAttempt.java",
            "|| promises.size() < majority) {",
            "|| promises.isEmpty()) {"),
        new Mutant(
            "two processes make the same attempt",
            "metadata/raft/formation/DiscoveredFormation.java",
            "new Ballot(latestBallot, self.incarnationId())",
            "new Ballot(latestBallot, new java.util.UUID(1, 1))"),
        new Mutant(
            "a late reply to an earlier phase counts in the next one",
            "metadata/raft/formation/DiscoveredFormation.java",
            "return attempt.filter(now -> now.request().equals(request)).isPresent();",
            "return attempt.isPresent();"),
        new Mutant(
            "a controller joins the quorum that it is a part of",
            "metadata/raft/formation/DiscoveredFormation.java",
            "if (voters.isPresent()) {\n      return decide(voters.get());",
            "if (voters.isPresent() && nowMs < 0) {\n      return decide(voters.get());"),
        new Mutant(
            "failed attempts are never repeated",
            "metadata/raft/formation/DiscoveredFormation.java",
            "    attempt = Optional.empty();\n    nextAttemptMs",
            "    nextAttemptMs"),
        new Mutant(
            "a promise is given before it is on disk",
            "metadata/raft/shell/PromiseShell.java",
            "return keep(reply.state()).map(reply);",
            "keep(reply.state()); return Future.succeededFuture(reply);"));
  }
}
