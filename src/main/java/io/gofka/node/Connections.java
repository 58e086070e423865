package io.gofka.node;

import io.gofka.common.internals.Channels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * All connections and open ports of one Vert.x instance, so that they can be cut as those of a
 * process that is killed: without a last message, and with no new ones after that.
 */
final class Connections {
  private final Map<Channel, EventLoop> open = new ConcurrentHashMap<>();
  private volatile boolean cut;

  /** Event loops that tell this object about their channels. */
  EventLoopGroup loops(int threads, ThreadFactory factory, IoHandlerFactory io) {
    return new MultiThreadIoEventLoopGroup(threads, factory, io) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory ioOfLoop, Object... more) {
        return new Loop(this, executor, ioOfLoop);
      }
    };
  }

  private final class Loop extends SingleThreadIoEventLoop {
    Loop(MultiThreadIoEventLoopGroup group, Executor executor, IoHandlerFactory io) {
      super(group, executor, io);
    }

    @Override
    public ChannelFuture register(Channel channel) {
      return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
      Channel channel = promise.channel();
      open.put(channel, this);
      channel.closeFuture().addListener(closed -> open.remove(channel));
      if (cut) { // Only now, because cut() may not have seen this channel.
        open.remove(channel);
        Channels.closeUnregistered(channel);
        // Netty would log that a client could not be accepted.
        return channel.parent() == null
            ? promise.setFailure(new ClosedChannelException())
            : promise;
      }
      return super.register(promise);
    }
  }

  /** Cuts all of them; completes when that is done. */
  Future<Void> cut() {
    cut = true;
    List<Future<?>> closed = new ArrayList<>();
    open.forEach(
        (channel, loop) -> {
          Promise<Void> done = Promise.promise();
          closed.add(done.future());
          loop.execute(
              () -> {
                try {
                  Channels.closeAbruptly(channel);
                } finally {
                  // Not by closeFuture(): it tells nobody if the channel was never registered.
                  done.complete();
                }
              });
        });
    return Future.join(closed).mapEmpty();
  }
}
