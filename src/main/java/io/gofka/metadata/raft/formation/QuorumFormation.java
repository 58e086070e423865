package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.formation.FormationEffect.Form;
import io.gofka.metadata.raft.formation.FormationEffect.Join;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides what a controller with an empty metadata directory does: form a new quorum with its
 * peers, or join an existing cluster.
 *
 * <p>It asks all configured peers for their status, in rounds, until one of these cases applies:
 *
 * <ul>
 *   <li>A peer has formed the quorum together with this directory: this node forms it, too. It was
 *       only slower, or was stopped before it could store the decision.
 *   <li>A peer has formed a quorum without this directory, or knows the id of a cluster: this node
 *       joins it, without a vote. This also applies to a controller whose directory was emptied,
 *       because it no longer knows its earlier votes.
 *   <li>A peer has joined a cluster, but doesn't know its id yet: this node waits for a peer that
 *       formed the quorum, since this directory may be a part of it.
 *   <li>A majority of the peers answers, including this node, all of them are new, and all are
 *       configured with the same peers: the quorum is formed. It first waits a little for the
 *       missing peers, since a node that takes part from the beginning need not be added as voter
 *       later. A node that already knows a cluster id never forms a quorum; it waits for its
 *       cluster.
 * </ul>
 *
 * <p>Nodes that decide independently form the same quorum: its configuration has the peers that all
 * are configured with, without directory ids, and its log is empty.
 *
 * <p>Limitation: the decision only uses what the running nodes know. Example: a and b have formed
 * the quorum of a, b and c, and c was never started. If a's directory is emptied, and a and c are
 * started while b is down, this looks like a first start, and they form a second quorum. Therefore
 * a majority of the directories must never be empty at the same time after the first start.
 *
 * <p>Confined to one thread, without I/O or clock; times are monotonic ms.
 */
public final class QuorumFormation implements Formation {
  /**
   * @param clusterId the cluster that this node belonged to before it became a controller; empty
   *     for none
   * @param peers the configured controllers, by node id
   */
  public record Self(
      String nodeId, UUID directoryId, String clusterId, SortedMap<String, HostPort> peers) {
    public Self {
      Objects.requireNonNull(nodeId, "nodeId");
      Objects.requireNonNull(clusterId, "clusterId");
      peers = new TreeMap<>(peers);
    }
  }

  private final Self self;
  private final SortedMap<String, HostPort> others;
  private final StatusRounds rounds = new StatusRounds();
  private final SortedMap<String, NodeStatus> answers = rounds.answers();
  private boolean decided;
  private long majoritySinceMs = -1;

  public QuorumFormation(Self self) {
    this.self = self;
    this.others = new TreeMap<>(self.peers());
    this.others.remove(self.nodeId());
  }

  @Override
  public List<FormationEffect> onTick(long nowMs) {
    if (decided) {
      return List.of();
    }
    if (rounds.isTimedOut(nowMs)) {
      return endRound(nowMs);
    }
    return rounds.isNextDue(nowMs) ? beginRound(nowMs) : List.of();
  }

  @Override
  public long nextDeadlineMs() {
    return decided ? Long.MAX_VALUE : rounds.nextDeadlineMs();
  }

  @Override
  public List<FormationEffect> onAnswer(int ofRound, String peer, NodeStatus status, long nowMs) {
    if (decided || !rounds.takes(ofRound, peer)) {
      rounds.onLateAnswer();
      return List.of();
    }
    if (status.nodeId().equals(peer)) {
      rounds.answered(peer, status);
    } else {
      rounds.refused(
          peer,
          "the node at %s should be %s, but is %s"
              .formatted(others.get(peer), peer, status.nodeId()));
    }
    return rounds.isComplete() ? endRound(nowMs) : List.of();
  }

  @Override
  public List<FormationEffect> onNoAnswer(int ofRound, String peer, String why, long nowMs) {
    if (decided || !rounds.takes(ofRound, peer)) {
      return List.of();
    }
    rounds.refused(peer, why);
    return rounds.isComplete() ? endRound(nowMs) : List.of();
  }

  private List<FormationEffect> beginRound(long nowMs) {
    List<FormationEffect> effects = new ArrayList<>();
    effects.add(rounds.begin(others, nowMs));
    if (others.isEmpty()) {
      effects.addAll(endRound(nowMs));
    }
    return effects;
  }

  private List<FormationEffect> endRound(long nowMs) {
    rounds.close();
    Optional<NodeStatus> formedWithUs =
        answers.values().stream().filter(this::hasFormedWithThisDirectory).findFirst();
    if (formedWithUs.isPresent()) {
      return form(formedWithUs.get().formedWith());
    }
    Optional<NodeStatus> member = answers.values().stream().filter(this::knowsCluster).findFirst();
    if (member.isPresent()) {
      return join(member.get());
    }
    Optional<NodeStatus> follower =
        answers.values().stream().filter(peer -> peer.standing() == Standing.JOINED).findFirst();
    return follower.isPresent() ? awaitQuorumOf(follower.get()) : maybeBegin(nowMs);
  }

  private boolean hasFormedWithThisDirectory(NodeStatus peer) {
    return peer.standing() == Standing.FORMED
        && self.directoryId().equals(peer.formedWith().get(self.nodeId()));
  }

  private boolean knowsCluster(NodeStatus peer) {
    return peer.standing() == Standing.FORMED || !peer.clusterId().isEmpty();
  }

  private List<FormationEffect> awaitQuorumOf(NodeStatus follower) {
    majoritySinceMs = -1;
    return rounds.waits(
        "%s has joined a quorum that had not started yet; waiting for a node that formed it: %s"
            .formatted(follower.nodeId(), rounds.describe()),
        false);
  }

  private List<FormationEffect> join(NodeStatus member) {
    Set<String> clusters = rounds.clusterIds(self.clusterId());
    if (clusters.size() > 1) {
      return rounds.waits(
          "it and the named peers belong to different clusters, %s: %s"
              .formatted(clusters, rounds.describe()),
          true);
    }
    decided = true;
    Optional<UUID> lost = Optional.ofNullable(member.formedWith().get(self.nodeId()));
    return List.of(new Join(member.nodeId(), lost));
  }

  private List<FormationEffect> maybeBegin(long nowMs) {
    if (!self.peers().containsKey(self.nodeId())) {
      return rounds.waits(
          "it is not one of the configured peers and waits for a cluster to join: "
              + rounds.describe(),
          true);
    }
    if (!self.clusterId().isEmpty()) {
      return rounds.waits(
          "it belongs to cluster %s and waits for a controller of that cluster: %s"
              .formatted(self.clusterId(), rounds.describe()),
          true);
    }
    for (NodeStatus peer : answers.values()) {
      if (!peer.peers().equals(self.peers())) {
        majoritySinceMs = -1;
        return rounds.waits(
            "all must be configured with the same peers, but %s has %s and %s has %s"
                .formatted(self.nodeId(), self.peers(), peer.nodeId(), peer.peers()),
            true);
      }
    }
    if (1 + answers.size() < self.peers().size() / 2 + 1) {
      majoritySinceMs = -1;
      return rounds.waits("a majority must be running: " + rounds.describe(), false);
    }
    if (majoritySinceMs < 0) {
      majoritySinceMs = nowMs;
    }
    boolean all = answers.size() == others.size();
    if (!all && nowMs - majoritySinceMs < PATIENCE_MS) {
      return rounds.waits(
          "a majority is running; waiting for the others: " + rounds.describe(), false);
    }
    SortedMap<String, UUID> directories = new TreeMap<>();
    answers.forEach((nodeId, peer) -> directories.put(nodeId, peer.directoryId()));
    directories.put(self.nodeId(), self.directoryId());
    return form(directories);
  }

  private List<FormationEffect> form(SortedMap<String, UUID> directories) {
    for (NodeStatus peer : answers.values()) {
      boolean took = peer.standing() == Standing.FORMED;
      if (took && !peer.peers().equals(self.peers())) {
        return rounds.waits(
            "%s has formed a quorum of %s, but this node is configured with %s"
                .formatted(peer.nodeId(), peer.peers(), self.peers()),
            true);
      }
    }
    decided = true;
    SortedMap<String, Voter> voters = new TreeMap<>();
    self.peers()
        .forEach(
            (nodeId, address) -> voters.put(nodeId, new Voter(nodeId, Optional.empty(), address)));
    return List.of(new Form(new VoterSet(voters), directories));
  }
}
