package io.gofka.cluster.rpc;

import io.gofka.cluster.internals.GrpcInternals;
import io.gofka.common.NodeFaults;
import io.gofka.common.NodeFaults.LinkFault;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Cuts and slows the connections of one event loop to other nodes while a fault on purpose says so:
 * those that are open, and later ones. Without a fault it only knows which connections are open.
 */
final class LinkFaults {
  private static final AttributeKey<Queue<Runnable>> ACTIONS =
      AttributeKey.valueOf(LinkFaults.class, "actions");

  private final Vertx vertx;
  private final Map<Channel, String> open = new HashMap<>();
  private final Map<Channel, LinkFaultHandler> broken = new HashMap<>();
  private NodeFaults faults = NodeFaults.NONE;
  private Promise<Void> changed = Promise.promise();

  LinkFaults(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Other faults are there, or none any more. */
  void use(NodeFaults current) {
    faults = current;
    Map.copyOf(open).forEach(this::apply);
    Promise<Void> before = changed;
    changed = Promise.promise();
    before.complete();
  }

  /** Whether no connection to a node can be opened at the moment. */
  boolean isCut(String nodeId) {
    return faults.link(nodeId).filter(LinkFault::isCut).isPresent();
  }

  /**
   * Completes when connections to a node are possible. Fails after the time that the kernel would
   * try to connect.
   */
  Future<Void> whenWhole(String nodeId) {
    return whenWhole(nodeId, vertx.timer(RpcSettings.ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS));
  }

  private Future<Void> whenWhole(String nodeId, Future<Void> late) {
    if (!isCut(nodeId)) {
      return Future.succeededFuture();
    }
    if (late.isComplete()) {
      return Future.failedFuture(
          new io.netty.channel.ConnectTimeoutException("the link is cut on purpose"));
    }
    return Future.any(changed.future(), late).compose(next -> whenWhole(nodeId, late));
  }

  /** A connection to another node is open; the greeting has told its name. */
  void onOpen(String nodeId, HttpConnection connection) {
    Channel channel = GrpcInternals.channel(connection);
    open.put(channel, nodeId);
    apply(channel, nodeId);
  }

  void onClosed(HttpConnection connection) {
    Channel channel = GrpcInternals.channel(connection);
    open.remove(channel);
    broken.remove(channel);
  }

  private void apply(Channel channel, String nodeId) {
    Optional<LinkFault> fault = faults.link(nodeId);
    LinkFaultHandler handler = broken.get(channel);
    if (fault.isPresent() && handler == null) {
      LinkFaultHandler made = new LinkFaultHandler(fault.get());
      broken.put(channel, made);
      onLoopOf(channel, () -> channel.pipeline().addFirst(made));
    } else if (fault.isPresent()) {
      onLoopOf(channel, () -> handler.change(fault.get()));
    } else if (handler != null) {
      broken.remove(channel);
      onLoopOf(channel, handler::end);
    }
  }

  /**
   * Runs the actions for a connection in the order of the calls. A follower's connection moves to
   * another event loop, possibly while an action waits.
   */
  static void onLoopOf(Channel channel, Runnable action) {
    channel.attr(ACTIONS).setIfAbsent(new ConcurrentLinkedQueue<>());
    channel.attr(ACTIONS).get().add(action);
    runOldestAction(channel);
  }

  private static void runOldestAction(Channel channel) {
    channel
        .eventLoop()
        .execute(
            () -> {
              if (channel.eventLoop().inEventLoop()) {
                channel.attr(ACTIONS).get().remove().run();
              } else {
                runOldestAction(channel);
              }
            });
  }
}
