package io.gofka.cluster.internals;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/**
 * Lets a TLS server of Vert.x also accept HTTP/2 in plaintext. A connection's first byte decides.
 *
 * <p>Vert.x sets HTTP/2 up when its {@link SslHandler} reports a handshake. For plaintext, this
 * handler reports a handshake at once, and leaves the pipeline.
 */
public final class TlsOrPlaintext extends SslHandler {
  /** HTTP/2's preface begins with "PRI"; a TLS handshake begins with the byte 22. */
  private static final byte FIRST_OF_PREFACE = 'P';

  private boolean isDecided;
  private boolean isPlaintext;

  public TlsOrPlaintext(SSLEngine engine, Executor handshakes) {
    super(engine, handshakes);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    if (!isDecided && message instanceof ByteBuf bytes && bytes.isReadable()) {
      isDecided = true;
      isPlaintext = bytes.getByte(bytes.readerIndex()) == FIRST_OF_PREFACE;
    }
    if (isPlaintext) {
      context.fireUserEventTriggered(SslHandshakeCompletionEvent.SUCCESS);
      context.pipeline().remove(this);
      context.fireChannelRead(message);
    } else {
      super.channelRead(context, message);
    }
  }

  @Override
  public String applicationProtocol() {
    return isPlaintext ? ApplicationProtocolNames.HTTP_2 : super.applicationProtocol();
  }

  /** Vert.x writes its HTTP/2 settings while this handler is still in the pipeline. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    if (isPlaintext) {
      var _ = context.write(message, promise);
    } else {
      super.write(context, message, promise);
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) throws Exception {
    if (isPlaintext) {
      context.flush();
    } else {
      super.flush(context);
    }
  }
}
