package io.gofka.cluster.rpc;

import com.google.protobuf.MessageLite;
import io.gofka.common.internals.Contexts;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * A bus address that other brokers can ask, over the connection for commands. {@link BrokerCalls}
 * declares them all. The type parameters are those of {@link CallForms}.
 *
 * @param address where the asked broker answers; the asking broker uses {@link Address#elsewhere}
 */
record BrokerCall<Q, A, F extends MessageLite, G extends MessageLite>(
    Address<Q, A> address,
    NodeMethods.Method<F, G> method,
    Timeout timeout,
    CallForms<Q, A, F, G> forms) {

  /** How long the asking broker waits for the reply. */
  record Timeout(int ms, boolean includesConnecting) {
    static Timeout onceConnected(int ms) {
      return new Timeout(ms, false);
    }

    static Timeout inAll(int ms) {
      return new Timeout(ms, true);
    }
  }

  /** Answers other brokers. */
  void serve(NodeServer server, Bus bus) {
    server.serve(
        method,
        stream -> {
          var call = new IncomingCall<>(server, stream);
          stream.handler(
              request ->
                  forms
                      .serve(request, question -> bus.request(address, question))
                      .onSuccess(call::end));
        });
  }

  /** Takes the questions of this broker to other brokers. */
  Future<Void> forward(BusHandlers handlers, NodeLinks links) {
    Map<Integer, Function<Q, Future<A>>> clients = new HashMap<>();
    return handlers.serve(
        address.elsewhere(),
        asked ->
            clients
                .computeIfAbsent(
                    asked.brokerId(), id -> forms.client(request -> send(links, id, request)))
                .apply(asked.message())
                .recover(cause -> Future.failedFuture(Refusals.asApiException(cause))));
  }

  private Future<G> send(NodeLinks links, int brokerId, F request) {
    Future<G> reply = links.toBroker(brokerId).compose(to -> to.call(method, request, timeout.ms));
    return timeout.includesConnecting ? Contexts.timeout(reply, timeout.ms) : reply;
  }
}
