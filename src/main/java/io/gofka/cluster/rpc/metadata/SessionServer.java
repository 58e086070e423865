package io.gofka.cluster.rpc.metadata;

import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.Heartbeat;
import io.gofka.cluster.rpc.proto.HeartbeatReply;
import io.gofka.common.DiskHealth;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.grpc.server.GrpcServerRequest;

/**
 * Passes heartbeats from remote brokers to the controller, and reports to it when a broker's stream
 * breaks.
 */
public final class SessionServer {
  private final Bus bus;
  private final Leaders leaders;
  private final NodeServer server;
  private final String selfNodeId;

  public SessionServer(Bus bus, Leaders leaders, NodeServer server, String selfNodeId) {
    this.bus = bus;
    this.server = server;
    this.leaders = leaders;
    this.selfNodeId = selfNodeId;
  }

  public void onSession(GrpcServerRequest<Heartbeat, HeartbeatReply> stream) {
    new Session(stream);
  }

  private final class Session {
    private final GrpcServerRequest<Heartbeat, HeartbeatReply> stream;
    private final IncomingCall<Heartbeat, HeartbeatReply> call;
    private boolean known;
    private int brokerId;
    private long brokerEpoch;

    Session(GrpcServerRequest<Heartbeat, HeartbeatReply> stream) {
      this.stream = stream;
      this.call = new IncomingCall<>(server, stream, this::onOver);
      stream.endHandler(ended -> call.end());
      stream.handler(this::onHeartbeat);
      // One at a time: answers must have the order of the heartbeats.
      stream.pause();
      stream.fetch(1);
    }

    private void onHeartbeat(Heartbeat heartbeat) {
      known = true;
      brokerId = heartbeat.getBrokerId();
      brokerEpoch = heartbeat.getBrokerEpoch();
      bus.request(
              CommandAddresses.BROKER_HEARTBEAT,
              new BrokerHeartbeat(
                  brokerId,
                  brokerEpoch,
                  heartbeat.getMetadataOffset(),
                  heartbeat.getWantFence(),
                  heartbeat.getWantShutDown(),
                  DiskHealth.of(heartbeat.getDiskHealth())))
          .onComplete(
              reply ->
                  answer(
                      HeartbeatReply.newBuilder()
                          .setCaughtUp(reply.caughtUp())
                          .setFenced(reply.fenced())
                          .setShouldShutDown(reply.shouldShutDown())
                          .setShouldFence(reply.shouldFence())
                          .build()),
              failed ->
                  answer(
                      HeartbeatReply.newBuilder()
                          .setRefusal(Refusals.of(leaders, selfNodeId, failed))
                          .build()));
    }

    private void answer(HeartbeatReply reply) {
      call.write(reply);
      if (!call.isOver()) {
        stream.fetch(1); // No heartbeat may follow the report that the stream has broken.
      }
    }

    private void onOver() {
      if (known) {
        bus.request(
                CommandAddresses.BROKER_STREAM_BROKEN,
                new BrokerHeartbeat.StreamBroken(brokerId, brokerEpoch))
            .onFailure(nobody -> {}); // There is no controller on this node.
      }
    }
  }
}
