package io.gofka.broker.network;

import static io.gofka.broker.network.ReceiveLowWaterMark.ANY_BYTE;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How often a request wakes the event loop, with a model of the socket and of TLS records. */
class ReceiveLowWaterMarkBudgetTest {
  private static final int RECORD_BYTES = 16_384;
  private static final int MIB = 1 << 20;

  private final SocketOptions socket = new SocketOptions();
  private final FrameDecoder decoder = new FrameDecoder(100 * MIB, new Unlimited());
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          DefaultChannelId.newInstance(),
          false,
          socket,
          decoder,
          new ReceiveLowWaterMark(decoder::missingBytes));

  private static final class SocketOptions extends DefaultChannelConfig {
    int markBytes = ANY_BYTE;
    int receiveBufferBytes = 4 * MIB;

    SocketOptions() {
      super(new EmbeddedChannel());
    }

    @Override
    @SuppressWarnings("unchecked") // The only option that is read is the buffer's size.
    public <T> T getOption(ChannelOption<T> option) {
      return (T) Integer.valueOf(receiveBufferBytes);
    }

    @Override
    public <T> boolean setOption(ChannelOption<T> option, T value) {
      markBytes = (Integer) value;
      return true;
    }
  }

  private static final class Unlimited implements FrameDecoder.Owner {
    @Override
    public void onArrived() {}

    @Override
    public void onBuffered(long bytes) {}

    @Override
    public long roomBytes() {
      return Long.MAX_VALUE;
    }
  }

  @BeforeEach
  void stopTheClock() {
    channel.freezeTime();
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  /** Sends a request in packets; only whole TLS records reach the decoder. Returns the wake-ups. */
  private int send(int frameBytes, int packetBytes) {
    int size = Integer.BYTES + frameBytes;
    ByteBuf request = Unpooled.wrappedBuffer(new byte[size]).setInt(0, frameBytes);
    int wakeUps = 0;
    for (int sent = 0, read = 0; sent < size; ) {
      sent = Math.min(size, sent + packetBytes);
      if (sent - read >= socket.markBytes) {
        wakeUps++;
        read = sent;
        int decrypted = read == size ? size : read - read % RECORD_BYTES;
        channel.writeInbound(request.readRetainedSlice(decrypted - request.readerIndex()));
      }
    }
    request.release();
    ByteBuf frame = channel.readInbound();
    assertNotNull(frame, "a request of " + frameBytes + " bytes waits in the socket");
    frame.release();
    assertEquals(ANY_BYTE, socket.markBytes);
    return wakeUps;
  }

  private void sendStartOfLargeRequest() {
    channel.writeInbound(Unpooled.buffer().writeInt(MIB).writeZero(100));
  }

  @Test
  void requestOf64RecordsWakesTheLoopAtMostSevenTimes() {
    int wakeUps = send(MIB - Integer.BYTES, RECORD_BYTES);
    assertTrue(wakeUps <= 7, wakeUps + " wake-ups");
  }

  @ParameterizedTest
  @ValueSource(ints = {1_448, 9_000, RECORD_BYTES, 65_000})
  void noRequestWaitsForTheTimer(int packetBytes) {
    for (int frameBytes = 10; frameBytes < 700_000; frameBytes += 7_919) {
      send(frameBytes, packetBytes);
    }
  }

  @Test
  void bytesOfASlowClientAreReadAfterAWhile() {
    for (int i = 0; i < 2; i++) {
      sendStartOfLargeRequest();
      assertEquals(ReceiveLowWaterMark.MAX_BYTES, socket.markBytes);
      channel.advanceTimeBy(ReceiveLowWaterMark.MAX_RAISED_MS, TimeUnit.MILLISECONDS);
      channel.runScheduledPendingTasks();
      assertEquals(ANY_BYTE, socket.markBytes);
    }
  }

  @Test
  void markLeavesRoomInASmallReceiveBuffer() {
    socket.receiveBufferBytes = 100_000;
    sendStartOfLargeRequest();
    assertEquals(25_000, socket.markBytes);
  }

  @Test
  @Needs(Need.LINUX)
  void linuxTakesTheMark() throws Exception {
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
    Promise<List<Object>> seen = Promise.promise();
    NetServer server =
        vertx
            .createNetServer()
            .connectHandler(
                accepted -> {
                  Channel real = ((NetSocketInternal) accepted).channelHandlerContext().channel();
                  int before = real.config().getOption(ReceiveLowWaterMark.OPTION);
                  int missingBytes = ReceiveLowWaterMark.MAX_TLS_RECORD_BYTES + 20_000;
                  real.config().setOption(ChannelOption.SO_RCVBUF, 100_000);
                  real.pipeline().addFirst(new ReceiveLowWaterMark(() -> missingBytes));
                  real.pipeline().fireChannelReadComplete();
                  int after = real.config().getOption(ReceiveLowWaterMark.OPTION);
                  seen.complete(List.of(ReceiveLowWaterMark.isSupported(real), before, after));
                });
    int port = await(server.listen(0, "127.0.0.1")).actualPort();
    try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      assertTrue(client.isConnected());
      assertEquals(List.of(true, ANY_BYTE, 20_000), await(seen.future()));
    } finally {
      await(vertx.close());
    }
  }
}
