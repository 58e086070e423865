package io.gofka.cluster.rpc;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftMessage;
import io.vertx.core.Future;

/**
 * The connections to one node. There are up to three, so that they can't delay or break each other:
 * one for Raft messages and heartbeats; one for commands, many of which may be cancelled; and one
 * for snapshots, open only while it is needed.
 */
public final class PeerLink {
  private final NodeDialer dialer;
  private final String nodeId;
  private final HostPort address;
  private final RaftStream messages = new RaftStream();
  private final RaftStream chunks = new RaftStream();
  private final PeerConnector control;
  private final PeerConnector commands;
  private PeerConnector bulk;
  private long bulkUses;
  private boolean closed;

  /**
   * @param refused called when the node's process has ended
   */
  PeerLink(NodeDialer dialer, String nodeId, HostPort address, Runnable refused) {
    this.dialer = dialer;
    this.nodeId = nodeId;
    this.address = address;
    this.control =
        new PeerConnector(
            dialer,
            nodeId,
            address,
            "Raft and heartbeats",
            new PeerConnector.Listener() {
              @Override
              public void onConnected(NodeConnection connection) {
                messages.onConnected(connection);
              }

              @Override
              public void onBroken() {
                messages.onBroken();
              }

              @Override
              public void onRefused() {
                refused.run();
              }
            });
    this.commands =
        new PeerConnector(
            dialer,
            nodeId,
            address,
            "commands",
            new PeerConnector.Listener() {
              @Override
              public boolean isOnDemand() {
                return true; // Don't reconnect forever to a node that may have left the cluster.
              }
            });
  }

  HostPort address() {
    return address;
  }

  /** Sends a message now or when the connection opens; drops it when connecting fails. */
  void send(RaftEnvelope envelope) {
    boolean isChunk = envelope.message() instanceof RaftMessage.SnapshotChunk;
    PeerConnector connector = isChunk ? bulk() : control;
    RaftStream stream = isChunk ? chunks : messages;
    Future<NodeConnection> connection = connector.connection();
    if (connection.failed()) {
      return;
    }
    if (!connection.isComplete() && stream.isEmpty()) {
      connection.onFailure(failed -> stream.onBroken());
    }
    stream.send(envelope);
  }

  /** The connection for heartbeats; see {@link PeerConnector#connection}. */
  public Future<NodeConnection> connection() {
    return control.connection();
  }

  /** Whether the connection for heartbeats is open. */
  public boolean isConnected() {
    return control.isConnected();
  }

  /** The connection for commands; see {@link PeerConnector#connection}. */
  public Future<NodeConnection> commandConnection() {
    return commands.connection();
  }

  void onSignOfLife() {
    control.onSignOfLife();
    commands.onSignOfLife();
    if (bulk != null) {
      bulk.onSignOfLife();
    }
  }

  private PeerConnector bulk() {
    bulkUses++;
    if (bulk == null) {
      bulk =
          new PeerConnector(
              dialer,
              nodeId,
              address,
              "snapshots",
              new PeerConnector.Listener() {
                @Override
                public void onConnected(NodeConnection connection) {
                  chunks.onConnected(connection);
                }

                @Override
                public void onBroken() {
                  chunks.onBroken();
                }
              });
      lookAtBulkLater();
    }
    return bulk;
  }

  private void lookAtBulkLater() {
    long uses = bulkUses;
    dialer
        .vertx()
        .setTimer(
            Limits.BULK_IDLE_MS,
            due -> {
              if (closed || bulk == null) {
                return;
              }
              if (uses == bulkUses) {
                bulk.close();
                bulk = null;
                chunks.onBroken();
              } else {
                lookAtBulkLater();
              }
            });
  }

  void close() {
    closed = true;
    control.close();
    commands.close();
    messages.onBroken();
    if (bulk != null) {
      bulk.close();
      chunks.onBroken();
    }
  }
}
