package io.gofka.cluster.rpc.socket;

import static io.gofka.cluster.rpc.socket.HandedOverStream.call;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.rpc.socket.HandedOverStream.Side;
import io.gofka.cluster.rpc.socket.HandedOverStream.Sizes;
import io.gofka.cluster.rpc.socket.HandedOverStream.Transport;
import io.gofka.support.InCi;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each flush is a system call here, and a wake-up on the other node. */
@InCi
class StreamSocketBudgetTest {
  /** Each buffer is an allocation, and with the JDK's TLS also a copy out of the heap. */
  @Test
  void tenOfTheThirteenTlsRecordsOfAPushLeaveInOneBuffer() {
    try (var stream = new HandedOverStream(Side.SERVER, Transport.TLS, Sizes.OF_NODE)) {
      stream.peerWrites("first");
      StreamSocket socket = stream.open(new TextReader());
      AtomicInteger largestBytes = new AtomicInteger();
      stream
          .channel
          .pipeline()
          .addFirst(
              new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(
                    ChannelHandlerContext context, Object bytes, ChannelPromise sent) {
                  largestBytes.accumulateAndGet(((ByteBuf) bytes).readableBytes(), Math::max);
                  context.write(bytes, sent);
                }
              });

      call(stream.owner, () -> socket.send(Unpooled.wrappedBuffer(new byte[200_000])));

      assertTrue(largestBytes.get() >= 10 * 16_384, largestBytes + " bytes");
    }
  }

  @Test
  void smallPushesOfManyPartitionsAreEncryptedAsOnePart() {
    try (var stream = new HandedOverStream(Side.SERVER, Transport.TLS, Sizes.OF_NODE)) {
      stream.peerWrites("first");
      StreamSocket socket = stream.open(new TextReader());
      AtomicInteger parts = new AtomicInteger();
      stream
          .channel
          .pipeline()
          .addLast(
              new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(
                    ChannelHandlerContext context, Object bytes, ChannelPromise sent) {
                  parts.addAndGet(((ByteBuf) bytes).nioBufferCount());
                  context.write(bytes, sent);
                }
              });

      call(stream.owner, () -> socket.send(Unpooled.wrappedBuffer(new byte[100][1_000])));

      assertEquals(1, parts.get());
    }
  }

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
