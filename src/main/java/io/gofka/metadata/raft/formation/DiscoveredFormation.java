package io.gofka.metadata.raft.formation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.formation.FormationEffect.Form;
import io.gofka.metadata.raft.formation.FormationEffect.Join;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Decides what a controller does that has no list of the others, only their number N: form a new
 * quorum together with more than half of the N controllers, or join an existing cluster.
 *
 * <p>Discovery provides addresses. They are hints: what counts is what the node at an address says
 * about itself. This node asks them all for their status, in rounds, until one of these cases
 * applies:
 *
 * <ul>
 *   <li>A node has formed the quorum together with this directory: this node forms it, too.
 *   <li>A node has formed a quorum without this directory, or knows the id of a cluster: this node
 *       joins it.
 *   <li>More than half of the N controllers are there and new: they choose the first voters among
 *       themselves, after a little time for missing ones. Each controller may see others, or start
 *       at another time, so they agree by single-decree Paxos ({@link FormationAttempt}, {@link
 *       Acceptor}): any two groups of more than half have a member in common, and it remembers what
 *       it has promised to the first one, on its disk. So at most one quorum is ever formed.
 * </ul>
 *
 * <p>That reasoning needs at most N controllers. With more of them, two groups could have no common
 * member; this node then takes no part and says what to correct. For the same reason, a majority of
 * the directories must never be empty at the same time after the first start.
 */
public final class DiscoveredFormation implements Formation {
  /** Addresses to ask; when there are more, those without a node are forgotten first. */
  static final int MAX_ADDRESSES = 200;

  /** How much later each further controller begins an attempt, so that usually only one does. */
  static final long STAGGER_MS = 300;

  /** The longest pause after a failed attempt; a random part of it avoids further collisions. */
  static final int MAX_PAUSE_MS = 2_000;

  /** A number further ahead is nonsense; it would use up the numbers for later attempts. */
  private static final long MAX_LEAP = 1L << 40;

  /**
   * @param incarnationId id of this process
   * @param address where other nodes reach it
   * @param clusterId the cluster that this node belonged to before it became a controller; empty
   *     for none
   * @param controllers the configured number of controllers
   */
  public record Self(
      ReplicaKey replica,
      UUID incarnationId,
      HostPort address,
      String clusterId,
      int controllers) {}

  private final Self self;
  private final Acceptor acceptor;
  private final RandomGenerator random;
  private final StatusRounds rounds = new StatusRounds();
  private final NavigableMap<String, HostPort> addresses = new TreeMap<>();

  private Standing standing;
  private Optional<FormationAttempt> attempt = Optional.empty();
  private boolean discoveryWorks;
  private long latestBallot;
  private long majoritySinceMs = -1;
  private long nextAttemptMs;

  /** Why this node takes part in no attempt; empty if it does. */
  private String objection = "";

  /**
   * @param standing of the directory; a node that is not new only replies to the others
   * @param state as stored in the directory
   * @param random seeded by the owner
   */
  public DiscoveredFormation(
      Self self, Standing standing, AcceptorState state, RandomGenerator random) {
    this.self = self;
    this.standing = standing;
    this.acceptor = new Acceptor(state);
    this.random = random;
  }

  /** Discovery has found these addresses, possibly none. */
  public void onFound(Collection<HostPort> found) {
    discoveryWorks = true;
    found.forEach(this::add);
  }

  private void add(HostPort address) {
    if (address.equals(self.address())) {
      return;
    }
    addresses.put(address.toString(), address);
    if (addresses.size() > MAX_ADDRESSES) {
      addresses.keySet().stream()
          .filter(known -> !rounds.answers().containsKey(known))
          .findFirst()
          .ifPresent(addresses::remove);
    }
  }

  private boolean isDecided() {
    return standing != Standing.NEW;
  }

  @Override
  public List<FormationEffect> onTick(long nowMs) {
    if (isDecided()) {
      return List.of();
    }
    List<FormationEffect> effects = new ArrayList<>(advance(nowMs));
    if (!isDecided() && rounds.isTimedOut(nowMs)) {
      effects.addAll(endRound(nowMs));
    } else if (!isDecided() && rounds.isNextDue(nowMs)) {
      effects.add(rounds.begin(addresses, nowMs));
      if (rounds.isComplete()) {
        effects.addAll(endRound(nowMs));
      }
    }
    return effects;
  }

  @Override
  public long nextDeadlineMs() {
    if (isDecided()) {
      return Long.MAX_VALUE;
    }
    long attemptMs = attempt.map(FormationAttempt::deadlineMs).orElse(Long.MAX_VALUE);
    return Math.min(rounds.nextDeadlineMs(), attemptMs);
  }

  @Override
  public List<FormationEffect> onAnswer(int ofRound, String peer, NodeStatus status, long nowMs) {
    if (isDecided() || !rounds.takes(ofRound, peer)) {
      rounds.onLateAnswer();
      return List.of();
    }
    rounds.answered(peer, status);
    return rounds.isComplete() ? endRound(nowMs) : List.of();
  }

  @Override
  public List<FormationEffect> onNoAnswer(int ofRound, String peer, String why, long nowMs) {
    if (isDecided() || !rounds.takes(ofRound, peer)) {
      return List.of();
    }
    rounds.refused(peer, why.startsWith(peer + ": ") ? why.substring(peer.length() + 2) : why);
    return rounds.isComplete() ? endRound(nowMs) : List.of();
  }

  // ---- The others' attempts.

  /**
   * Another controller, or this one, makes an attempt. The state in the reply must be durable
   * before the reply is sent.
   *
   * @throws ApiException INVALID_REQUEST when this node takes no part in it
   */
  public PromiseReply onRequest(PromiseRequest request, long nowMs) {
    String refusal = refusal(request);
    if (!refusal.isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, refusal);
    }
    if (!request.ballot().proposer().equals(self.incarnationId())) {
      nextAttemptMs = Math.max(nextAttemptMs, nowMs + rounds.answerTimeoutMs()); // Let it finish.
    }
    return new PromiseReply(self.replica(), self.address(), acceptor.onRequest(request));
  }

  private String refusal(PromiseRequest request) {
    if (standing == Standing.FORMED) {
      return "has formed a quorum";
    }
    // It may help to complete an attempt that it has taken part in. It can't judge any other: it
    // may be one controller too many.
    if (standing == Standing.JOINED && acceptor.state().accepted().isEmpty()) {
      return "has joined a cluster";
    }
    if (!self.clusterId().isEmpty()) {
      return "belongs to cluster " + self.clusterId();
    }
    if (request.controllers() != self.controllers()) {
      return "is configured with server.cluster.controllers "
          + self.controllers()
          + ", not "
          + request.controllers();
    }
    return isLeap(request.ballot(), acceptor.state().promised().number())
        ? "knows no attempt near number " + request.ballot().number()
        : objection;
  }

  private static boolean isLeap(Ballot ballot, long known) {
    return ballot.number() - known > MAX_LEAP;
  }

  // ---- This node's attempts.

  /** A controller has replied to a request of this node. */
  public List<FormationEffect> onReply(PromiseRequest request, PromiseReply reply, long nowMs) {
    Ballot promised = reply.state().promised();
    if (!isLeap(promised, latestBallot)) {
      latestBallot = Math.max(latestBallot, promised.number());
    }
    if (isDecided() || !isCurrent(request)) {
      rounds.onLateAnswer();
      return List.of();
    }
    attempt.orElseThrow().onReply(reply);
    return advance(nowMs);
  }

  /** A controller has not replied to a request of this node. */
  public List<FormationEffect> onNoReply(
      PromiseRequest request, String nodeId, String why, long nowMs) {
    if (isDecided() || !isCurrent(request)) {
      return List.of();
    }
    attempt.orElseThrow().onNoReply(nodeId, why);
    return advance(nowMs);
  }

  private boolean isCurrent(PromiseRequest request) {
    return attempt.filter(now -> now.request().equals(request)).isPresent();
  }

  private List<FormationEffect> advance(long nowMs) {
    if (attempt.isEmpty()) {
      return List.of();
    }
    FormationAttempt current = attempt.get();
    if (current.chosen().isPresent()) {
      return decide(current.chosen().get());
    }
    if (!current.isPhaseOver(nowMs)) {
      return List.of();
    }
    if (current.beginAccepting(nowMs + rounds.answerTimeoutMs())) {
      return List.of(current.effect());
    }
    attempt = Optional.empty();
    nextAttemptMs = nowMs + random.nextInt(MAX_PAUSE_MS);
    return rounds.waits("not enough controllers agree: " + current.describeRefusals(), false);
  }

  private List<FormationEffect> decide(VoterSet voters) {
    SortedMap<String, UUID> directories = new TreeMap<>();
    voters
        .voters()
        .forEach((nodeId, voter) -> directories.put(nodeId, voter.directoryId().orElseThrow()));
    UUID own = directories.get(self.replica().nodeId());
    if (self.replica().directoryId().equals(own)) {
      standing = Standing.FORMED;
      return List.of(new Form(voters, directories));
    }
    standing = Standing.JOINED;
    return List.of(new Join(directories.firstKey(), Optional.ofNullable(own)));
  }

  // ---- Conclusions from a round.

  private List<FormationEffect> endRound(long nowMs) {
    rounds.close();
    Roster roster = new Roster(self.replica(), rounds.answers().values());
    Optional<VoterSet> voters = roster.formedWithThisDirectory();
    if (voters.isPresent()) {
      return decide(voters.get());
    }
    if (roster.ownNamesake().isPresent()) {
      return rounds.waits(
          "another node %s is running at %s; this one needs another server.node_id"
              .formatted(self.replica().nodeId(), roster.ownNamesake().get().address()),
          true);
    }
    Optional<NodeStatus> member = roster.member();
    return member.isPresent() ? join(member.get()) : maybeBegin(roster, nowMs);
  }

  private List<FormationEffect> join(NodeStatus member) {
    Set<String> clusters = rounds.clusterIds(self.clusterId());
    if (clusters.size() > 1) {
      return rounds.waits(
          "nodes of different clusters were found, %s: %s".formatted(clusters, rounds.describe()),
          true);
    }
    standing = Standing.JOINED;
    return List.of(
        new Join(
            member.nodeId(),
            Optional.ofNullable(member.formedWith().get(self.replica().nodeId()))));
  }

  private List<FormationEffect> maybeBegin(Roster roster, long nowMs) {
    SortedMap<String, HostPort> controllers = roster.controllers();
    controllers.put(self.replica().nodeId(), self.address());
    objection = objection(roster, controllers.keySet());
    if (!objection.isEmpty()) {
      majoritySinceMs = -1;
      return rounds.waits(objection, true);
    }
    controllers.values().removeIf(address -> !isReached(address));
    if (controllers.size() < self.controllers() / 2 + 1 || !discoveryWorks) {
      majoritySinceMs = -1;
      return rounds.waits(
          "more than half of the %s controllers must be running: %s"
              .formatted(self.controllers(), rounds.describe()),
          false);
    }
    if (majoritySinceMs < 0) {
      majoritySinceMs = nowMs;
    }
    // A single controller waits, too: a cluster may be there that was not found yet.
    boolean complete = controllers.size() == self.controllers() && self.controllers() > 1;
    long rank = controllers.headMap(self.replica().nodeId()).size();
    long patienceMs = (complete ? 0 : PATIENCE_MS) + rank * STAGGER_MS;
    if (attempt.isPresent() || nowMs < Math.max(nextAttemptMs, majoritySinceMs + patienceMs)) {
      return List.of();
    }
    latestBallot = Math.max(latestBallot, acceptor.state().promised().number()) + 1;
    Ballot ballot = new Ballot(latestBallot, self.incarnationId());
    FormationAttempt next =
        new FormationAttempt(
            self.controllers(),
            ballot,
            controllers,
            !roster.knowsOfQuorum(),
            nowMs + rounds.answerTimeoutMs());
    attempt = Optional.of(next);
    return List.of(next.effect());
  }

  /** Why no quorum may be formed before somebody corrects the configuration; empty if it may. */
  private String objection(Roster roster, Set<String> controllers) {
    if (!self.clusterId().isEmpty()) {
      return "it belongs to cluster %s and waits for a controller of that cluster: %s"
          .formatted(self.clusterId(), rounds.describe());
    }
    if (!roster.namesake().isEmpty()) {
      return "two other nodes are named %s; each needs its own server.node_id"
          .formatted(roster.namesake());
    }
    if (roster.listed().isPresent()) {
      return "%s is configured with server.cluster.peers, and this node without; all controllers need the same"
          .formatted(roster.listed().get().nodeId());
    }
    return controllers.size() <= self.controllers()
        ? ""
        : ("there are %s controllers, %s, but server.cluster.controllers is %s: set the right number"
                + " on all of them, or remove the role controller from some")
            .formatted(controllers.size(), controllers, self.controllers());
  }

  /**
   * Whether a controller answers at the address that it gives to others. If it was only found at
   * another one, the next round asks at this one.
   */
  private boolean isReached(HostPort address) {
    add(address);
    return address.equals(self.address()) || rounds.answers().containsKey(address.toString());
  }
}
