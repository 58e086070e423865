package io.gofka.metadata.raft.shell;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Finds out whether another controller has moved to another address. Discovery, nodes that connect
 * to this one, and the configuration give hints. If a hint differs from the address in use, that
 * address is asked first: a controller that answers there is never looked for elsewhere. Otherwise
 * the hints are asked, and a controller has moved when it answers there with its own name.
 *
 * <p>If the controller is a voter, it is recognised by its metadata directory, too. Only when the
 * voter answers nowhere, its node is followed with another directory: it was emptied and needs the
 * log.
 *
 * <p>Confined to one thread, without I/O or clock; times are monotonic ms.
 */
final class PeerSearch {
  /** Pause before the next search for a controller that answers nowhere. */
  static final long RETRY_MS = 1_000;

  /** The same for one that answers where it is expected, unless there is news of it. */
  static final long RECHECK_MS = 300_000;

  /** Latest hints that are kept for each controller. */
  static final int MAX_HINTS = 4;

  private static final int MAX_NAMES = 200;

  /** An action for the owner. */
  sealed interface Effect {}

  /** Request the status of the node at this address, and report the result. */
  record Ask(String nodeId, HostPort address) implements Effect {}

  /** This controller no longer answers at the old address, but at the new one. */
  record Moved(String nodeId, HostPort to) implements Effect {}

  private static final class Peer {
    private final Set<HostPort> hints = new LinkedHashSet<>();
    private Iterator<HostPort> untried = Collections.emptyIterator();
    private Optional<UUID> incarnationId = Optional.empty();
    private boolean asking;

    /** Where its node answers with another directory than the voter's. */
    private Optional<HostPort> emptied = Optional.empty();

    private long nextMs = Long.MIN_VALUE;
  }

  private final SortedMap<String, Peer> peers = new TreeMap<>();
  private Map<String, HostPort> inUse = Map.of();
  private Map<String, Voter> voters = Map.of();

  /** The addresses that this node uses now. */
  void onAddresses(PeerAddresses addresses, VoterSet current) {
    inUse = addresses.addresses();
    voters = current.voters();
  }

  /** This controller may be there. */
  void onHint(String nodeId, HostPort address) {
    if (!peers.containsKey(nodeId) && peers.size() >= MAX_NAMES) {
      return;
    }
    Peer peer = peers.computeIfAbsent(nodeId, name -> new Peer());
    if (!peer.hints.contains(address)) {
      peer.nextMs = Long.MIN_VALUE; // News: search at once.
    }
    peer.hints.remove(address); // The latest one comes last.
    peer.hints.add(address);
    if (peer.hints.size() > MAX_HINTS) {
      peer.hints.remove(peer.hints.iterator().next());
    }
  }

  /**
   * Another node has connected to this one, from wherever. Only a new process is news: a question
   * to a node is a connection, too, and would otherwise lead to the same question in return.
   */
  void onConnected(NodeStatus node) {
    onHint(node.nodeId(), node.address());
    Peer peer = peers.get(node.nodeId());
    if (peer != null && !peer.incarnationId.equals(Optional.of(node.incarnationId()))) {
      peer.incarnationId = Optional.of(node.incarnationId());
      peer.nextMs = Long.MIN_VALUE;
    }
  }

  /** No process listens at the address in use. */
  void onUnreachable(String nodeId) {
    Optional.ofNullable(peers.get(nodeId)).ifPresent(peer -> peer.nextMs = Long.MIN_VALUE);
  }

  /** To be called after each hint and change of the addresses, and at {@link #nextDeadlineMs}. */
  List<Effect> onTick(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    peers.forEach(
        (nodeId, peer) -> {
          if (isDoubtful(nodeId, peer) && !peer.asking && nowMs >= peer.nextMs) {
            HostPort current = inUse.get(nodeId);
            List<HostPort> elsewhere = new ArrayList<>(peer.hints);
            elsewhere.remove(current);
            Collections.reverse(elsewhere);
            peer.untried = elsewhere.iterator();
            peer.emptied = Optional.empty();
            effects.add(ask(nodeId, peer, current));
          }
        });
    return effects;
  }

  /** Whether there is a hint at another address than the one in use. */
  private boolean isDoubtful(String nodeId, Peer peer) {
    HostPort current = inUse.get(nodeId);
    return current != null && peer.hints.stream().anyMatch(hint -> !hint.equals(current));
  }

  private static Ask ask(String nodeId, Peer peer, HostPort address) {
    peer.asking = true;
    return new Ask(nodeId, address);
  }

  long nextDeadlineMs() {
    return peers.entrySet().stream()
        .filter(peer -> !peer.getValue().asking)
        .filter(peer -> isDoubtful(peer.getKey(), peer.getValue()))
        .mapToLong(peer -> peer.getValue().nextMs)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * The result of {@link Ask}.
   *
   * @param status empty if there was no answer
   */
  List<Effect> onResult(Ask asked, Optional<NodeStatus> status, long nowMs) {
    Peer peer = peers.get(asked.nodeId());
    HostPort current = inUse.get(asked.nodeId());
    peer.asking = false;
    Optional<NodeStatus> found = status.filter(one -> one.nodeId().equals(asked.nodeId()));
    if (current == null || found.filter(this::isExpected).isPresent()) {
      boolean stays = current == null || asked.address().equals(current);
      peer.nextMs = nowMs + (stays ? RECHECK_MS : RETRY_MS);
      return stays ? List.of() : List.of(new Moved(asked.nodeId(), asked.address()));
    }
    if (found.isPresent() && peer.emptied.isEmpty()) {
      peer.emptied = Optional.of(asked.address());
    }
    if (peer.untried.hasNext()) {
      return List.of(ask(asked.nodeId(), peer, peer.untried.next()));
    }
    peer.nextMs = nowMs + (peer.emptied.isPresent() ? RECHECK_MS : RETRY_MS);
    return peer.emptied
        .filter(address -> !address.equals(current))
        .<List<Effect>>map(address -> List.of(new Moved(asked.nodeId(), address)))
        .orElse(List.of());
  }

  private boolean isExpected(NodeStatus found) {
    Voter voter = voters.get(found.nodeId());
    return voter == null || voter.directoryId().map(found.directoryId()::equals).orElse(true);
  }
}
