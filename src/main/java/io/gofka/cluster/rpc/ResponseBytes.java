package io.gofka.cluster.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.buffer.BufferInternal;

/**
 * Hands the body of a response to its reader in the buffers that the socket was read into. Vert.x
 * would copy every byte to a new array first.
 *
 * <p>While the response is paused, and until Vert.x has delivered all that it has queued, bytes go
 * through Vert.x: it keeps their order, and the flow-control window bounds them. Confined to the
 * context in which it was created.
 */
public final class ResponseBytes {
  private final ContextInternal context = ContextInternal.current();
  private final HttpClientRequest request;
  private final Handler<ByteBuf> reader;
  private HttpClientResponse response;
  private boolean paused = true;
  private long queuedBytes;

  /**
   * @param request of which nothing has been written yet
   * @param reader must not keep the buffers that it gets
   */
  public ResponseBytes(HttpClientRequest request, Handler<ByteBuf> reader) {
    this.request = request;
    this.reader = reader;
    Channel channel = LinkFaults.channel(request.connection());
    Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
    if (http2 != null && channel.eventLoop().inEventLoop()) {
      http2.decoder().frameListener(new Frames(http2.decoder().frameListener()));
      // Otherwise the reads that bring a frame are copied together.
      http2.setCumulator(Http2ConnectionHandler.COMPOSITE_CUMULATOR);
    }
  }

  /** The headers have arrived: the reader gets the body from now on. */
  public void begin(HttpClientResponse answered) {
    response = answered;
    paused = false;
    response.handler(
        bytes -> {
          queuedBytes -= bytes.length();
          reader.handle(((BufferInternal) bytes).getByteBuf());
        });
  }

  public void pause() {
    paused = true;
    response.pause();
  }

  public void resume() {
    paused = false;
    response.resume();
  }

  private final class Frames extends Http2FrameListenerDecorator {
    Frames(Http2FrameListener vertx) {
      super(vertx);
    }

    /** Returns the bytes that go back into the flow-control window at once. */
    @Override
    public int onDataRead(
        ChannelHandlerContext channel, int streamId, ByteBuf data, int padding, boolean last)
        throws Http2Exception {
      int bytes = data.readableBytes();
      if (streamId == request.streamId()) {
        if (!paused && queuedBytes == 0 && !last) {
          context.dispatch(data, reader);
          return bytes + padding;
        }
        queuedBytes += bytes;
      }
      return super.onDataRead(channel, streamId, data, padding, last);
    }
  }
}
