package io.gofka.cluster.rpc.share;

import com.google.protobuf.MessageLite;
import io.gofka.cluster.rpc.GatheredCalls;
import io.gofka.cluster.rpc.IncomingCall;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.NodeConnection;
import io.gofka.cluster.rpc.NodeLinks;
import io.gofka.cluster.rpc.NodeMethods;
import io.gofka.cluster.rpc.NodeServer;
import io.gofka.cluster.rpc.RpcVerticle;
import io.gofka.cluster.rpc.proto.ShareStateReply;
import io.gofka.cluster.rpc.proto.ShareStateRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks share coordinators on other brokers, and answers the same calls from them. */
public final class ShareStateCalls {
  /** By default, the coordinator itself gives up after five seconds. */
  private static final int TIMEOUT_MS = 8_000;

  /**
   * Requests are cut into parts of about this weight, and {@link GatheredCalls} joins parts up to
   * twice as much, so that neither request nor reply exceeds {@link Limits#MAX_MESSAGE_BYTES}.
   */
  static final int PART_WEIGHT = 1_000;

  /** The reply to a read can have a megabyte. */
  private static final int READ_WEIGHT = 200;

  private static final int BATCHES_PER_WEIGHT = 100;
  private static final int CHARACTERS_PER_WEIGHT = 500;

  private final Bus bus;
  private final NodeLinks links;
  private final NodeServer server;
  private final Map<Integer, GatheredCalls<List<StateOperation>, List<StateResult>>> calls =
      new HashMap<>();

  public ShareStateCalls(Bus bus, NodeLinks links, NodeServer server) {
    this.bus = bus;
    this.links = links;
    this.server = server;
  }

  // ---- as a client

  /** See {@link ShareStateAddresses#SHARE_STATE_ELSEWHERE}. */
  public Future<List<StateResult>> ask(StateRequest.Elsewhere asked) {
    var toBroker =
        calls.computeIfAbsent(
            asked.brokerId(),
            id ->
                new GatheredCalls<>(
                    part -> part.stream().mapToInt(ShareStateCalls::weight).sum(),
                    all -> askAll(id, all)));
    List<Future<List<StateResult>>> answers =
        parts(asked.request().operations()).stream().map(toBroker::ask).toList();
    return Future.all(answers)
        .map(done -> answers.stream().flatMap(answer -> answer.result().stream()).toList())
        .recover(cause -> Future.failedFuture(RpcVerticle.asApiException(cause)));
  }

  static List<List<StateOperation>> parts(List<StateOperation> operations) {
    List<List<StateOperation>> parts = new ArrayList<>();
    int from = 0;
    int weight = 0;
    for (int end = 1; end <= operations.size(); end++) {
      weight += weight(operations.get(end - 1));
      if (weight >= PART_WEIGHT || end == operations.size()) {
        parts.add(operations.subList(from, end));
        from = end;
        weight = 0;
      }
    }
    return parts;
  }

  private static int weight(StateOperation operation) {
    int ofKey = 1 + operation.key().groupId().length() / CHARACTERS_PER_WEIGHT;
    if (operation instanceof StateOperation.Write write) {
      return ofKey + write.batches().size() / BATCHES_PER_WEIGHT;
    }
    return operation instanceof StateOperation.Read ? ofKey + READ_WEIGHT : ofKey;
  }

  private Future<List<List<StateResult>>> askAll(int brokerId, List<List<StateOperation>> parts) {
    ShareStateRequest.Builder request = ShareStateRequest.newBuilder();
    parts.forEach(part -> part.forEach(one -> request.addOperations(ShareStateForms.form(one))));
    return links
        .toBroker(brokerId)
        .compose(to -> call(to, NodeMethods.SHARE_STATE, request.build(), TIMEOUT_MS))
        .map(
            reply ->
                GatheredCalls.split(
                    reply.getResultsList(),
                    parts,
                    (form, operation) -> ShareStateForms.read(form)));
  }

  static <Q extends MessageLite, R extends MessageLite> Future<R> call(
      NodeConnection to, NodeMethods.Method<Q, R> method, Q request, int timeoutMs) {
    return to.version() < Limits.SHARE_STATE_VERSION
        ? Future.failedFuture(
            new ApiException(
                ErrorCode.BROKER_NOT_AVAILABLE, "the broker runs a release without share groups"))
        : to.call(method, request, timeoutMs);
  }

  // ---- as a server

  /** Answers the router of another broker. */
  public void onRequest(GrpcServerRequest<ShareStateRequest, ShareStateReply> stream) {
    var call = new IncomingCall<>(server, stream);
    stream.handler(
        request ->
            answer(request.getOperationsList().stream().map(ShareStateForms::read).toList())
                .map(results -> results.stream().map(ShareStateForms::form).toList())
                .onSuccess(
                    forms -> call.end(ShareStateReply.newBuilder().addAllResults(forms).build())));
  }

  private Future<List<StateResult>> answer(List<StateOperation> operations) {
    return bus.request(ShareStateAddresses.SHARE_STATE_HERE, new StateRequest(operations))
        .otherwise(cause -> Collections.nCopies(operations.size(), StateResult.failed(cause)));
  }
}
