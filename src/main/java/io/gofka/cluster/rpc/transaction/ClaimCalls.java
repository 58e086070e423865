package io.gofka.cluster.rpc.transaction;

import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.proto.ClaimsReply;
import io.gofka.cluster.rpc.proto.ClaimsRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.List;

/**
 * Asks the coordinators on other brokers whether they know transactions, and answers the same
 * question from them.
 */
public final class ClaimCalls {
  /** The coordinator itself gives up after five seconds. */
  private static final int TIMEOUT_MS = 8_000;

  private final Bus bus;
  private final NodeLinks links;
  private final NodeServer server;

  public ClaimCalls(Bus bus, NodeLinks links, NodeServer server) {
    this.bus = bus;
    this.links = links;
    this.server = server;
  }

  /** See {@link TransactionAddresses#TRANSACTION_CLAIM_ELSEWHERE}. */
  public Future<List<Claim>> ask(ClaimTransactions.Elsewhere asked) {
    return links
        .toBroker(asked.brokerId())
        .compose(to -> call(to, TransactionForms.form(asked.request())))
        .map(reply -> read(reply, asked.request().writers().size()))
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)));
  }

  private static Future<ClaimsReply> call(NodeConnection to, ClaimsRequest request) {
    return to.version() < Limits.CLAIMS_VERSION
        ? Future.failedFuture(
            new ApiException(
                ErrorCode.BROKER_NOT_AVAILABLE,
                "the broker runs a release that can't be asked about orphaned transactions"))
        : to.call(NodeMethods.CLAIM_TRANSACTIONS, request, TIMEOUT_MS);
  }

  private static List<Claim> read(ClaimsReply reply, int expected) {
    if (reply.hasRefusal()) {
      throw new ApiException(
          TransactionForms.error(reply.getRefusal().getErrorCode()),
          reply.getRefusal().getMessage());
    }
    if (reply.getClaimsCount() != expected) {
      throw new IllegalArgumentException(
          reply.getClaimsCount() + " answers for " + expected + " transactions");
    }
    return reply.getClaimsList().stream().map(Claim::valueOf).toList();
  }

  /** Answers the leader of partitions. */
  public void onRequest(GrpcServerRequest<ClaimsRequest, ClaimsReply> stream) {
    var call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            Future.succeededFuture(request)
                .map(form -> TransactionForms.read(form))
                .compose(asked -> bus.request(TransactionAddresses.TRANSACTION_CLAIM, asked))
                .map(claims -> claims.stream().map(Claim::name).toList())
                .map(names -> ClaimsReply.newBuilder().addAllClaims(names).build())
                .otherwise(cause -> ClaimsReply.newBuilder().setRefusal(Refusals.of(cause)).build())
                .onSuccess(call::end));
  }
}
