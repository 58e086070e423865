package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A link fault may change while a follower's connection moves to a data loop. */
class MovingChannelTest {
  @Test
  void actionsRunInOrderOnTheNewEventLoop() {
    EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    EventLoop from = loops.next();
    EventLoop to = loops.next();
    Channel channel = new NioSocketChannel();
    BlockingQueue<String> done = new LinkedBlockingQueue<>();
    try {
      from.register(channel).syncUninterruptibly();
      from.execute(
          () -> {
            channel
                .deregister()
                .addListener(
                    left -> {
                      to.register(channel);
                      LinkFaults.onLoopOf(channel, () -> done.add("ends " + to.inEventLoop()));
                    });
            LinkFaults.onLoopOf(channel, () -> done.add("begins " + to.inEventLoop()));
          });
      assertEquals("begins true", TalkingNode.next(done));
      assertEquals("ends true", TalkingNode.next(done));
    } finally {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
  }
}
