package io.gofka.dashboard.admission;

import io.gofka.common.internals.Channels;
import io.gofka.dashboard.call.Refused;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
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

  private final Channel channel;
  private final HttpBudget budget;
  private final Deadline arrival;
  private final Deadline departure;
  private Claim claim;

  // The request or message that is arriving.
  private long arrivedBytes;
  private long undecodedBytes;
  private long values;
  private boolean fragmented;

  // The body of the current request, until a route takes it.
  private HttpServerRequest waiting;
  private long waitingBytes;
  private boolean dropped;
  private Predicate<Refused> reader = why -> false;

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

  /** The messages of a WebSocket count for its user. */
  void openSocketFor(String user) {
    take(why -> false);
    claim.release();
    claim = new Claim(budget, user);
  }

  private final class BeforeDecoder extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      int bytes = message instanceof ByteBuf read ? read.readableBytes() : 0;
      arrivedBytes += bytes;
      undecodedBytes += bytes;
      context.fireChannelRead(message);
      if (channel.isActive()) {
        afterRead();
      }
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
    return Math.max(0, 2 * undecodedBytes + waitingBytes + ownAnswersBytes - FREE_BYTES);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof WebSocketFrame frame) {
      onFrame(frame);
    } else {
      undecodedBytes = 0;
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

  private void onFrame(WebSocketFrame frame) {
    if (!channel.isWritable()) {
      ownAnswersBytes += BYTES_OF_OWN_ANSWER;
    }
    if (frame instanceof TextWebSocketFrame
        || frame instanceof BinaryWebSocketFrame
        || frame instanceof ContinuationWebSocketFrame) {
      fragmented = !frame.isFinalFragment();
      values += RequestKind.countValues(frame.content().nioBuffer());
    }
    if (values > RequestKind.maxValues(budget)) {
      close(WebSocketCloseStatus.MESSAGE_TOO_BIG);
    } else if (!fragmented) {
      onArrived();
    }
  }

  private void onArrived() {
    arrival.stop();
    arrivedBytes = 0;
    undecodedBytes = 0;
    values = 0;
    claim.trySet(neededBytes());
  }

  /** A route that still reads answers in its own form, and then closes the connection. */
  private void onLateArrival() {
    var late =
        new Refused(
            Refused.Kind.TOO_SLOW,
            "Nothing was done: the body arrived too slowly. Send it again at once, or in smaller"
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
    arrival.stop();
    departure.stop();
    arrivedBytes = 0;
    undecodedBytes = 0;
    ownAnswersBytes = 0;
    Predicate<Refused> last = reader;
    take(why -> false);
    last.test(Admission.incomplete());
    context.fireChannelInactive();
  }

  private void close(WebSocketCloseStatus status) {
    if (channel.pipeline().get(WebSocketFrameEncoder.class) != null) {
      var unused = channel.writeAndFlush(new CloseWebSocketFrame(status));
    }
    close();
  }

  /** An ordinary close would wait until the peer has read everything. */
  private void close() {
    Channels.closeAbruptly(channel);
  }
}
