package io.gofka.broker.network;

import io.gofka.common.internals.Channels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sockets of a listener on one data loop. While a disk blocks that loop, another thread ends
 * their connections, so that clients don't wait for their timeouts.
 */
final class LoopSockets extends ChannelInboundHandlerAdapter {
  private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
  private boolean guardsAcceptor;
  private boolean awaitsLoop;
  private volatile boolean refuses;

  /** Called on the loop. */
  void add(Channel channel) {
    channels.add(channel);
    channel.closeFuture().addListener(closed -> channels.remove(channel));
    if (!guardsAcceptor) {
      guardsAcceptor = true;
      channel.parent().pipeline().addFirst(this);
    }
  }

  /**
   * Ends all connections if the loop hasn't called {@link #onLoopRuns} since the previous check.
   *
   * @return whether the loop is blocked
   */
  synchronized boolean endIfBlocked() {
    refuses = awaitsLoop;
    awaitsLoop = true;
    if (refuses) {
      channels.forEach(Channels::shutDownOutput);
    }
    return refuses;
  }

  synchronized void onLoopRuns() {
    awaitsLoop = false;
    refuses = false;
  }

  /** On the thread that accepts connections, which might hand them to the blocked loop. */
  @Override
  public void channelRead(ChannelHandlerContext acceptor, Object accepted) {
    if (refuses) {
      Channels.closeUnregistered((Channel) accepted);
    } else {
      acceptor.fireChannelRead(accepted);
    }
  }
}
