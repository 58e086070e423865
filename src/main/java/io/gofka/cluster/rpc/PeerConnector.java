package io.gofka.cluster.rpc;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.slf4j.Logger;

/**
 * Keeps a connection to one node open, from the first request for it on.
 *
 * <p>States: IDLE → CONNECTING → CONNECTED. After a failure it connects again: the first attempts
 * follow at once, to find out whether only the connection broke or the process has ended; later
 * ones (WAITING) after growing pauses. An on-demand connection returns to IDLE instead, after the
 * same pauses. CLOSED is final.
 */
final class PeerConnector {
  private static final Logger LOG = Loggers.of(PeerConnector.class);

  /**
   * Pauses before the first attempts after a connection broke, in ms. There are several because a
   * process that is being killed may still accept a connection.
   */
  private static final int[] QUICK_TRIES_MS = {0, 20, 50};

  /** If a connection breaks sooner, the next attempt waits as if the connection had failed. */
  private static final long USEFUL_MS = 1_000;

  /** Gets the events of the connection. */
  interface Listener {
    /** The connection is open. */
    default void onConnected(NodeConnection connection) {}

    /** The connection broke. */
    default void onBroken() {}

    /** The node's host refuses connections: the process has ended. */
    default void onRefused() {}

    /** Whether to reconnect only when {@link #connection} is called. */
    default boolean isOnDemand() {
      return false;
    }
  }

  private enum State {
    IDLE,
    CONNECTING,
    CONNECTED,
    WAITING,
    CLOSED
  }

  private final NodeDialer dialer;
  private final String nodeId;
  private final HostPort address;
  private final String purpose;
  private final Listener listener;
  private final Backoff backoff;
  private State state = State.IDLE;
  private Promise<NodeConnection> next = Promise.promise();
  private NodeConnection current;
  private long timer = -1;
  private int quickTries = QUICK_TRIES_MS.length;
  private boolean refusalTold;
  private boolean dialNow;
  private long connectedMs;

  /**
   * @param purpose for the log, to distinguish several connections to the same node
   */
  PeerConnector(
      NodeDialer dialer, String nodeId, HostPort address, String purpose, Listener listener) {
    this.dialer = dialer;
    this.nodeId = nodeId;
    this.address = address;
    this.purpose = purpose;
    this.listener = listener;
    this.backoff = dialer.backoff();
  }

  HostPort address() {
    return address;
  }

  /**
   * The connection, once it is open. Fails when the current attempt fails, or immediately during
   * the pause between two attempts.
   */
  Future<NodeConnection> connection() {
    switch (state) {
      case CONNECTED -> {
        return Future.succeededFuture(current);
      }
      case WAITING, CLOSED -> {
        return Future.failedFuture(new NoConnection(nodeId + " at " + address));
      }
      case IDLE -> dial();
      case CONNECTING -> {}
    }
    return next.future();
  }

  boolean isConnected() {
    return state == State.CONNECTED;
  }

  /** The other node is running: it has connected to this one. */
  void onSignOfLife() {
    if (state == State.WAITING) {
      dialer.vertx().cancelTimer(timer);
      backoff.reset();
      again();
    } else if (state == State.CONNECTING) {
      dialNow = true; // The current attempt may have reached the node's previous process.
    }
  }

  void close() {
    dialer.vertx().cancelTimer(timer);
    state = State.CLOSED;
    if (current != null) {
      current.close();
    }
    next.tryFail(new NoConnection(nodeId + " is no longer dialled"));
  }

  private void dial() {
    state = State.CONNECTING;
    dialNow = false;
    dialer.dial(address, nodeId).onComplete(this::onConnected, this::onFailed);
  }

  private void onConnected(NodeConnection connection) {
    if (state != State.CONNECTING) {
      connection.close();
      return;
    }
    if (backoff.tries() > dialer.maxReconnectionRetries()) {
      LOG.info("{} at {} is back (for {})", nodeId, address, purpose);
    }
    state = State.CONNECTED;
    current = connection;
    connectedMs = nowMs();
    refusalTold = false;
    connection.closed().onComplete(v -> onBroken(connection));
    Promise<NodeConnection> waiting = next;
    next = Promise.promise();
    listener.onConnected(connection);
    waiting.tryComplete(connection);
  }

  private void onBroken(NodeConnection connection) {
    if (current != connection) {
      return;
    }
    current = null;
    if (state != State.CONNECTED) {
      return;
    }
    LOG.info("The connection to {} at {} for {} broke", nodeId, address, purpose);
    if (nowMs() - connectedMs >= USEFUL_MS) {
      backoff.reset();
      quickTries = 0;
    }
    listener.onBroken();
    retry();
  }

  private void onFailed(Throwable cause) {
    if (state != State.CONNECTING) {
      return;
    }
    if (NodeConnection.isRefusal(cause) && !refusalTold) {
      refusalTold = true;
      quickTries = QUICK_TRIES_MS.length;
      listener.onRefused();
    }
    if (isOfOtherRelease(cause)) {
      // Greetings has logged it, once for all connections and attempts.
    } else if (backoff.tries() == 0) {
      LOG.info("{} can't be reached for {}: {}", nodeId, purpose, cause.getMessage());
    } else if (backoff.tries() == dialer.maxReconnectionRetries()) {
      LOG.warn(
          "{} is unreachable after {} attempts for {}: {}",
          nodeId,
          backoff.tries(),
          purpose,
          cause.getMessage());
    }
    Promise<NodeConnection> waiting = next;
    next = Promise.promise();
    if (state == State.CONNECTING) {
      retry();
    }
    waiting.tryFail(cause);
  }

  private static boolean isOfOtherRelease(Throwable cause) {
    return cause instanceof ApiException refused
        && refused.errorCode() == ErrorCode.UNSUPPORTED_VERSION;
  }

  private void retry() {
    long pauseMs =
        dialNow
            ? 0
            : quickTries < QUICK_TRIES_MS.length ? QUICK_TRIES_MS[quickTries++] : backoff.nextMs();
    if (pauseMs == 0) {
      again();
      return;
    }
    state = State.WAITING;
    timer =
        dialer
            .vertx()
            .setTimer(
                pauseMs,
                due -> {
                  if (state == State.WAITING) {
                    again();
                  }
                });
  }

  private void again() {
    if (listener.isOnDemand()) {
      state = State.IDLE;
    } else {
      dial();
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  /** There is currently no connection, so nothing was sent. */
  static final class NoConnection extends Exception {
    private static final long serialVersionUID = 1L;

    NoConnection(String what) {
      super("no connection to " + what, null, false, false);
    }
  }
}
