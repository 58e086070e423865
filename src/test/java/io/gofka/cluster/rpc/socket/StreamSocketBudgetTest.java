package io.gofka.cluster.rpc.socket;

import static io.gofka.cluster.rpc.socket.HandedOverStream.call;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cluster.rpc.socket.HandedOverStream.Side;
import io.gofka.cluster.rpc.socket.HandedOverStream.Sizes;
import io.gofka.cluster.rpc.socket.HandedOverStream.Transport;
import io.gofka.support.InCi;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each flush is a system call here, and a wake-up on the other node. */
@InCi
class StreamSocketBudgetTest {
  @Test
  void pushesOfOneTurnLeaveWithOneFlush() {
    try (var stream = new HandedOverStream(Side.SERVER, Transport.NATIVE, Sizes.OF_NODE)) {
      stream.peerWrites("first");
      StreamSocket socket = stream.open(new TextReader());
      AtomicInteger flushes = new AtomicInteger();
      stream
          .channel
          .pipeline()
          .addFirst(
              new ChannelOutboundHandlerAdapter() {
                @Override
                public void flush(ChannelHandlerContext context) {
                  flushes.incrementAndGet();
                  context.flush();
                }
              });
      call(
          stream.owner,
          () ->
              Future.all(
                  Stream.of(100, 20_000, 50, 300_000, 1_000)
                      .map(bytes -> socket.send(Unpooled.wrappedBuffer(new byte[bytes])))
                      .toList()));
      HandedOverStream.run(stream.owner, () -> assertEquals(1, flushes.get()));
    }
  }
}
