package io.gofka.node;

import io.gofka.common.internals.Channels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;

/**
 * Closes the connections that a listening socket accepts while its server stops. Vert.x takes a
 * server's event loops away before it closes the socket, and Netty logs a stack trace for a
 * connection that gets no event loop.
 */
final class LateConnections extends ChannelInboundHandlerAdapter {
  private final EventLoopGroup serverLoops;

  LateConnections(EventLoopGroup serverLoops) {
    this.serverLoops = serverLoops;
  }

  @Override
  public void channelRead(ChannelHandlerContext listening, Object accepted) {
    // Vert.x removes a loop under this monitor, so the loop stays until Netty has chosen it.
    synchronized (serverLoops) {
      if (serverLoops.iterator().hasNext()) {
        listening.fireChannelRead(accepted);
        return;
      }
    }
    Channels.closeUnregistered((Channel) accepted);
  }
}
