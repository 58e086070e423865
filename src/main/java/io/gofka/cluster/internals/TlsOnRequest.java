package io.gofka.cluster.internals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * A server's TLS handler that gives its place to another library if the ClientHello asks for it.
 */
public final class TlsOnRequest extends SslHandler {
  private final Executor handshakes;
  private final ByteBuf request;
  private final SslContext requested;
  private boolean hasReadHello;

  /**
   * @param ofJdk reads only whole records, so the request is also found in a ClientHello that
   *     arrives in pieces
   * @param request a name among the client's application protocols
   */
  public TlsOnRequest(SSLEngine ofJdk, Executor handshakes, String request, SslContext requested) {
    super(ofJdk, handshakes);
    this.handshakes = handshakes;
    this.request = Unpooled.wrappedBuffer(request.getBytes(StandardCharsets.US_ASCII));
    this.requested = requested;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
      throws SSLException {
    if (!hasReadHello && ByteBufUtil.indexOf(request, in) >= 0) {
      SslHandler successor = requested.newHandler(context.alloc(), handshakes);
      successor.setHandshakeTimeoutMillis(getHandshakeTimeoutMillis());
      handshakeFuture().cancel(false); // Otherwise Vert.x would hear of a failed handshake.
      context.pipeline().replace(this, context.name(), successor);
      return;
    }
    int before = in.readerIndex();
    super.decode(context, in, out);
    hasReadHello |= in.readerIndex() != before;
  }
}
