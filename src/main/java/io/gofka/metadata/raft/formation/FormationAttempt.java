package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One attempt to form the quorum (the proposer of single-decree Paxos). Phase 1 collects promises,
 * phase 2 lets the controllers accept the voters. They are chosen when more than half of all
 * controllers have accepted them in the same attempt.
 *
 * <p>An earlier attempt may have succeeded unnoticed. More than half of the controllers have
 * promised, so at least one of them knows its voters; the latest voters that any of them has
 * accepted are therefore proposed again. Only if there are none may this attempt propose its own:
 * all that have promised.
 */
final class FormationAttempt {
  private final int majority;
  private final boolean mayChooseVoters;
  private final SortedMap<String, HostPort> controllers;
  private final Set<String> pending = new TreeSet<>();
  private final SortedMap<String, PromiseReply> promises = new TreeMap<>();
  private final Set<String> acceptedBy = new TreeSet<>();
  private final SortedMap<String, String> refusals = new TreeMap<>();
  private PromiseRequest request;
  private long deadlineMs;

  /**
   * @param controllers to ask, by node id, including this one
   * @param mayChooseVoters whether it may propose voters of its own
   * @param deadlineMs for the replies of phase 1
   */
  FormationAttempt(
      int configuredControllers,
      Ballot ballot,
      SortedMap<String, HostPort> controllers,
      boolean mayChooseVoters,
      long deadlineMs) {
    this.majority = configuredControllers / 2 + 1;
    this.mayChooseVoters = mayChooseVoters;
    this.controllers = new TreeMap<>(controllers);
    ask(new PromiseRequest(configuredControllers, ballot, Optional.empty()), deadlineMs);
  }

  private void ask(PromiseRequest next, long nextDeadlineMs) {
    request = next;
    deadlineMs = nextDeadlineMs;
    pending.clear();
    pending.addAll(controllers.keySet());
  }

  FormationEffect.AskPromise effect() {
    return new FormationEffect.AskPromise(controllers, request);
  }

  PromiseRequest request() {
    return request;
  }

  long deadlineMs() {
    return deadlineMs;
  }

  /**
   * A controller has replied to {@link #request()}. A reply to phase 1 must not arrive here during
   * phase 2: it would count as consent to the voters.
   */
  void onReply(PromiseReply reply) {
    String nodeId = reply.replica().nodeId();
    if (!pending.remove(nodeId)) {
      return;
    }
    if (!reply.state().promised().equals(request.ballot())) {
      refusals.put(nodeId, "has promised a later attempt");
    } else if (request.voters().isEmpty()) {
      promises.put(nodeId, reply);
    } else {
      acceptedBy.add(nodeId);
    }
  }

  void onNoReply(String nodeId, String why) {
    if (pending.remove(nodeId)) {
      refusals.put(nodeId, why);
    }
  }

  /** The voters of the quorum, once they are chosen for good. */
  Optional<VoterSet> chosen() {
    return acceptedBy.size() >= majority ? request.voters() : Optional.empty();
  }

  /** Whether no further reply is waited for in this phase. */
  boolean isPhaseOver(long nowMs) {
    return pending.isEmpty() || nowMs >= deadlineMs;
  }

  /** Begins phase 2 after a successful phase 1; returns false when the attempt has failed. */
  boolean beginAccepting(long nextDeadlineMs) {
    if (request.voters().isPresent() || promises.size() < majority) {
      return false;
    }
    Optional<VoterSet> voters = votersToPropose();
    voters.ifPresent(
        some ->
            ask(
                new PromiseRequest(request.controllers(), request.ballot(), voters),
                nextDeadlineMs));
    return voters.isPresent();
  }

  private Optional<VoterSet> votersToPropose() {
    Optional<VoterSet> known =
        promises.values().stream()
            .map(PromiseReply::state)
            .max(Comparator.comparing(AcceptorState::acceptedIn))
            .flatMap(AcceptorState::accepted);
    return known.isPresent() || !mayChooseVoters ? known : Optional.of(allThatPromised());
  }

  private VoterSet allThatPromised() {
    SortedMap<String, Voter> voters = new TreeMap<>();
    promises.forEach(
        (nodeId, reply) ->
            voters.put(
                nodeId,
                new Voter(nodeId, Optional.of(reply.replica().directoryId()), reply.address())));
    return new VoterSet(voters);
  }

  /** Which controllers take no part, and why, for the log. */
  String describeRefusals() {
    SortedMap<String, String> why = new TreeMap<>(refusals);
    pending.forEach(nodeId -> why.put(nodeId, "doesn't answer"));
    return why.entrySet().stream()
        .map(refusal -> refusal.getKey() + ": " + refusal.getValue())
        .collect(Collectors.joining("; "));
  }
}
