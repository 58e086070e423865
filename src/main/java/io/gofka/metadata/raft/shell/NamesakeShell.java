package io.gofka.metadata.raft.shell;

import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.shell.FormationVerticle.Start;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Checks whether another process with this node's name is running: with a copy of its metadata
 * directory, both would vote in the name of one. The peers report the address under which they know
 * the node, or discovery does. Only an address other than this node's own is checked, because two
 * processes can't use the same port.
 */
final class NamesakeShell {
  private final Bus bus;
  private final Start self;
  private final Function<String, Future<Void>> onFound;

  /**
   * @param onFound gets a sentence for the log that says where the other process runs
   */
  NamesakeShell(Bus bus, Start self, Function<String, Future<Void>> onFound) {
    this.bus = bus;
    this.self = self;
    this.onFound = onFound;
  }

  /** Completes when no such process was found, or it was reported. */
  Future<Void> search() {
    List<Future<Void>> asked = new ArrayList<>();
    self.peers()
        .forEach(
            (peer, address) -> {
              if (!peer.equals(self.nodeId())) {
                asked.add(
                    bus.request(RaftAddresses.HELLO, new Hello(address))
                        .compose(this::lookWhereItKnowsThisNode)
                        .otherwiseEmpty());
              }
            });
    return Future.join(asked).mapEmpty();
  }

  /** The same for nodes of this name that discovery has found. */
  Future<Void> search(Collection<FoundNode> found) {
    return Future.join(
            found.stream()
                .filter(node -> node.nodeId().equals(self.nodeId()))
                .map(node -> look(node.address(), "discovery").otherwiseEmpty())
                .toList())
        .mapEmpty();
  }

  private Future<Void> lookWhereItKnowsThisNode(NodeStatus peer) {
    HostPort known = peer.peers().get(self.nodeId());
    return known == null ? Future.succeededFuture() : look(known, peer.nodeId());
  }

  private Future<Void> look(HostPort address, String source) {
    if (address.equals(self.address())) {
      return Future.succeededFuture();
    }
    return bus.request(RaftAddresses.HELLO, new Hello(address))
        .compose(
            there ->
                there.nodeId().equals(self.nodeId())
                        && !there.incarnationId().equals(self.incarnationId())
                    ? onFound.apply(
                        ("another node %s is running at %s, according to %s; this one, at %s, needs"
                                + " another server.node_id")
                            .formatted(self.nodeId(), address, source, self.address()))
                    : Future.succeededFuture());
  }
}
