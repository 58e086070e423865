package io.gofka.cluster.internals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.Optional;

/** The handlers that Vert.x gives an HTTP/2 connection. Confined to the connection's event loop. */
public final class Http2Pipeline {
  private final ChannelPipeline pipeline;
  private final Http2ConnectionHandler handler;

  /** What Netty is decoding. While Netty reports a frame, this buffer has the following frames. */
  private ByteBuf undecoded = Unpooled.EMPTY_BUFFER;

  private Http2Pipeline(ChannelPipeline pipeline, Http2ConnectionHandler handler) {
    this.pipeline = pipeline;
    this.handler = handler;
    handler.setCumulator(this::cumulate);
  }

  /** Empty when the connection doesn't speak HTTP/2. */
  public static Optional<Http2Pipeline> of(Channel channel) {
    return Optional.ofNullable(channel.pipeline().get(Http2ConnectionHandler.class))
        .map(handler -> new Http2Pipeline(channel.pipeline(), handler));
  }

  private ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf before, ByteBuf read) {
    undecoded = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, before, read);
    return undecoded;
  }

  public Http2ConnectionHandler handler() {
    return handler;
  }

  /**
   * Ends Vert.x's idle timeout, and takes the bytes after the current frame out of Netty's decoder.
   * To be called while Netty reports a frame that was read after {@link #of}.
   */
  public ByteBuf stopDecoding() {
    if (pipeline.get(IdleStateHandler.class) != null) {
      pipeline.remove(IdleStateHandler.class);
    }
    return undecoded.readSlice(undecoded.readableBytes());
  }
}
