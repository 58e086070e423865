package io.gofka.rpc.transaction;

import io.gofka.bus.Bus;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.rpc.IncomingCall;
import io.gofka.rpc.Limits;
import io.gofka.rpc.NodeConnection;
import io.gofka.rpc.NodeLinks;
import io.gofka.rpc.NodeMethods;
import io.gofka.rpc.NodeServer;
import io.gofka.rpc.Refusals;
import io.gofka.rpc.RpcVerticle;
import io.gofka.rpc.proto.ClaimsReply;
import io.gofka.rpc.proto.ClaimsRequest;
import io.gofka.transaction.TransactionAddresses;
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
