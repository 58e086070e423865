package io.gofka.dashboard.admission;

import io.gofka.common.internals.Channels;
import io.gofka.dashboard.call.Refused;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameEncoder;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * Guards one connection below Vert.x, which shows neither unfinished headers nor unfinished
 * messages of a WebSocket. It claims the memory of what no route has taken yet, and gives each
 * request, each message and each unread answer a {@link Deadline}.
 */
final class ConnectionGuard extends ChannelInboundHandlerAdapter {
  /** Needs no claim, so that a health check passes even if its head arrives in pieces. */
  private static final int FREE_BYTES = 8 << 10;

  /** Vert.x answers pings and malformed messages by itself, whether or not the peer reads. */
  private static final int BYTES_OF_OWN_ANSWER = 512;

  private static final long BYTES_OF_REQUEST = 1 << 10;
  private static final long BYTES_OF_HEADER = 128;
  private static final int MAX_HEADERS = 200;

  /**
   * The decoder gets a read in parts of this size. The part that ends a message may hide the begin
   * of the next message.
   */
  private static final int MAX_PART_BYTES = 8 << 10;

  private static final int MAX_PART_LINES = 32;

  private final Channel channel;
  private final HttpBudget budget;
  private final Deadline arrival;
  private final Deadline departure;
  private Claim claim;

  // The request or message that is arriving.
  private long arrivedBytes;
  private long undecodedBytes;
  private long undecodedLines;
  private long headBytes;
  private JsonSize size = new JsonSize();
  private boolean fragmented;

  // The body of the current request, until a route takes it.
  private HttpServerRequest waiting;
  private long waitingBytes;
  private boolean dropped;
  private Predicate<Refused> reader = why -> false;

  // The heads of the requests that have no answer yet.
  private final Queue<Long> heads = new ArrayDeque<>();
  private long headsBytes;

  private long ownAnswersBytes;

  private ConnectionGuard(Channel channel, HttpBudget budget, String host, long deadlineMs) {
    this.channel = channel;
    this.budget = budget;
    this.claim = new Claim(budget, host);
    this.arrival = new Deadline(channel.eventLoop(), deadlineMs, this::onLateArrival);
    this.departure = new Deadline(channel.eventLoop(), deadlineMs, this::close);
  }

  static void install(HttpConnection connection, HttpBudget budget, String host, long deadlineMs) {
    var guard = new ConnectionGuard(Channels.of(connection), budget, host, deadlineMs);
    Channels.addAroundDecoder(connection, guard.new BeforeDecoder(), guard);
  }

  /** Null some time after the connection has closed. */
  static ConnectionGuard of(HttpServerRequest request) {
    return Channels.of(request.connection()).pipeline().get(ConnectionGuard.class);
  }

  boolean isOpen() {
    return channel.isActive();
  }

  /** The request's body waits until {@link #take}. */
  void hold(HttpServerRequest request) {
    waiting = request.pause();
    dropped = false;
  }

  /**
   * From now on, the body is read or discarded. Returns false if it was dropped for lack of room.
   *
   * @param newReader is told when the body won't end, and says whether it was still reading
   */
  boolean take(Predicate<Refused> newReader) {
    reader = newReader;
    waiting = null;
    waitingBytes = 0;
    claim.trySet(neededBytes());
    return !dropped;
  }

  /** The current request is being answered, so the rest of its body is discarded. */
  void onAnswer() {
    headsBytes -= heads.isEmpty() ? 0 : heads.remove();
    take(why -> false);
  }

  /** The messages of a WebSocket count for its user. */
  void openSocketFor(String user) {
    take(why -> false);
    claim.release();
    claim = new Claim(budget, user);
  }

  private final class BeforeDecoder extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf read = (ByteBuf) message;
      while (read.isReadable() && channel.isActive()) {
        context.fireChannelRead(nextPart(read));
        if (channel.isActive()) {
          afterRead();
        }
      }
      read.release();
    }

    private ByteBuf nextPart(ByteBuf read) {
      int limit = Math.min(read.writerIndex(), read.readerIndex() + MAX_PART_BYTES);
      int end = read.readerIndex();
      int lines = 0;
      while (end < limit && lines < MAX_PART_LINES) {
        int lineEnd = isSocket() ? -1 : read.indexOf(end, limit, (byte) '\n');
        lines += lineEnd < 0 ? 0 : 1;
        end = lineEnd < 0 ? limit : lineEnd + 1;
      }
      int bytes = end - read.readerIndex();
      arrivedBytes += bytes;
      undecodedBytes += bytes;
      undecodedLines += lines;
      return read.readRetainedSlice(bytes);
    }
  }

  private void afterRead() {
    if (arrivedBytes > 0) {
      // A body that is discarded earns no more time than the largest body that is read.
      arrival.start(() -> Math.min(arrivedBytes, RequestKind.SCHEMA.maxBodyBytes()));
    }
    if (!claim.trySet(neededBytes()) && waitingBytes > 0) {
      dropped = true;
      waiting.resume();
      take(why -> false);
    }
    if (!claim.trySet(neededBytes())) {
      close(WebSocketCloseStatus.TRY_AGAIN_LATER);
    }
  }

  /** The buffers of the decoders grow by doubling. */
  private long neededBytes() {
    long undecoded = 2 * undecodedBytes + BYTES_OF_HEADER * undecodedLines;
    long decoded = Math.max(headBytes, headsBytes) + waitingBytes;
    return Math.max(0, undecoded + decoded + ownAnswersBytes - FREE_BYTES);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof WebSocketFrame frame) {
      onFrame(frame);
    } else {
      undecodedBytes = 0;
      undecodedLines = 0;
      if (message instanceof HttpRequest head) {
        onHead(head);
      }
      if (message instanceof HttpContent part && waiting != null) {
        waitingBytes += part.content().readableBytes();
      }
      if (message instanceof LastHttpContent) {
        onArrived();
      }
    }
    if (channel.isActive()) {
      context.fireChannelRead(message);
    } else {
      ReferenceCountUtil.release(message);
    }
  }

  private void onHead(HttpRequest head) {
    headBytes = BYTES_OF_REQUEST + head.uri().length();
    head.headers()
        .iteratorCharSequence()
        .forEachRemaining(
            line ->
                headBytes += BYTES_OF_HEADER + line.getKey().length() + line.getValue().length());
    heads.add(headBytes);
    headsBytes += headBytes;
    if (head.headers().entries().size() > MAX_HEADERS) {
      head.setDecoderResult(DecoderResult.failure(new TooLongHttpHeaderException()));
    }
  }

  private void onFrame(WebSocketFrame frame) {
    if (!channel.isWritable()) {
      ownAnswersBytes += BYTES_OF_OWN_ANSWER;
    }
    if (frame instanceof TextWebSocketFrame
        || frame instanceof BinaryWebSocketFrame
        || frame instanceof ContinuationWebSocketFrame) {
      fragmented = !frame.isFinalFragment();
      size.add(frame.content().nioBuffer());
    }
    if (size.values() > RequestKind.maxValues(budget)) {
      close(WebSocketCloseStatus.MESSAGE_TOO_BIG);
    } else if (!fragmented) {
      onArrived();
    }
  }

  private void onArrived() {
    arrival.stop();
    arrivedBytes = 0;
    undecodedBytes = 0;
    undecodedLines = 0;
    headBytes = 0;
    size = new JsonSize();
    claim.trySet(neededBytes());
  }

  /** A route that still reads answers in its own form, and then closes the connection. */
  private void onLateArrival() {
    var late =
        new Refused(
            Refused.Kind.TOO_SLOW,
            "Nothing was done: the body arrived too slowly. Send it again without pauses, or in smaller"
                + " requests.");
    if (!reader.test(late)) {
      close(WebSocketCloseStatus.POLICY_VIOLATION);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      departure.stop();
      ownAnswersBytes = 0;
      claim.trySet(neededBytes());
    } else {
      long unsentBytes = channel.bytesBeforeWritable();
      departure.start(() -> unsentBytes);
    }
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    departure.stop();
    onArrived();
    claim.release();
    Predicate<Refused> last = reader;
    take(why -> false);
    var _ = last.test(Admission.incomplete());
    context.fireChannelInactive();
  }

  private boolean isSocket() {
    return channel.pipeline().get(WebSocketFrameEncoder.class) != null;
  }

  private void close(WebSocketCloseStatus status) {
    if (isSocket()) {
      var _ = channel.writeAndFlush(new CloseWebSocketFrame(status));
    }
    close();
  }

  /** An ordinary close would wait until the peer has read everything. */
  private void close() {
    Channels.closeAbruptly(channel);
  }
}
