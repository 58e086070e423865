package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.internals.Channels;
import io.gofka.common.internals.Contexts;
import io.gofka.common.tls.TlsException;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Encrypts open sockets with engines of the JDK. Files are read, and the user's key and trust
 * managers are called, on other threads. Confined to the client's event loop.
 */
final class TlsHandshakes {
  private static final int THREADS = 4;

  private final ExecutorService threads = ClientThreads.atMost(THREADS, "gofka-tls");
  private final Context loop;
  private final ClientTls.Changing tls;
  private final int timeoutMs;

  TlsHandshakes(ClientLoop loop, ClientTls.Changing tls, int timeoutMs) {
    this.loop = loop.context();
    this.tls = tls;
    this.timeoutMs = timeoutMs;
  }

  /** Closes the socket when it fails. */
  Future<NetSocket> encrypt(NetSocket socket, String host) {
    socket.exceptionHandler(cause -> {}); // The handshake fails with it, too.
    return Future.fromCompletionStage(
            ClientThreads.callWithin(threads, timeoutMs, () -> tls.engine(host)), loop)
        .recover(
            cause ->
                Future.failedFuture(
                    unreadable(
                        cause instanceof TlsException ? cause.getMessage() : cause.toString())))
        .compose(engine -> handshake(socket, engine))
        .onFailure(cause -> socket.close().onFailure(gone -> {}));
  }

  static ClientException unreadable(String why) {
    return new ClientException(
        Kind.TLS_REFUSED, "the client's keys or certificates can't be read: " + why);
  }

  private Future<NetSocket> handshake(NetSocket socket, SSLEngine engine) {
    if (!Channels.of(socket).isActive()) {
      return Future.failedFuture("the node has closed the connection");
    }
    Promise<NetSocket> done = Contexts.promise(loop);
    SslHandler handler = new SslHandler(engine, threads);
    handler.setHandshakeTimeoutMillis(timeoutMs);
    Channels.of(socket).pipeline().addFirst("ssl", handler);
    var _ =
        handler
            .handshakeFuture()
            .addListener(
                end ->
                    done.complete(socket, end.isSuccess() ? null : new SSLException(end.cause())));
    return done.future();
  }
}
