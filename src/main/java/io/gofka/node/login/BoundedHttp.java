package io.gofka.node.login;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.impl.HttpClientConnection;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * A Vert.x instance whose HTTP clients bound the size and time of an answer, and the number of
 * waiting requests. The OAuth2 module creates its own client, and reads answers without a limit.
 */
final class BoundedHttp extends VertxWrapper {
  private static final int MAX_CONNECTIONS = 64;
  private static final int MAX_WAITING = 1_000;

  private final long maxBytes;
  private final long timeoutMs;

  /**
   * @param maxBytes of an answer, with its headers and TLS
   */
  BoundedHttp(Vertx vertx, long maxBytes, long timeoutMs) {
    super((VertxInternal) vertx);
    this.maxBytes = maxBytes;
    this.timeoutMs = timeoutMs;
  }

  /** Each request gets its own connection, because the limits apply to a connection. */
  @Override
  public HttpClientAgent createHttpClient(HttpClientOptions options) {
    return httpClientBuilder()
        .with(new HttpClientOptions(options).setKeepAlive(false))
        .with(new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_WAITING))
        .withConnectHandler(this::limit)
        .build();
  }

  private void limit(HttpConnection connection) {
    ((HttpClientConnection) connection).channelHandlerContext().pipeline().addFirst(new Limits());
  }

  private final class Limits extends ChannelInboundHandlerAdapter {
    private long receivedBytes;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      Runnable giveUp = () -> fail(context, "its answer takes more than " + timeoutMs + " ms");
      var deadline = context.executor().schedule(giveUp, timeoutMs, TimeUnit.MILLISECONDS);
      var unused = context.channel().closeFuture().addListener(closed -> deadline.cancel(false));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      receivedBytes += bytes.readableBytes();
      if (receivedBytes <= maxBytes) {
        context.fireChannelRead(bytes);
      } else {
        bytes.release();
        fail(context, "it answers with more than " + maxBytes + " bytes");
      }
    }

    private void fail(ChannelHandlerContext context, String reason) {
      context.fireExceptionCaught(new IOException(reason));
      var unused = context.close();
    }
  }
}
