package io.gofka.common.internals;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.PromiseInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;

/** Netty's channel below a socket of Vert.x. The socket's own methods copy what they read. */
public final class Channels {
  private Channels() {}

  public static Channel of(NetSocket socket) {
    return handlerContext(socket).channel();
  }

  /** The place of Vert.x's own handler, at the end of the pipeline. */
  public static ChannelHandlerContext handlerContext(NetSocket socket) {
    return ((NetSocketInternal) socket).channelHandlerContext();
  }

  public static Channel of(HttpConnection connection) {
    return ((ConnectionBase) connection).channel();
  }

  /** Adds handlers to a server's connection for HTTP/1. They stay when it becomes a WebSocket. */
  public static void addAroundDecoder(
      HttpConnection connection, ChannelHandler before, ChannelHandler after) {
    ChannelHandlerContext ofVertx = ((ConnectionBase) connection).channelHandlerContext();
    ChannelPipeline pipeline = ofVertx.pipeline();
    pipeline.addBefore(pipeline.context(HttpRequestDecoder.class).name(), null, before);
    pipeline.addBefore(ofVertx.name(), null, after);
  }

  /** Adds a handler to the pipeline, directly before Vert.x's own handler. */
  public static void addHandler(NetSocket socket, String name, ChannelHandler handler) {
    ChannelHandlerContext ofVertx = handlerContext(socket);
    ofVertx.pipeline().addBefore(ofVertx.name(), name, handler);
  }

  /** The reader gets the buffers that the added handlers pass on, and must release them. */
  public static void read(NetSocket socket, Consumer<ByteBuf> reader) {
    ((NetSocketInternal) socket).messageHandler(bytes -> reader.accept((ByteBuf) bytes));
  }

  /**
   * Sends the bytes at once, and releases them. Vert.x's own queue would hold them until all
   * arrived bytes are handled, and would not release them when the connection ends.
   */
  public static Future<Void> write(NetSocket socket, ByteBuf bytes) {
    ConnectionBase connection = (ConnectionBase) socket;
    connection.reportBytesWritten(bytes.readableBytes());
    PromiseInternal<Void> written = connection.context().promise();
    var _ = handlerContext(socket).writeAndFlush(bytes).addListener(written);
    return written.future();
  }

  /** Closes a channel that has no event loop, which {@link Channel#close} needs. */
  public static void closeUnregistered(Channel channel) {
    channel.unsafe().closeForcibly();
  }

  /** Closes a channel on its event loop, so that no handler can send a last message. */
  public static void closeAbruptly(Channel channel) {
    channel.unsafe().close(channel.voidPromise());
  }

  /** Ends a connection for the peer, from any thread, while the channel's event loop is blocked. */
  public static void shutDownOutput(Channel channel) {
    try {
      if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe nio) {
        ((SocketChannel) nio.ch()).shutdownOutput();
      } else if (channel instanceof UnixChannel unix && unix.fd() instanceof Socket socket) {
        socket.shutdown(false, true);
      }
    } catch (IOException closed) {
      // The connection has ended already.
    }
  }
}
