package io.gofka.cluster.rpc.report;

import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeDialer;
import io.gofka.common.Backoff;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.metadata.raft.NodeStatus;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Makes this node known to a visualizer outside the cluster: by a connection that stays open and
 * carries nothing but the greeting and pings. The visualizer then connects to this node by itself.
 */
public final class VisualizerLink {
  private static final Logger LOG = Loggers.of(VisualizerLink.class);

  private final Vertx vertx;
  private final NodeDialer dialer;
  private final HostPort address;
  private final Backoff backoff;
  private Optional<NodeConnection> connection = Optional.empty();
  private long timer = -1;
  private boolean closed;

  public VisualizerLink(Vertx vertx, NodeDialer dialer, HostPort address) {
    this.vertx = vertx;
    this.dialer = dialer;
    this.address = address;
    this.backoff = dialer.backoff();
  }

  /** Connects, and again after each failure, until {@link #close}. */
  public void open() {
    dialer.dial(address, "").onComplete(this::onConnected, this::onFailed);
  }

  private void onConnected(NodeConnection made) {
    if (closed) {
      made.close();
      return;
    }
    LOG.info("Known to the visualizer {} at {}", made.remote().nodeId(), address);
    backoff.reset();
    connection = Optional.of(made);
    made.closed().onComplete(gone -> onBroken());
  }

  private void onBroken() {
    connection = Optional.empty();
    again();
  }

  private void onFailed(Throwable cause) {
    if (backoff.tries() == 0) {
      LOG.info("The visualizer can't be reached yet: {}", cause.getMessage());
    }
    again();
  }

  private void again() {
    if (!closed) {
      timer = vertx.setTimer(backoff.nextMs(), due -> open());
    }
  }

  /** The visualizer, while there is a connection. */
  public Optional<NodeStatus> remote() {
    return connection.map(NodeConnection::remote);
  }

  public void close() {
    closed = true;
    vertx.cancelTimer(timer);
    connection.ifPresent(NodeConnection::close);
  }
}
