package io.gofka.dashboard.remote;

import io.gofka.client.Gofka;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.Call;
import io.gofka.common.Clock;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ApiRequest;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.function.Function;

/** The client of the polled cluster. All futures complete on the caller's event loop. */
record Source(Tools tools, AdminParts parts, Clock clock) {
  Source(Gofka client, Clock clock) {
    this(Tools.of(client), ClientAdmin.of(client).parts(), clock);
  }

  <T> Future<T> ask(Function<Tools, Uni<T>> question) {
    return Gofka.toFuture(question.apply(tools));
  }

  /**
   * @param question runs on the event loop of the client
   */
  <T> Future<T> read(Function<AdminParts, Future<T>> question) {
    return Gofka.toFuture(parts.calls().cluster().loop().uniWithCause(() -> question.apply(parts)));
  }

  /** Sends a request once. The caller checks the error code. */
  <R extends ApiMessage> Future<R> send(int brokerId, ApiRequest<R> request) {
    return Gofka.toFuture(tools.askBroker(brokerId, Call.of(request)));
  }
}
