package io.gofka.cluster.rpc.socket;

import static io.gofka.cluster.rpc.TalkingNode.await;
import static io.gofka.cluster.rpc.socket.HandedOverStream.call;
import static io.gofka.cluster.rpc.socket.HandedOverStream.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.socket.HandedOverStream.Side;
import io.gofka.cluster.rpc.socket.HandedOverStream.Sizes;
import io.gofka.cluster.rpc.socket.HandedOverStream.Transport;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random data flows in both directions between a socket and Vert.x, while both sides pause and
 * ping. Netty closes the connection at a frame that exceeds its windows or its frame size.
 */
@InCi
class StreamSocketTrafficTest {
  private static final int MIB = 1 << 20;
  private static final int MANY_WINDOWS = 5 * Limits.STREAM_WINDOW_BYTES;

  private final SplittableRandom seeds = new SplittableRandom(Seeds.singleOrNewInLongRuns(1));
  private final Promise<Void> broken = Promise.promise();
  private final List<ByteBuf> sentBuffers = new ArrayList<>();
  private final List<Future<?>> pings = new ArrayList<>();
  private boolean paused;

  static List<Arguments> connections() {
    int oneWindowMore = Limits.STREAM_WINDOW_BYTES + MIB;
    return List.of(
        arguments(Side.SERVER, Transport.NATIVE, Sizes.OF_NODE, MANY_WINDOWS, MANY_WINDOWS),
        arguments(Side.CLIENT, Transport.NATIVE, Sizes.OF_NODE, MANY_WINDOWS, MANY_WINDOWS),
        arguments(Side.SERVER, Transport.NIO, Sizes.OF_NODE, oneWindowMore, MANY_WINDOWS),
        arguments(Side.CLIENT, Transport.NIO, Sizes.SMALL_STREAM, oneWindowMore, MIB),
        arguments(Side.SERVER, Transport.NATIVE, Sizes.SMALL_STREAM, MIB, MIB),
        arguments(Side.CLIENT, Transport.NATIVE, Sizes.SMALL_CONNECTION, MIB, MIB),
        arguments(Side.SERVER, Transport.TLS, Sizes.SMALL_CONNECTION, MIB, 2 * MIB),
        arguments(Side.CLIENT, Transport.TLS, Sizes.OF_NODE, oneWindowMore, MIB));
  }

  @ParameterizedTest
  @MethodSource("connections")
  void allBytesArriveInOrder(
      Side side, Transport transport, Sizes ofPeer, int receivedBytes, int sentBytes) {
    try (var stream = new HandedOverStream(side, transport, ofPeer)) {
      Flow toSocket = new Flow(receivedBytes);
      Flow toPeer = new Flow(sentBytes);
      Promise<Buffer> pinged = Promise.promise();
      run(
          stream.peerContext,
          () -> {
            stream.peer.connection().pingHandler(pinged::tryComplete);
            stream.peer.in().handler(bytes -> onPeerBytes(stream, toPeer, bytes));
            toSocket.start(stream.peerContext, it -> stream.peer.out().write(Buffer.buffer(it)));
          });
      StreamSocket socket = stream.socket();
      call(stream.owner, () -> socket.open(reader(stream, toSocket), Hang.NEVER_MS));
      run(
          stream.owner,
          () -> {
            socket.pingEvery(20);
            toPeer.start(stream.owner, bytes -> socket.send(inTwoPieces(bytes)));
            socket.resume();
          });

      awaitUnlessBroken(Future.all(toSocket.done(), toPeer.done(), pinged.future()));
      run(stream.peerContext, () -> {}); // The peer has added its last ping.
      awaitUnlessBroken(Future.all(pings));
      run(
          stream.owner,
          () -> {
            assertEquals(0, socket.unsentBytes());
            assertEquals(0, sentBuffers.stream().mapToInt(ByteBuf::refCnt).sum());
          });
    }
  }

  private void awaitUnlessBroken(Future<?> expected) {
    Promise<Object> first = Promise.promise();
    expected.onComplete(first::tryComplete, first::tryFail);
    broken.future().onFailure(first::tryFail);
    await(first.future());
  }

  private ByteBuf inTwoPieces(byte[] bytes) {
    int half = bytes.length / 2;
    ByteBuf first = Unpooled.directBuffer(half).writeBytes(bytes, 0, half);
    ByteBuf second =
        Unpooled.directBuffer(bytes.length).writeBytes(bytes, half, bytes.length - half);
    sentBuffers.addAll(List.of(first, second));
    return Unpooled.wrappedBuffer(first, second);
  }

  private StreamSocket.Reader reader(HandedOverStream stream, Flow flow) {
    StreamSocket socket = stream.socket();
    return new StreamSocket.Reader() {
      @Override
      public void onBytes(ByteBuf bytes) {
        if (paused || !stream.channel.eventLoop().inEventLoop()) {
          broken.tryFail("bytes during a pause, or on another thread");
        }
        flow.onArrived(ByteBufUtil.getBytes(bytes));
        int choice = flow.reading.nextInt(16);
        if (choice == 0) {
          socket.pause();
          socket.resume();
        } else if (choice == 1) {
          paused = true;
          socket.pause();
          // The round trip of a ping lets more data arrive meanwhile.
          HandedOverStream.later(stream.peerContext, () -> ping(stream, 0))
              .onComplete(answered -> stream.owner.runOnContext(v -> resume()));
        }
      }

      private void resume() {
        paused = false;
        socket.resume();
      }

      @Override
      public void onClosed(String why) {
        broken.tryFail(why);
      }
    };
  }

  private void onPeerBytes(HandedOverStream stream, Flow flow, Buffer bytes) {
    flow.onArrived(bytes.getBytes());
    if (flow.reading.nextInt(16) == 0) {
      stream.peer.in().pause();
      pings.add(ping(stream, flow.reading.nextLong()).onComplete(v -> stream.peer.in().resume()));
    }
  }

  private static Future<Void> ping(HandedOverStream stream, long payload) {
    return stream
        .peer
        .connection()
        .ping(Buffer.buffer().appendLong(payload))
        .expecting(answer -> answer.getLong(0) == payload)
        .mapEmpty();
  }

  /** The bytes of one direction: a random block, repeated. */
  private final class Flow {
    /** A prime, so that no frame or window is a multiple. */
    private static final int BLOCK_BYTES = 1_000_003;

    private static final int WRITERS = 16;

    private final byte[] twoBlocks = new byte[2 * BLOCK_BYTES];
    private final SplittableRandom writing = seeds.split();
    private final SplittableRandom reading = seeds.split();
    private final Promise<Void> arrived = Promise.promise();
    private final Promise<Void> written = Promise.promise();
    private final int totalBytes;
    private int startedBytes;
    private int writtenBytes;
    private int arrivedBytes;

    Flow(int totalBytes) {
      this.totalBytes = totalBytes;
      writing.nextBytes(twoBlocks);
      System.arraycopy(twoBlocks, 0, twoBlocks, BLOCK_BYTES, BLOCK_BYTES);
    }

    Future<?> done() {
      return Future.all(arrived.future(), written.future());
    }

    void start(Context context, Function<byte[], Future<Void>> out) {
      for (int i = 0; i < WRITERS; i++) {
        writeNext(context, out);
      }
    }

    private void writeNext(Context context, Function<byte[], Future<Void>> out) {
      int wanted = 1 + writing.nextInt(writing.nextBoolean() ? 10_000 : 600_000);
      int bytes = Math.min(wanted, totalBytes - startedBytes);
      if (bytes == 0) {
        return;
      }
      int from = startedBytes % BLOCK_BYTES;
      startedBytes += bytes;
      out.apply(Arrays.copyOfRange(twoBlocks, from, from + bytes))
          .onFailure(broken::tryFail)
          .onSuccess(
              sent -> {
                writtenBytes += bytes;
                if (writtenBytes == totalBytes) {
                  written.complete();
                }
                context.runOnContext(v -> writeNext(context, out));
              });
    }

    void onArrived(byte[] bytes) {
      int from = arrivedBytes % BLOCK_BYTES;
      if (!Arrays.equals(bytes, 0, bytes.length, twoBlocks, from, from + bytes.length)) {
        broken.tryFail("other bytes than were sent, after " + arrivedBytes);
      }
      arrivedBytes += bytes.length;
      if (arrivedBytes == totalBytes) {
        arrived.tryComplete();
      }
    }
  }
}
