package io.gofka.cluster.rpc.transaction;

import io.gofka.cluster.rpc.GatheredCalls;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.proto.TransactionPartitionsReply;
import io.gofka.cluster.rpc.proto.TransactionPartitionsRequest;
import io.gofka.cluster.rpc.proto.WriteMarkersReply;
import io.gofka.cluster.rpc.proto.WriteMarkersRequest;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks transaction coordinators on other brokers, sends markers to other brokers, and answers the
 * same calls from them. Only brokers that have these calls can join a cluster with transactions.
 */
public final class TransactionCalls {
  /** A producer's request waits meanwhile. The coordinator itself gives up after five seconds. */
  private static final int PARTITIONS_TIMEOUT_MS = 8_000;

  /** A partition waits up to 30 seconds for its replicas. */
  private static final int MARKERS_TIMEOUT_MS = 35_000;

  private final Bus bus;
  private final NodeLinks links;
  private final NodeServer server;
  private final Map<Integer, GatheredCalls<PartitionsInTransaction, List<ErrorCode>>> questions =
      new HashMap<>();
  private final Map<Integer, GatheredCalls<WriteTransactionMarkers, List<Written>>> markers =
      new HashMap<>();

  public TransactionCalls(Bus bus, NodeLinks links, NodeServer server) {
    this.bus = bus;
    this.links = links;
    this.server = server;
  }

  // ---- as a client

  /** See {@link TransactionAddresses#TRANSACTION_PARTITIONS_ELSEWHERE}. */
  public Future<List<ErrorCode>> ask(PartitionsInTransaction.Elsewhere asked) {
    return questions
        .computeIfAbsent(
            asked.brokerId(),
            id -> new GatheredCalls<>(one -> one.partitions().size(), all -> askAll(id, all)))
        .ask(asked.request())
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)));
  }

  /** See {@link TransactionAddresses#TRANSACTION_WRITE_MARKERS_ELSEWHERE}. */
  public Future<List<Written>> write(WriteTransactionMarkers.Elsewhere asked) {
    return markers
        .computeIfAbsent(
            asked.brokerId(),
            id -> new GatheredCalls<>(one -> one.markers().size(), all -> writeAll(id, all)))
        .ask(asked.request())
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)));
  }

  private Future<List<List<ErrorCode>>> askAll(int brokerId, List<PartitionsInTransaction> all) {
    TransactionPartitionsRequest request =
        TransactionPartitionsRequest.newBuilder()
            .addAllTransactions(all.stream().map(TransactionForms::form).toList())
            .build();
    return links
        .toBroker(brokerId)
        .compose(to -> to.call(NodeMethods.TRANSACTION_PARTITIONS, request, PARTITIONS_TIMEOUT_MS))
        .map(
            reply ->
                GatheredCalls.split(
                    reply.getErrorCodesList(),
                    all.stream().map(PartitionsInTransaction::partitions).toList(),
                    (code, partition) -> TransactionForms.error(code)));
  }

  private Future<List<List<Written>>> writeAll(int brokerId, List<WriteTransactionMarkers> all) {
    List<List<PartitionMarker>> parts = all.stream().map(WriteTransactionMarkers::markers).toList();
    WriteMarkersRequest request =
        WriteMarkersRequest.newBuilder()
            .addAllMarkers(
                parts.stream().flatMap(List::stream).map(TransactionForms::form).toList())
            .build();
    return links
        .toBroker(brokerId)
        .compose(to -> to.call(NodeMethods.WRITE_MARKERS, request, MARKERS_TIMEOUT_MS))
        .map(reply -> GatheredCalls.split(reply.getResultsList(), parts, TransactionForms::read));
  }

  // ---- as a server

  /** Answers the leader of partitions. */
  public void onPartitions(
      GrpcServerRequest<TransactionPartitionsRequest, TransactionPartitionsReply> stream) {
    var call = new IncomingCall<>(server, stream);
    stream.handler(
        request -> {
          List<Future<List<ErrorCode>>> answers =
              request.getTransactionsList().stream()
                  .map(TransactionForms::read)
                  .map(this::answer)
                  .toList();
          Future.all(answers)
              .onSuccess(
                  done -> {
                    var reply = TransactionPartitionsReply.newBuilder();
                    answers.stream()
                        .flatMap(answer -> answer.result().stream())
                        .forEach(error -> reply.addErrorCodes(error.code()));
                    call.end(reply.build());
                  });
        });
  }

  private Future<List<ErrorCode>> answer(PartitionsInTransaction asked) {
    return bus.request(TransactionAddresses.TRANSACTION_PARTITIONS, asked)
        .otherwise(cause -> asked.forAll(RpcVerticle.asApiException(cause).errorCode()));
  }

  /** Answers a coordinator. */
  public void onMarkers(GrpcServerRequest<WriteMarkersRequest, WriteMarkersReply> stream) {
    var call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            answer(request.getMarkersList().stream().map(TransactionForms::read).toList())
                .map(written -> written.stream().map(TransactionForms::form).toList())
                .onSuccess(
                    results ->
                        call.end(WriteMarkersReply.newBuilder().addAllResults(results).build())));
  }

  private Future<List<Written>> answer(List<PartitionMarker> asked) {
    return bus.request(
            TransactionAddresses.TRANSACTION_WRITE_MARKERS, new WriteTransactionMarkers(asked))
        .otherwise(
            cause -> {
              ErrorCode error = RpcVerticle.asApiException(cause).errorCode();
              return asked.stream().map(one -> new Written(one.partition(), error, -1)).toList();
            });
  }
}
