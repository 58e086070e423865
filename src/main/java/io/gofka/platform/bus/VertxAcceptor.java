package io.gofka.platform.bus;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * The listening socket of a server, to be closed before that server. Vert.x takes a server's event
 * loops away first, so that Netty logs a stack trace for a connection that arrives just then.
 * Confined to the server's context.
 */
public final class VertxAcceptor {
  /** Null before the first connection: Vert.x doesn't expose the socket. */
  private Channel listening;

  public void onAccepted(Channel connection) {
    listening = connection.parent();
  }

  public void onAccepted(HttpConnection connection) {
    onAccepted(((ConnectionBase) connection).channel());
  }

  /** Accepted connections stay open. */
  @SuppressWarnings("FutureReturnValueIgnored") // addListener returns the same future.
  public Future<Void> close() {
    if (listening == null) {
      return Future.succeededFuture();
    }
    Promise<Void> closed = ContextInternal.current().promise();
    listening.close().addListener(done -> closed.complete());
    return closed.future();
  }
}
