package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.proto.PromiseReply;
import io.gofka.cluster.rpc.proto.PromiseRequest;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.Ballot;
import io.gofka.metadata.raft.formation.PromiseCall;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.Optional;

/** Requests between new controllers that have no list of each other, while they form the quorum. */
final class PromiseCalls {
  /** The other controller writes a small file before it replies. */
  private static final int TIMEOUT_MS = 2_000;

  private final Bus bus;
  private final NodeDialer dialer;
  private final NodeServer server;

  PromiseCalls(Bus bus, NodeDialer dialer, NodeServer server) {
    this.bus = bus;
    this.dialer = dialer;
    this.server = server;
  }

  /** See {@link RaftAddresses#ASK_PROMISE}. */
  Future<io.gofka.metadata.raft.formation.PromiseReply> ask(PromiseCall call) {
    return dialer
        .dial(call.address(), call.nodeId())
        .compose(
            connection ->
                connection
                    .call(NodeMethods.PROMISE, encode(call.request()), TIMEOUT_MS)
                    .map(PromiseCalls::decode)
                    .onComplete(_ -> dialer.release(connection)))
        .recover(cause -> Future.failedFuture(Refusals.asApiException(cause)));
  }

  /** Answers another controller. */
  void onRequest(GrpcServerRequest<PromiseRequest, PromiseReply> stream) {
    IncomingCall<PromiseRequest, PromiseReply> call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            Future.succeededFuture(request)
                .map(PromiseCalls::decode)
                .compose(readable -> bus.request(RaftAddresses.PROMISE, readable))
                .onComplete(
                    reply -> call.end(encode(reply)),
                    failed ->
                        call.end(
                            PromiseReply.newBuilder().setRefusal(Refusals.of(failed)).build())));
  }

  private static PromiseRequest encode(io.gofka.metadata.raft.formation.PromiseRequest request) {
    PromiseRequest.Builder form =
        PromiseRequest.newBuilder()
            .setControllers(request.controllers())
            .setBallot(encode(request.ballot()));
    request.voters().ifPresent(voters -> form.setVoters(Forms.bytes(voters.encode())));
    return form.build();
  }

  private static io.gofka.metadata.raft.formation.PromiseRequest decode(PromiseRequest form) {
    return new io.gofka.metadata.raft.formation.PromiseRequest(
        form.getControllers(), decode(form.getBallot()), voters(form.getVoters()));
  }

  private static PromiseReply encode(io.gofka.metadata.raft.formation.PromiseReply reply) {
    PromiseReply.Builder form =
        PromiseReply.newBuilder()
            .setNodeId(reply.replica().nodeId())
            .setDirectoryId(Forms.uuid(reply.replica().directoryId()))
            .setAddress(Forms.address(reply.address()))
            .setPromised(encode(reply.state().promised()));
    reply
        .state()
        .accepted()
        .ifPresent(
            voters ->
                form.setAcceptedIn(encode(reply.state().acceptedIn()))
                    .setVoters(Forms.bytes(voters.encode())));
    return form.build();
  }

  private static io.gofka.metadata.raft.formation.PromiseReply decode(PromiseReply form) {
    if (form.hasRefusal()) {
      throw Refusals.read(form.getRefusal());
    }
    return new io.gofka.metadata.raft.formation.PromiseReply(
        new ReplicaKey(Forms.name(form.getNodeId()), Forms.uuid(form.getDirectoryId())),
        Forms.address(form.getAddress()),
        new AcceptorState(
            decode(form.getPromised()),
            form.hasAcceptedIn() ? decode(form.getAcceptedIn()) : Ballot.NONE,
            voters(form.getVoters())));
  }

  private static io.gofka.cluster.rpc.proto.Ballot encode(Ballot ballot) {
    return io.gofka.cluster.rpc.proto.Ballot.newBuilder()
        .setNumber(ballot.number())
        .setProposer(Forms.uuid(ballot.proposer()))
        .build();
  }

  private static Ballot decode(io.gofka.cluster.rpc.proto.Ballot form) {
    return new Ballot(form.getNumber(), Forms.uuid(form.getProposer()));
  }

  private static Optional<VoterSet> voters(com.google.protobuf.ByteString form) {
    return form.isEmpty() ? Optional.empty() : Optional.of(VoterSet.decode(Forms.bytes(form)));
  }
}
