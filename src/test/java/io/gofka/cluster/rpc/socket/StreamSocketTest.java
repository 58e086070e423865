package io.gofka.cluster.rpc.socket;

import static io.gofka.cluster.rpc.TalkingNode.await;
import static io.gofka.cluster.rpc.TalkingNode.next;
import static io.gofka.cluster.rpc.socket.HandedOverStream.call;
import static io.gofka.cluster.rpc.socket.HandedOverStream.later;
import static io.gofka.cluster.rpc.socket.HandedOverStream.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.socket.HandedOverStream.Side;
import io.gofka.cluster.rpc.socket.HandedOverStream.Sizes;
import io.gofka.cluster.rpc.socket.HandedOverStream.Transport;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How a socket begins, pauses and ends. The other side is Vert.x. */
@InCi
class StreamSocketTest {
  private static final String ENDED = "it ended the stream";
  private static final String CLOSED = "the connection is closed";

  private final TextReader reader = new TextReader();
  private HandedOverStream stream;

  @AfterEach
  void stop() {
    stream.close();
  }

  private void connect(Side side) {
    stream = new HandedOverStream(side, Transport.NATIVE, Sizes.SMALL_STREAM);
  }

  private StreamSocket open(Side side) {
    connect(side);
    stream.peerWrites("first");
    return stream.open(reader);
  }

  private void awaitText(String expected) {
    Await.until("all data is read", () -> reader.text().length() >= expected.length());
    assertEquals(expected, reader.text());
  }

  private void assertClosedOnce(String why) {
    assertEquals(why, next(reader.closes));
    await(stream.peerClosed.future());
    run(stream.owner, () -> assertEquals(List.of(), List.copyOf(reader.closes)));
  }

  // ---- the handover

  /** The frames have 12, 17 and 12 bytes. */
  @ParameterizedTest
  @CsvSource({"SERVER, 41", "CLIENT, 41", "SERVER, 15", "CLIENT, 25", "SERVER, 39", "CLIENT, 10"})
  void framesThatArriveWithTheFirstDataAreRead(Side side, int firstReadBytes) {
    connect(side);
    stream.peerPings(); // Everything earlier has arrived.
    // A handler that another thread adds would miss a read that comes before the loop's next task.
    run(
        stream.connecting,
        () -> stream.channel.pipeline().addFirst(new TwoReads(firstReadBytes, 41)));
    stream.peerWrites("one");
    Future<Buffer> answer =
        later(stream.peerContext, () -> stream.peer.connection().ping(Buffer.buffer("12345678")));
    stream.peerWrites("two");
    assertEquals("12345678", await(answer).toString());
    stream.open(reader);
    stream.peerWrites("three");
    awaitText("onetwothree");
  }

  /** Collects the next bytes, and passes them on as two reads. */
  private static final class TwoReads extends ChannelInboundHandlerAdapter {
    private final ByteBuf collected = Unpooled.buffer();
    private final int firstBytes;
    private final int allBytes;

    TwoReads(int firstBytes, int allBytes) {
      this.firstBytes = firstBytes;
      this.allBytes = allBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      collected.writeBytes((ByteBuf) message);
      ((ByteBuf) message).release();
      if (collected.readableBytes() >= allBytes) {
        context.fireChannelRead(collected.readBytes(firstBytes));
        context.fireChannelRead(collected);
        context.pipeline().remove(this);
      }
    }
  }

  @Test
  void dataBeforeTheEndIsReadAlthoughTheConnectionIsClosedBeforeTheSocketIsOpened() {
    connect(Side.CLIENT);
    stream.peerWrites("refused");
    call(stream.peerContext, stream.peer.out()::end);
    await(stream.peerClosed.future());
    stream.open(reader);
    assertClosedOnce(ENDED);
    assertEquals("refused", reader.text());
  }

  // ---- the move

  @Test
  void connectionMovesToTheEventLoopThatOpensIt() {
    connect(Side.SERVER);
    var ownersLoop = ((ContextInternal) stream.owner).nettyEventLoop();
    assertFalse(ownersLoop.equals(stream.channel.eventLoop()));
    stream.peerWrites("first");
    stream.open(reader);
    assertEquals(ownersLoop, stream.channel.eventLoop());
  }

  enum Step {
    BEFORE_LEAVING,
    WHILE_LEAVING,
    BETWEEN_LOOPS,
    AFTER_ARRIVING
  }

  @ParameterizedTest
  @CsvSource({
    "NATIVE, BEFORE_LEAVING", "NATIVE, WHILE_LEAVING", "NATIVE, BETWEEN_LOOPS",
    "NATIVE, AFTER_ARRIVING", "NIO, BEFORE_LEAVING", "NIO, WHILE_LEAVING",
    "NIO, BETWEEN_LOOPS", "NIO, AFTER_ARRIVING", "TLS, WHILE_LEAVING"
  })
  void closeDuringTheMoveFailsTheOpeningOrIsReported(Transport transport, Step step) {
    stream = new HandedOverStream(Side.SERVER, transport, Sizes.OF_NODE);
    stream.peerWrites("first");
    StreamSocket socket = stream.socket();
    stream.channel.pipeline().addLast(new ClosingAt(step, socket));
    Future<Void> opened = later(stream.owner, () -> socket.open(reader, Hang.NEVER_MS));
    await(opened.otherwiseEmpty());
    await(stream.peerClosed.future());
    if (step == Step.AFTER_ARRIVING) {
      assertTrue(opened.succeeded());
      assertClosedOnce(CLOSED);
    } else {
      assertEquals(CLOSED, opened.cause().getMessage());
      run(stream.owner, () -> assertEquals(List.of(), List.copyOf(reader.closes)));
    }
  }

  private static final class ClosingAt extends ChannelDuplexHandler {
    private final Step step;
    private final StreamSocket socket;

    ClosingAt(Step step, StreamSocket socket) {
      this.step = step;
      this.socket = socket;
    }

    private void at(Step now) {
      if (now == step) {
        socket.close();
      }
    }

    @Override
    public void deregister(ChannelHandlerContext context, ChannelPromise promise) {
      at(Step.BEFORE_LEAVING);
      context.deregister(promise);
      at(Step.WHILE_LEAVING);
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext context) {
      at(Step.BETWEEN_LOOPS);
    }

    @Override
    public void channelRegistered(ChannelHandlerContext context) {
      at(Step.AFTER_ARRIVING);
    }
  }

  // ---- pauses

  @ParameterizedTest
  @EnumSource
  void pausedSocketAnswersPingsAndTakesOneWindow(Side side) {
    connect(side);
    String window = "w".repeat(Limits.STREAM_WINDOW_BYTES);
    stream.peerWrites(window);
    StreamSocket socket = stream.socket();
    call(stream.owner, () -> socket.open(reader, Hang.NEVER_MS));
    Future<Void> more =
        later(stream.peerContext, () -> stream.peer.out().write(Buffer.buffer("!")));
    stream.peerPings();
    stream.peerPings();
    assertFalse(more.isComplete());
    assertEquals(0, reader.text().length());

    run(stream.owner, socket::resume);
    awaitText(window + "!");
  }

  // ---- the end

  @ParameterizedTest
  @EnumSource
  void endOfTheStreamFollowsItsLastData(Side side) {
    open(side);
    later(stream.peerContext, () -> stream.peer.out().end(Buffer.buffer("last")));
    assertClosedOnce(ENDED);
    assertEquals("firstlast", reader.text());
  }

  @ParameterizedTest
  @EnumSource
  void resetClosesTheSocket(Side side) {
    open(side);
    later(stream.peerContext, stream.peer.reset());
    assertClosedOnce(ENDED);
  }

  @ParameterizedTest
  @EnumSource
  void shutdownOfThePeerClosesTheSocket(Side side) {
    open(side);
    run(stream.peerContext, () -> stream.peer.connection().shutdown(Hang.LIMIT));
    assertClosedOnce(ENDED);
  }

  @Test
  void silenceClosesTheSocket() {
    connect(Side.SERVER);
    stream.peerWrites("first");
    StreamSocket socket = stream.socket();
    call(stream.owner, () -> socket.open(reader, 1));
    assertClosedOnce("it doesn't answer");
  }

  @Test
  void closeFailsAndReleasesWhatIsNotSent() {
    StreamSocket socket = open(Side.SERVER);
    run(stream.peerContext, stream.peer.in()::pause);
    List<ByteBuf> buffers = List.of(zeros(1 << 20), zeros(1), zeros(1));
    Future<Void> begun = later(stream.owner, () -> socket.send(buffers.get(0)));
    Future<Void> queued = later(stream.owner, () -> socket.send(buffers.get(1)));
    stream.peerPings();
    socket.close();
    assertClosedOnce(CLOSED);
    Future<Void> late = later(stream.owner, () -> socket.send(buffers.get(2)));
    for (Future<Void> sent : List.of(begun, queued, late)) {
      await(sent.otherwiseEmpty());
      assertTrue(sent.failed());
    }
    assertEquals(0, buffers.stream().mapToInt(ByteBuf::refCnt).sum());
    run(stream.owner, () -> assertEquals(0, socket.unsentBytes()));
  }

  private static ByteBuf zeros(int bytes) {
    return Unpooled.directBuffer(bytes).writeBytes(new byte[bytes]);
  }

  /** Otherwise the pings would keep a stream open on which nothing is sent any more. */
  @Test
  void lackOfMemoryForAFrameClosesTheSocket() {
    StreamSocket socket = open(Side.SERVER);
    ByteBuf data =
        new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 10_000, 10_000) {
          @Override
          public ByteBuf readRetainedSlice(int length) {
            throw new OutOfMemoryError("no memory");
          }
        }.writerIndex(10_000);
    Future<Void> sent = later(stream.owner, () -> socket.send(data));
    run(stream.owner, () -> {}); // The socket writes in the turn after the call.
    run(stream.owner, () -> assertFalse(stream.channel.isOpen()));
    assertClosedOnce("no memory");
    assertTrue(sent.failed());
    assertEquals(0, data.refCnt());
  }

  @Test
  void readerThatThrowsGetsNoMoreBytes() {
    connect(Side.SERVER);
    stream.owner.exceptionHandler(expected -> {});
    TextReader failing =
        new TextReader() {
          @Override
          public synchronized void onBytes(ByteBuf bytes) {
            super.onBytes(bytes.readSlice(1));
            throw new IllegalStateException("a bug");
          }
        };
    stream.peerWrites("x".repeat(200_000));
    stream.peerPings();
    stream.open(failing);
    assertEquals("java.lang.IllegalStateException: a bug", next(failing.closes));
    assertEquals("x", failing.text());
  }
}
