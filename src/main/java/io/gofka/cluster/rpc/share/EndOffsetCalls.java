package io.gofka.cluster.rpc.share;

import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.proto.EndOffsetsReply;
import io.gofka.cluster.rpc.proto.EndOffsetsRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Asks other brokers for the end offsets of partitions that they lead, and answers the same
 * question from them.
 */
public final class EndOffsetCalls {
  /** Less than an administrator's request may wait in the group coordinator. */
  private static final int TIMEOUT_MS = 2_000;

  private final Bus bus;
  private final NodeLinks links;
  private final NodeServer server;

  public EndOffsetCalls(Bus bus, NodeLinks links, NodeServer server) {
    this.bus = bus;
    this.links = links;
    this.server = server;
  }

  /** See {@link GroupAddresses#END_OFFSETS_ELSEWHERE}. */
  public Future<List<EndOffset>> ask(FindEndOffsets.Elsewhere asked) {
    EndOffsetsRequest.Builder request = EndOffsetsRequest.newBuilder();
    for (PartitionId partition : asked.question().partitions()) {
      request
          .addPartitionsBuilder()
          .setTopicId(Forms.uuid(partition.topicId()))
          .setPartition(partition.partition());
    }
    return links
        .toBroker(asked.brokerId())
        .compose(to -> call(to, request.build()))
        .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .map(reply -> read(reply, request.getPartitionsCount()))
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)));
  }

  private static Future<EndOffsetsReply> call(NodeConnection to, EndOffsetsRequest request) {
    return to.version() < Limits.SHARE_STATE_VERSION
        ? Future.failedFuture(
            new ApiException(
                ErrorCode.BROKER_NOT_AVAILABLE, "the broker runs a release without share groups"))
        : to.call(NodeMethods.END_OFFSETS, request, TIMEOUT_MS);
  }

  private static List<EndOffset> read(EndOffsetsReply reply, int expected) {
    if (reply.hasRefusal()) {
      throw new ApiException(
          ErrorCode.of((short) reply.getRefusal().getErrorCode()), reply.getRefusal().getMessage());
    }
    if (reply.getOffsetsCount() != expected || reply.getErrorCodesCount() != expected) {
      throw new IllegalArgumentException(
          reply.getOffsetsCount() + " end offsets for " + expected + " partitions");
    }
    return IntStream.range(0, expected)
        .mapToObj(
            i ->
                new EndOffset(
                    ErrorCode.of((short) reply.getErrorCodes(i)),
                    reply.getOffsets(i),
                    i < reply.getLeaderEpochsCount() ? reply.getLeaderEpochs(i) : -1))
        .toList();
  }

  /** Answers a group coordinator. */
  public void onRequest(GrpcServerRequest<EndOffsetsRequest, EndOffsetsReply> stream) {
    var call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            Future.succeededFuture(request)
                .map(EndOffsetCalls::read)
                .compose(question -> bus.request(GroupAddresses.END_OFFSETS_HERE, question))
                .map(EndOffsetCalls::reply)
                .otherwise(
                    cause -> EndOffsetsReply.newBuilder().setRefusal(Refusals.of(cause)).build())
                .onSuccess(call::end));
  }

  private static FindEndOffsets read(EndOffsetsRequest request) {
    if (request.getPartitionsCount() > FindEndOffsets.MAX_PARTITIONS) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "a request for the end offsets of %s partitions; the limit is %s"
              .formatted(request.getPartitionsCount(), FindEndOffsets.MAX_PARTITIONS));
    }
    return new FindEndOffsets(
        request.getPartitionsList().stream()
            .map(form -> new PartitionId(Forms.uuid(form.getTopicId()), form.getPartition()))
            .toList());
  }

  private static EndOffsetsReply reply(List<EndOffset> ends) {
    EndOffsetsReply.Builder reply = EndOffsetsReply.newBuilder();
    ends.forEach(
        end ->
            reply
                .addErrorCodes(end.error().code())
                .addOffsets(end.offset())
                .addLeaderEpochs(end.leaderEpoch()));
    return reply.build();
  }
}
