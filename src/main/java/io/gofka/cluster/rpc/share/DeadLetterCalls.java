package io.gofka.cluster.rpc.share;

import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.proto.DeadLettersReply;
import io.gofka.cluster.rpc.proto.DeadLettersRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.deadletter.AppendDeadLetters;
import io.gofka.platform.bus.Bus;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;

/**
 * Sends dead letters to the leader of their topic on another broker, and takes them from others.
 * Kafka's listeners are not used for that: they may demand a login that brokers don't have.
 */
public final class DeadLetterCalls {
  /** The partition waits up to ten seconds for its replicas. */
  private static final int TIMEOUT_MS = 15_000;

  private final Bus bus;
  private final NodeLinks links;
  private final NodeServer server;

  public DeadLetterCalls(Bus bus, NodeLinks links, NodeServer server) {
    this.bus = bus;
    this.links = links;
    this.server = server;
  }

  /** See {@link ShareAddresses#DEAD_LETTERS_APPEND_ELSEWHERE}. */
  public Future<Void> send(AppendDeadLetters append) {
    DeadLettersRequest request =
        DeadLettersRequest.newBuilder()
            .setBrokerId(append.brokerId())
            .setTopicId(Forms.uuid(append.partition().topicId()))
            .setTopic(append.partition().topic())
            .setPartition(append.partition().partition())
            .setBatch(Forms.bytes(append.batch()))
            .build();
    return links
        .toBroker(append.brokerId())
        .compose(to -> ShareStateCalls.call(to, NodeMethods.DEAD_LETTERS, request, TIMEOUT_MS))
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)))
        .compose(
            reply ->
                reply.getErrorCode() == ErrorCode.NONE.code()
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        new ApiException(
                            ErrorCode.of((short) reply.getErrorCode()), reply.getMessage())));
  }

  /** Answers the leader of a share partition. */
  public void onRequest(GrpcServerRequest<DeadLettersRequest, DeadLettersReply> stream) {
    var call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            bus.request(ShareAddresses.DEAD_LETTERS_APPEND, read(request))
                .map(done -> DeadLettersReply.getDefaultInstance())
                .otherwise(cause -> refusal(RpcVerticle.asApiException(cause)))
                .onSuccess(call::end));
  }

  /** The batch is copied, because the log writes its offset into it. */
  private static AppendDeadLetters read(DeadLettersRequest request) {
    return new AppendDeadLetters(
        request.getBrokerId(),
        new TopicIdPartition(
            Forms.uuid(request.getTopicId()), request.getTopic(), request.getPartition()),
        Unpooled.wrappedBuffer(request.getBatch().toByteArray()));
  }

  private static DeadLettersReply refusal(ApiException cause) {
    return DeadLettersReply.newBuilder()
        .setErrorCode(cause.errorCode().code())
        .setMessage(String.valueOf(cause.getMessage()))
        .build();
  }
}
