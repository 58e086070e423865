package io.gofka.cluster.rpc;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.core.RaftSend;
import io.gofka.metadata.raft.shell.PeerUnreachable;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/** One {@link PeerLink} for each other node. */
public final class NodeLinks {
  private static final Logger LOG = Loggers.of(NodeLinks.class);

  private final Bus bus;
  private final NodeDialer dialer;
  private final Map<String, PeerLink> links = new HashMap<>();
  private Map<String, HostPort> addresses = Map.of();

  NodeLinks(Bus bus, NodeDialer dialer) {
    this.bus = bus;
    this.dialer = dialer;
  }

  /** Closes the links to nodes that are no longer listed or have another address. */
  void onAddresses(PeerAddresses changed) {
    addresses = changed.addresses();
    links
        .entrySet()
        .removeIf(
            entry -> {
              boolean stays = entry.getValue().address().equals(addresses.get(entry.getKey()));
              if (!stays) {
                entry.getValue().close();
              }
              return !stays;
            });
  }

  /** A node's address, if it is known. */
  Optional<HostPort> address(String nodeId) {
    return Optional.ofNullable(addresses.get(nodeId));
  }

  Future<Void> send(RaftSend send) {
    HostPort address = addresses.get(send.toNodeId());
    if (address == null) {
      LOG.debug("The address of {} is not known", send.toNodeId());
    } else {
      link(send.toNodeId(), address).send(send.envelope());
    }
    return Future.succeededFuture();
  }

  /** The link to a node, created on first use. */
  public PeerLink link(String nodeId, HostPort address) {
    PeerLink link = links.get(nodeId);
    if (link != null && link.address().equals(address)) {
      return link;
    }
    if (link != null) {
      link.close();
    }
    PeerLink made =
        new PeerLink(
            dialer,
            nodeId,
            address,
            () -> bus.announce(RaftAddresses.PEER_UNREACHABLE, new PeerUnreachable(nodeId)));
    links.put(nodeId, made);
    return made;
  }

  /**
   * The connection for commands to a broker. Fails with BROKER_NOT_AVAILABLE for an unknown one.
   */
  Future<NodeConnection> toBroker(int brokerId) {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .compose(
            image -> {
              BrokerImage broker = image.brokers().get(brokerId);
              if (broker == null || broker.address().isEmpty()) {
                throw new ApiException(
                    ErrorCode.BROKER_NOT_AVAILABLE,
                    "the address of broker " + brokerId + " is not known");
              }
              return link(broker.nodeId(), broker.address().get()).commandConnection();
            });
  }

  /** Another node has just connected to this one, so it is running. */
  void onSignOfLife(String nodeId) {
    PeerLink link = links.get(nodeId);
    if (link != null) {
      link.onSignOfLife();
    }
  }

  void close() {
    links.values().forEach(PeerLink::close);
    links.clear();
  }
}
