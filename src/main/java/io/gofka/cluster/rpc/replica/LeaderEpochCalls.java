package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.proto.LeaderEpochsReply;
import io.gofka.cluster.rpc.proto.LeaderEpochsRequest;
import io.gofka.cluster.rpc.proto.PartitionId;
import io.gofka.cluster.rpc.proto.Refusal;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.replica.FindLeaderEpochs;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Asks other brokers for the latest leader epochs they know, and answers the same question from
 * them. Brokers of an older release refuse the call, which counts as no answer.
 */
public final class LeaderEpochCalls {
  /** A client's request waits meanwhile. A running broker answers within milliseconds. */
  static final int TIMEOUT_MS = 2_000;

  private final Bus bus;
  private final NodeLinks links;
  private final NodeServer server;

  public LeaderEpochCalls(Bus bus, NodeLinks links, NodeServer server) {
    this.bus = bus;
    this.links = links;
    this.server = server;
  }

  /** See {@link ReplicaAddresses#FIND_LEADER_EPOCHS_ELSEWHERE}. */
  public Future<List<Integer>> ask(FindLeaderEpochs.Elsewhere asked) {
    return links
        .toBroker(asked.brokerId())
        .compose(
            connection ->
                connection.call(NodeMethods.LEADER_EPOCHS, request(asked.question()), TIMEOUT_MS))
        .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .compose(
            reply ->
                reply.hasRefusal()
                    ? Future.failedFuture(refused(reply.getRefusal()))
                    : Future.succeededFuture(reply.getLeaderEpochsList()))
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)));
  }

  private static LeaderEpochsRequest request(FindLeaderEpochs question) {
    LeaderEpochsRequest.Builder request = LeaderEpochsRequest.newBuilder();
    for (FindLeaderEpochs.Partition partition : question.partitions()) {
      request.addPartitions(
          PartitionId.newBuilder()
              .setTopicId(Forms.uuid(partition.topicId()))
              .setPartition(partition.partition()));
    }
    return request.build();
  }

  private static ApiException refused(Refusal refusal) {
    return new ApiException(
        ErrorCode.of((short) refusal.getErrorCode()), String.valueOf(refusal.getMessage()));
  }

  /** Answers another broker. */
  public void onRequest(GrpcServerRequest<LeaderEpochsRequest, LeaderEpochsReply> stream) {
    IncomingCall<LeaderEpochsRequest, LeaderEpochsReply> call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            answer(request)
                .onComplete(
                    leaderEpochs ->
                        call.end(
                            LeaderEpochsReply.newBuilder()
                                .addAllLeaderEpochs(leaderEpochs)
                                .build()),
                    failed ->
                        call.end(
                            LeaderEpochsReply.newBuilder()
                                .setRefusal(Refusals.of(failed))
                                .build())));
  }

  private Future<List<Integer>> answer(LeaderEpochsRequest request) {
    if (request.getPartitionsCount() > FindLeaderEpochs.MAX_PARTITIONS) {
      return Future.failedFuture(
          new ApiException(
              ErrorCode.INVALID_REQUEST,
              "a request for the leader epochs of "
                  + request.getPartitionsCount()
                  + " partitions; the limit is "
                  + FindLeaderEpochs.MAX_PARTITIONS));
    }
    List<FindLeaderEpochs.Partition> partitions =
        request.getPartitionsList().stream()
            .map(
                form ->
                    new FindLeaderEpochs.Partition(
                        Forms.uuid(form.getTopicId()), form.getPartition()))
            .toList();
    return bus.request(ReplicaAddresses.FIND_LEADER_EPOCHS, new FindLeaderEpochs(partitions));
  }
}
