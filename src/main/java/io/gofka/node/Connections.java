package io.gofka.node;

import io.gofka.common.internals.Channels;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * All connections and open ports of one Vert.x instance, so that they can be cut as those of a
 * process that is killed: without a last message, and with no new ones after that.
 */
final class Connections {
  private final Map<Channel, EventLoop> open = new ConcurrentHashMap<>();
  private volatile boolean cut;

  /** Notes a channel that is being registered. After the cut, closes it and returns false. */
  boolean admit(ChannelPromise registration, EventLoop loop) {
    Channel channel = registration.channel();
    open.put(channel, loop);
    channel.closeFuture().addListener(closed -> open.remove(channel));
    if (!cut) { // Only now, because cut() may not have seen this channel.
      return true;
    }
    open.remove(channel);
    Channels.closeUnregistered(channel);
    if (channel.parent() == null) { // Otherwise Netty would log that it can't accept a client.
      registration.tryFailure(new ClosedChannelException());
    }
    return false;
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
