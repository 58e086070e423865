package io.gofka.cluster.rpc.socket;

import io.gofka.broker.network.HeapCumulator;
import io.gofka.cluster.internals.Http2Pipeline;
import io.gofka.common.internals.Contexts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FlowController;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Takes an HTTP/2 connection from Vert.x, between two frames. Confined to the connection's event
 * loop.
 */
public final class Handover {
  private final Channel channel;
  private final Http2ConnectionHandler http2;
  private final Http2Pipeline pipeline;

  private Handover(Channel channel, Http2Pipeline pipeline) {
    this.channel = channel;
    this.http2 = pipeline.handler();
    this.pipeline = pipeline;
  }

  /**
   * Prepares a connection. The stream's first data must arrive with a later read of the socket.
   *
   * @return empty when the connection doesn't speak HTTP/2
   */
  public static Optional<Handover> prepare(Channel channel) {
    return Http2Pipeline.of(channel).map(pipeline -> new Handover(channel, pipeline));
  }

  /**
   * Completes on the current context when the stream brings its first data. Vert.x hears nothing of
   * the connection afterwards, not even that it is closed. A stream that ends with its first data
   * stays with Vert.x.
   *
   * <p>By then, Vert.x must have sent all that it was given for this connection.
   *
   * @param streamId a client knows it only after it has written the headers
   */
  public Future<StreamSocket> atFirstData(LongSupplier streamId) {
    Promise<StreamSocket> taken = Contexts.callersPromise();
    Http2FrameListener vertx = http2.decoder().frameListener();
    http2
        .decoder()
        .frameListener(
            new Http2FrameListenerDecorator(vertx) {
              @Override
              public int onDataRead(
                  ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last)
                  throws Http2Exception {
                if (id != streamId.getAsLong() || last) {
                  return super.onDataRead(context, id, data, padding, last);
                }
                taken.complete(take(id, data));
                return 0; // Netty must not enlarge the windows any more.
              }
            });
    return taken.future();
  }

  private StreamSocket take(int streamId, ByteBuf firstData) {
    Http2Connection state = http2.connection();
    var socket =
        new StreamSocket(
            channel,
            streamId,
            windows(state.local().flowController(), streamId),
            windows(state.remote().flowController(), streamId),
            http2.encoder().configuration().frameSizePolicy().maxFrameSize());
    prepareForRecords();
    socket.replace(http2, firstData, pipeline.stopDecoding());
    return socket;
  }

  private void prepareForRecords() {
    // Netty's default allocator asks the system for most large buffers, and gets zeroed pages.
    channel.config().setAllocator(PooledByteBufAllocator.DEFAULT);
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      tls.setWrapDataSize(
          0); // Encrypts each buffer where it lies, into one buffer for all its TLS records.
      if (!(tls.engine() instanceof ReferenceCountedOpenSslEngine)) {
        tls.setCumulator(HeapCumulator.INSTANCE);
      }
    }
  }

  private Windows windows(Http2FlowController controller, int streamId) {
    Http2Connection state = http2.connection();
    return new Windows(
        controller.windowSize(state.connectionStream()),
        controller.windowSize(state.stream(streamId)));
  }
}
