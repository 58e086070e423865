package io.gofka.client.connection;

import io.gofka.common.internals.Channels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.net.NetSocket;
import java.util.function.Consumer;

/** Frames over a TCP connection. */
final class SocketTransport implements Transport {
  private final NetSocket socket;
  private final int maxResponseBytes;

  SocketTransport(NetSocket socket, int maxResponseBytes) {
    this.socket = socket;
    this.maxResponseBytes = maxResponseBytes;
    // With a heap of up to 512 MB, Netty's default allocator frees each large buffer after one use.
    // With Java's default options, each such release interrupts all threads of the application.
    Channels.of(socket).config().setAllocator(PooledByteBufAllocator.DEFAULT);
  }

  @Override
  public void listen(Consumer<ByteBuf> responses, Consumer<Throwable> broken, Runnable ended) {
    Channels.addHandler(socket, "frames", new ResponseFrames(maxResponseBytes));
    Channels.read(socket, responses);
    socket.exceptionHandler(broken::accept).closeHandler(gone -> ended.run());
  }

  @Override
  public Future<Void> write(ByteBuf frame) {
    return Channels.write(socket, frame);
  }

  @Override
  public boolean isTls() {
    return socket.isSsl();
  }

  /**
   * Otherwise the operating system goes on to send them after the connection is closed, for minutes
   * if the network is down. Records would arrive after they were sent again on another connection.
   */
  @Override
  public void dropUnsentBytes() {
    Channel channel = Channels.of(socket);
    if (channel.isActive()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      // An ordinary close would first wait until the node has read all frames.
      channel.eventLoop().execute(() -> Channels.closeAbruptly(channel));
    }
  }

  @Override
  public Future<Void> close() {
    return socket.close();
  }
}
