package io.gofka.client.connection;

import io.gofka.common.HostPort;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections of one part of a client, such as its producer or one group member: one to each
 * node, opened when it is needed, and again after it has broken.
 *
 * <p>A node answers the requests of one connection in their order. A request that waits at the node
 * for records or for other members delays those behind it, so parts that must not wait for each
 * other have connections of their own.
 *
 * <p>Confined to the client's event loop.
 */
public final class NodeConnections {
  private static final int WATCH_MS = Cluster.SILENCE_MS / 4;

  private final Cluster cluster;
  private final boolean failsAtFaults;
  private final Map<Integer, Entry> connections = new HashMap<>();

  private boolean isWatching;

  private record Entry(HostPort address, Future<KafkaConnection> opened) {
    boolean isUsable() {
      return !opened.failed() && !(opened.succeeded() && opened.result().isClosed());
    }
  }

  NodeConnections(Cluster cluster, boolean failsAtFaults) {
    this.failsAtFaults = failsAtFaults;
    this.cluster = cluster;
  }

  /** The event loop to which these connections are confined. */
  public ClientLoop loop() {
    return cluster.loop();
  }

  /**
   * Sends a request once. A connection that has failed is opened again after a pause, so this may
   * be called again at once.
   *
   * <p>Fails with a {@link ClientException}.
   */
  public <R extends ApiMessage> Future<R> send(int nodeId, Call<R> call) {
    return failsAtFaults
        ? cluster.faults().send(nodeId, call.key(), () -> sendNow(nodeId, call))
        : sendNow(nodeId, call);
  }

  private <R extends ApiMessage> Future<R> sendNow(int nodeId, Call<R> call) {
    watch();
    return connection(nodeId).compose(open -> open.send(call));
  }

  /**
   * A machine that fails at once closes no connections. As soon as the cluster has replaced such a
   * node, requests to it fail, so that their senders can ask the new leader.
   */
  private void watch() {
    if (isWatching) {
      return;
    }
    isWatching = true;
    cluster
        .pause(WATCH_MS)
        .onSuccess(
            over -> {
              isWatching = false;
              boolean isBusy = false;
              for (Map.Entry<Integer, Entry> each : Map.copyOf(connections).entrySet()) {
                isBusy |= check(each.getKey(), each.getValue().opened);
              }
              if (isBusy) {
                watch();
              }
            });
  }

  /** Returns whether there is something to watch. */
  private boolean check(int nodeId, Future<KafkaConnection> opened) {
    if (!opened.succeeded()) {
      return !opened.isComplete();
    }
    KafkaConnection connection = opened.result();
    if (connection.isSilent(Cluster.SILENCE_MS)) {
      if (cluster.knows(nodeId)) {
        cluster.refreshNodes();
      } else {
        connection.giveUp();
      }
    }
    return connection.isBusy();
  }

  private Future<KafkaConnection> connection(int nodeId) {
    Entry known = connections.get(nodeId);
    if (known != null && known.isUsable()) {
      if (cluster.isAt(nodeId, known.address)) {
        return known.opened;
      }
      known.opened.onSuccess(KafkaConnection::retire);
    }
    Future<HostPort> address = cluster.address(nodeId);
    connections.values().removeIf(entry -> !entry.isUsable());
    return address.succeeded()
        ? open(nodeId, address.result())
        : address.compose(found -> connection(nodeId));
  }

  private Future<KafkaConnection> open(int nodeId, HostPort address) {
    Future<KafkaConnection> opened = cluster.open(address);
    connections.put(nodeId, new Entry(address, opened));
    return opened;
  }

  /** Closes all; requests without an answer fail. The next request opens a connection again. */
  public Future<Void> close() {
    List<Future<?>> closing = new ArrayList<>();
    for (Entry entry : connections.values()) {
      if (entry.opened.succeeded()) {
        closing.add(entry.opened.result().close());
      } else {
        entry.opened.onSuccess(KafkaConnection::close); // Not waited for: it may take long.
      }
    }
    connections.clear();
    return Future.join(closing).<Void>mapEmpty().otherwiseEmpty();
  }
}
