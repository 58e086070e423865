package io.gofka.cluster.internals;

import io.netty.channel.Channel;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.impl.http2.codec.VertxHttp2ConnectionHandler;
import io.vertx.core.http.impl.tcp.TcpHttpClientTransport;
import io.vertx.core.internal.http.HttpClientInternal;
import io.vertx.core.net.impl.tcp.NetClientImpl;

/**
 * The sockets of a client that still wait for the server's HTTP/2 settings. A closing client would
 * send GOAWAY on these sockets, and warn of an evicted connection.
 */
public final class OpenHandshakes {
  private final Iterable<Channel> channels;

  public OpenHandshakes(HttpClientAgent client) {
    var transport = (TcpHttpClientTransport) ((HttpClientInternal) client).tcpTransport();
    this.channels = ((NetClientImpl) transport.client()).channelGroup;
  }

  /** Closes the sockets without a last message. */
  public void abort() {
    for (Channel channel : channels) {
      VertxHttp2ConnectionHandler<?> http2 =
          channel.pipeline().get(VertxHttp2ConnectionHandler.class);
      if (http2 != null && !http2.connectFuture().isDone()) {
        var _ = channel.pipeline().firstContext().close();
      }
    }
  }
}
