package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.vertx.core.Future;
import java.util.List;

/** Sends each {@link PromotionStep} to the brokers that it needs. */
final class MirrorPromotions {
  private final AdminCalls calls;

  MirrorPromotions(AdminCalls calls) {
    this.calls = calls;
  }

  Future<PromoteMirrorResponse> take(PromotionStep step, PromoteMirrorRequest request) {
    request.step(step.code());
    var call = Call.of(request);
    Future<PromoteMirrorResponse> asked =
        switch (step) {
          // Always the same broker, which remembers since when the source is quiet.
          case CHECK, RECHECK -> askBrokers(1, call);
          case CONFIRM -> askBrokers(Integer.MAX_VALUE, call);
          case END, END_BY_FORCE, VERIFIED -> calls.cluster().ask(call);
        };
    return asked.map(
        answer -> {
          AdminCalls.check(answer.errorCode(), answer.errorMessage());
          return answer;
        });
  }

  /** The first answer that refuses or waits, or else the last. */
  private Future<PromoteMirrorResponse> askBrokers(int count, Call<PromoteMirrorResponse> call) {
    return calls
        .brokers()
        .compose(
            brokers -> {
              List<Integer> ids =
                  brokers.stream().map(it -> it.nodeId()).sorted().limit(count).toList();
              var last =
                  Future.succeededFuture(
                      ids.isEmpty()
                          ? waiting("No broker is running.")
                          : new PromoteMirrorResponse());
              for (int id : ids) {
                last =
                    last.compose(
                        it ->
                            it.errorCode() == 0 && it.waiting().isEmpty()
                                ? ask(id, call)
                                : Future.succeededFuture(it));
              }
              return last;
            });
  }

  private Future<PromoteMirrorResponse> ask(int broker, Call<PromoteMirrorResponse> call) {
    return calls
        .send(broker, call)
        .recover(
            cause ->
                cause instanceof ClientException failure && failure.kind().isTemporary()
                    ? Future.succeededFuture(
                        waiting("Broker " + broker + " doesn't answer: " + cause.getMessage()))
                    : Future.failedFuture(cause));
  }

  private static PromoteMirrorResponse waiting(String reason) {
    return new PromoteMirrorResponse().waiting(List.of(reason));
  }
}
