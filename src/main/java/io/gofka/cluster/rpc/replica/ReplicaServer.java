package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.socket.StreamSocket;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import org.slf4j.Logger;

/** Passes a follower's new stream from the control loop to its {@link ReplicaServerVerticle}. */
public final class ReplicaServer {
  /**
   * Serves a new stream. Answered by ReplicaServerVerticle, when the socket is on its event loop.
   * Fails when the connection is closed meanwhile.
   */
  static final Address<Accepted, Void> SERVE_FOLLOWER = new Address<>("replica.serve-follower");

  private static final Logger LOG = Loggers.of(ReplicaServer.class);

  /**
   * @param node the follower, as it has greeted
   */
  record Accepted(StreamSocket socket, NodeStatus node) {}

  private final Bus bus;
  private final ReplicaShards shards;

  public ReplicaServer(Bus bus, ReplicaShards shards) {
    this.bus = bus;
    this.shards = shards;
  }

  /** Verticle 0 refuses a node that isn't a known broker. */
  public void accept(StreamSocket socket, NodeStatus node) {
    bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(image -> image.numericId(node.nodeId()).orElse(0) % shards.count())
        .compose(number -> bus.request(SERVE_FOLLOWER.at(number), new Accepted(socket, node)))
        .onFailure(
            cause -> {
              LOG.debug("The stream from {} can't be served", node.nodeId(), cause);
              socket.close();
            });
  }
}
