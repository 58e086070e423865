package io.gofka.cluster.rpc.metadata;

import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.metadata.Leaders.Known;
import io.gofka.cluster.rpc.proto.Heartbeat;
import io.gofka.cluster.rpc.proto.HeartbeatReply;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.grpc.client.GrpcClientRequest;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Sends this broker's heartbeats to the active controller, over one stream until another controller
 * becomes active.
 */
public final class HeartbeatStream {
  /** Heartbeats that may wait for an answer; further ones are refused. */
  private static final int MAX_UNANSWERED = 16;

  private final Leaders leaders;
  private final NodeLinks links;
  private Session session;

  public HeartbeatStream(Leaders leaders, NodeLinks links) {
    this.leaders = leaders;
    this.links = links;
  }

  /**
   * Sends a heartbeat; see {@link io.gofka.metadata.command.CommandAddresses#FORWARD_HEARTBEAT}.
   */
  public Future<BrokerHeartbeat.Reply> send(BrokerHeartbeat heartbeat) {
    Known leader = leaders.current();
    if (leader.address().isEmpty()) {
      return Future.failedFuture(
          new ApiException(ErrorCode.NOT_CONTROLLER, "no active controller is known"));
    }
    if (session != null && !session.leader.equals(leader)) {
      session.end("the active controller is " + leader.nodeId());
    }
    if (session != null) {
      return session.send(heartbeat);
    }
    return links
        .link(leader.nodeId(), leader.address().get())
        .connection()
        .recover(
            cause -> {
              leaders.doubt(leader.nodeId());
              return Future.failedFuture(unreachable(leader, cause.getMessage()));
            })
        .compose(
            connection ->
                connection.stream(NodeMethods.SESSION)
                    .recover(cause -> Future.failedFuture(unreachable(leader, cause.getMessage()))))
        .compose(
            stream -> {
              if (session != null) {
                stream.cancel();
              } else {
                session = new Session(leader, stream);
              }
              return session.send(heartbeat);
            });
  }

  private static ApiException unreachable(Known leader, String why) {
    return new ApiException(
        ErrorCode.NETWORK_EXCEPTION,
        "the active controller, %s, can't be reached: %s".formatted(leader.nodeId(), why));
  }

  /** The broker has stopped. */
  public void close() {
    if (session != null) {
      session.end("this node stops");
    }
  }

  private final class Session {
    private final Known leader;
    private final GrpcClientRequest<Heartbeat, HeartbeatReply> stream;
    private final Deque<Promise<BrokerHeartbeat.Reply>> unanswered = new ArrayDeque<>();

    Session(Known leader, GrpcClientRequest<Heartbeat, HeartbeatReply> stream) {
      this.leader = leader;
      this.stream = stream;
      stream.exceptionHandler(broken -> end(String.valueOf(broken.getMessage())));
      NodeConnection.replies(stream)
          .compose(
              replies -> {
                replies.handler(this::onReply);
                return replies.end();
              })
          .onComplete(ended -> end("its stream ended"));
    }

    Future<BrokerHeartbeat.Reply> send(BrokerHeartbeat heartbeat) {
      if (unanswered.size() >= MAX_UNANSWERED) {
        return Future.failedFuture(
            unreachable(leader, unanswered.size() + " heartbeats are not answered"));
      }
      Promise<BrokerHeartbeat.Reply> answer = Promise.promise();
      unanswered.add(answer);
      stream.write(
          Heartbeat.newBuilder()
              .setBrokerId(heartbeat.brokerId())
              .setBrokerEpoch(heartbeat.brokerEpoch())
              .setMetadataOffset(heartbeat.metadataOffset())
              .setWantFence(heartbeat.wantFence())
              .setWantShutDown(heartbeat.wantShutDown())
              .setDiskHealth(heartbeat.disk().code())
              .build());
      return answer.future();
    }

    private void onReply(HeartbeatReply reply) {
      Promise<BrokerHeartbeat.Reply> answer = unanswered.poll();
      if (answer == null) {
        end("it sent an answer without a heartbeat");
        return;
      }
      if (!reply.hasRefusal()) {
        answer.complete(
            new BrokerHeartbeat.Reply(
                reply.getCaughtUp(),
                reply.getFenced(),
                reply.getShouldShutDown(),
                reply.getShouldFence()));
        return;
      }
      ApiException error = Refusals.read(reply.getRefusal());
      if (error.errorCode() == ErrorCode.NOT_CONTROLLER) {
        leaders.doubt(leader.nodeId());
        Refusals.learn(leaders, leader.nodeId(), reply.getRefusal());
        answer.fail(error);
        end(reply.getRefusal().getMessage());
      } else {
        answer.fail(error);
      }
    }

    private void end(String why) {
      if (session == this) {
        session = null;
        stream.end();
      }
      Deque<Promise<BrokerHeartbeat.Reply>> lost = new ArrayDeque<>(unanswered);
      unanswered.clear();
      lost.forEach(answer -> answer.fail(unreachable(leader, why)));
    }
  }
}
