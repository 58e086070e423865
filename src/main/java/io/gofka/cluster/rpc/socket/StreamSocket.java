package io.gofka.cluster.rpc.socket;

import static io.netty.handler.codec.http2.Http2CodecUtil.CONNECTION_STREAM_ID;

import io.gofka.cluster.rpc.Limits;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.internals.Contexts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;

/**
 * The bytes of a stream in both directions, after the {@link Handover}.
 *
 * <p>The socket is paused until {@link #open} has completed and {@link #resume} is called. While it
 * is paused, it answers pings and keeps the data that arrives, which the flow-control window
 * bounds. Confined to the context that has opened it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The channel's closeFuture reports every failure.
public final class StreamSocket {
  /** The user of the stream. */
  public interface Reader {
    /** The reader must not keep the buffer. */
    void onBytes(ByteBuf bytes);

    /** Called once, whichever side has closed the socket. */
    void onClosed(String why);
  }

  /** After a pause, the reader gets pieces of this size, so that it can pause again. */
  private static final int RESUMED_BYTES = 64 * 1024;

  /** A node pings once a second; the answers to a flood would fill the memory. */
  private static final int MAX_UNWRITABLE_BYTES = 16 << 20;

  private static final String HANDLER_NAME = "stream";

  private final Channel channel;
  private final int streamId;
  private final Windows receiving;
  private final OutgoingFrames outgoing;
  private final IncomingFrames incoming;
  private final Handler handler = new Handler();
  private final io.vertx.core.Handler<ByteBuf> toReader = this::callReader;
  private Context context;
  private Reader reader;
  private ByteBuf held = Unpooled.EMPTY_BUFFER;
  private boolean paused = true;
  private boolean isResuming;
  private boolean broken;
  private boolean closed;
  private String whyClosed = "the connection is closed";

  StreamSocket(
      Channel channel, int streamId, Windows receiving, Windows sending, int maxSentFrameBytes) {
    this.channel = channel;
    this.streamId = streamId;
    this.receiving = receiving;
    this.outgoing = new OutgoingFrames(channel, streamId, sending, maxSentFrameBytes);
    this.incoming = new IncomingFrames(streamId, handler);
  }

  /**
   * Takes the place of Netty's HTTP/2 handler.
   *
   * @param data of the frame that Netty has read last; Netty has counted it against the windows
   * @param following what has arrived after that frame
   */
  void replace(ChannelHandler http2, ByteBuf data, ByteBuf following) {
    channel.pipeline().replace(http2, HANDLER_NAME, handler);
    hold(data);
    handler.read(following);
  }

  /**
   * Moves the connection to the event loop of the current context, which becomes the socket's
   * context. May fail if the connection is closed meanwhile; the reader is not called then.
   *
   * @param idleTimeoutMs the socket is closed when nothing arrives for this time
   */
  public Future<Void> open(Reader user, int idleTimeoutMs) {
    Context owner = Vertx.currentContext();
    return moveTo(owner)
        .onSuccess(
            moved -> {
              context = owner;
              reader = user;
              if (channel.isOpen()) {
                var idle = new ReadTimeoutHandler(idleTimeoutMs, TimeUnit.MILLISECONDS);
                channel.pipeline().addBefore(HANDLER_NAME, null, idle);
              }
              // In a later turn, when Netty has released what it couldn't send.
              channel.closeFuture().addListener(done -> owner.runOnContext(v -> onClosed()));
              channel.flush();
            });
  }

  private Future<Void> moveTo(Context owner) {
    if (channel.eventLoop().inEventLoop()) {
      return Future.succeededFuture();
    }
    Promise<Void> moved = Contexts.promise(owner);
    ChannelFutureListener arrived =
        registration -> {
          if (registration.isSuccess()) {
            moved.complete();
          } else {
            channel.close();
            moved.fail(new ApiException(ErrorCode.NETWORK_EXCEPTION, "the connection is closed"));
          }
        };
    // The listener is added first, so that no task finds the channel between the two event loops.
    channel.deregister(
        channel
            .newPromise()
            .addListener(left -> Contexts.eventLoop(owner).register(channel).addListener(arrived)));
    return moved.future();
  }

  /** Pings the other node at this interval, so that neither side finds the connection idle. */
  public void pingEvery(int intervalMs) {
    var pings =
        channel
            .eventLoop()
            .scheduleWithFixedDelay(outgoing::ping, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    channel.closeFuture().addListener(done -> pings.cancel(false));
  }

  /**
   * Calls the action once, in a turn of its own, when TLS has carried so many further bytes in both
   * directions together. Never calls it on a connection without TLS.
   */
  public void afterEncryptedBytes(long bytes, Runnable action) {
    if (channel.pipeline().get(SslHandler.class) != null) {
      channel
          .pipeline()
          .addFirst(new EncryptedBytes(bytes, () -> context.runOnContext(v -> action.run())));
    }
  }

  /** Sends and releases the bytes. Completes when the kernel has them. */
  public Future<Void> send(ByteBuf bytes) {
    if (closed) {
      bytes.release();
      return Future.failedFuture(new ClosedChannelException());
    }
    Promise<Void> written = Contexts.promise(context);
    outgoing.send(bytes, written);
    return written.future();
  }

  public long unsentBytes() {
    return outgoing.unsentBytes();
  }

  public void pause() {
    paused = true;
  }

  /** The reader may be called before this method returns. */
  public void resume() {
    paused = false;
    if (isResuming) {
      return; // Called by the reader: the loop further up continues.
    }
    isResuming = true;
    while (!paused && held.isReadable()) {
      deliver(held.readSlice(Math.min(RESUMED_BYTES, held.readableBytes())));
    }
    isResuming = false;
    if (!held.isReadable()) {
      held = Unpooled.EMPTY_BUFFER;
      enlargeWindows();
    }
  }

  /** Any thread may call this method; during the move, only the connection's former event loop. */
  public void close() {
    channel.close();
  }

  private void close(String why) {
    if (channel.isOpen()) {
      whyClosed = why;
      channel.close();
    }
  }

  private void onClosed() {
    closed = true;
    held = Unpooled.EMPTY_BUFFER;
    outgoing.onClosed();
    reader.onClosed(whyClosed);
  }

  private void hold(ByteBuf data) {
    if (!held.isReadable()) {
      held = Unpooled.buffer(data.readableBytes());
    }
    held.writeBytes(data);
  }

  private void deliver(ByteBuf data) {
    if (broken) {
      return;
    }
    Contexts.runAs(context, data, toReader);
  }

  private void callReader(ByteBuf data) {
    try {
      reader.onBytes(data);
    } catch (RuntimeException | Error bug) {
      broken = true; // The reader's position in the stream is lost.
      close(bug.toString());
      throw bug;
    }
  }

  /** Restores each window that is half used, unless the reader is behind. */
  private void enlargeWindows() {
    if (paused || held.isReadable()) {
      return;
    }
    if (receiving.connectionBytes() <= Limits.WINDOW_BYTES / 2) {
      int bytes = (int) (Limits.WINDOW_BYTES - receiving.connectionBytes());
      receiving.enlargeConnection(bytes);
      outgoing.enlargeWindow(CONNECTION_STREAM_ID, bytes);
    }
    if (receiving.streamBytes() <= Limits.STREAM_WINDOW_BYTES / 2) {
      int bytes = (int) (Limits.STREAM_WINDOW_BYTES - receiving.streamBytes());
      receiving.enlargeStream(bytes);
      outgoing.enlargeWindow(streamId, bytes);
    }
  }

  private final class Handler extends ChannelInboundHandlerAdapter
      implements IncomingFrames.Listener {
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      try {
        read(bytes);
      } finally {
        bytes.release();
      }
    }

    void read(ByteBuf bytes) {
      if (broken) {
        return;
      }
      try {
        incoming.read(bytes);
      } catch (IllegalArgumentException invalid) {
        broken = true;
        close("it sent " + invalid.getMessage());
      }
    }

    @Override
    public void onData(ByteBuf data) {
      receiving.use(data.readableBytes());
      if (receiving.freeBytes() < 0) {
        throw new IllegalArgumentException("more data than HTTP/2's window allows");
      }
      if (paused || held.isReadable()) {
        hold(data);
      } else {
        deliver(data);
        enlargeWindows();
      }
    }

    @Override
    public void onPing(long payload) {
      if (channel.bytesBeforeWritable() > MAX_UNWRITABLE_BYTES) {
        throw new IllegalArgumentException("pings whose answers it doesn't read");
      }
      outgoing.answerPing(payload);
    }

    @Override
    public void onConnectionWindow(int moreBytes) {
      outgoing.onConnectionWindow(moreBytes);
    }

    @Override
    public void onStreamWindow(int moreBytes) {
      outgoing.onStreamWindow(moreBytes);
    }

    @Override
    public void onEnd() {
      close("it ended the stream");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      close(
          cause instanceof ReadTimeoutException
              ? "it doesn't answer"
              : String.valueOf(cause.getMessage()));
    }
  }
}
