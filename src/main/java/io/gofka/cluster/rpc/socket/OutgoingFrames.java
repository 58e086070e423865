package io.gofka.cluster.rpc.socket;

import static io.netty.handler.codec.http2.Http2CodecUtil.CONNECTION_STREAM_ID;
import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Promise;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Writes the HTTP/2 frames of a connection that has one stream. The data of one turn of the event
 * loop leaves with one flush.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
final class OutgoingFrames {
  /** Further data waits in the queue, so that the answer to a ping can overtake it. */
  private static final int MAX_IN_CHANNEL_BYTES = 1 << 20;

  /** Up to this size, a copy of the data costs less than a second buffer. */
  private static final int MAX_COPIED_BYTES = 8 * 1024;

  /**
   * BoringSSL makes a TLS record of each part of a buffer. For smaller parts, a copy costs less.
   */
  private static final int MIN_ENCRYPTED_PART_BYTES = 4 * 1024;

  private record Queued(ByteBuf data, Promise<Void> written) {}

  private final Channel channel;
  private final int streamId;
  private final Windows windows;
  private final int maxFrameBytes;
  private final boolean isEncrypted;
  private final Deque<Queued> queue = new ArrayDeque<>();
  private final Runnable flushing = this::flush;
  private long unsentBytes;
  private long inChannelBytes;
  private boolean isFlushDue;

  /**
   * @param windows what the other node accepts
   * @param maxFrameBytes the other node's limit
   */
  OutgoingFrames(Channel channel, int streamId, Windows windows, int maxFrameBytes) {
    this.channel = channel;
    this.streamId = streamId;
    this.windows = windows;
    this.maxFrameBytes = maxFrameBytes;
    this.isEncrypted = channel.pipeline().get(SslHandler.class) != null;
  }

  /** Releases {@code data}, and then completes {@code written}. */
  void send(ByteBuf data, Promise<Void> written) {
    unsentBytes += data.readableBytes();
    queue.add(new Queued(data, written));
    flushSoon();
  }

  long unsentBytes() {
    return unsentBytes;
  }

  void onConnectionWindow(int moreBytes) {
    windows.enlargeConnection(moreBytes);
    flushSoon();
  }

  void onStreamWindow(int moreBytes) {
    windows.enlargeStream(moreBytes);
    flushSoon();
  }

  private void flushSoon() {
    if (!isFlushDue && !queue.isEmpty()) {
      isFlushDue = true;
      channel.eventLoop().execute(flushing);
    }
  }

  private void flush() {
    isFlushDue = false;
    try {
      while (!queue.isEmpty() && windows.freeBytes() > 0 && inChannelBytes < MAX_IN_CHANNEL_BYTES) {
        writeData(queue.element());
      }
      channel.flush();
    } catch (RuntimeException | Error failure) {
      // Closes the socket. Otherwise pings would keep a stream open that sends nothing.
      channel.pipeline().fireExceptionCaught(failure);
    }
  }

  private void writeData(Queued next) {
    ByteBuf data = next.data();
    int bytes = (int) Math.min(windows.freeBytes(), Math.min(maxFrameBytes, data.readableBytes()));
    ByteBuf last;
    if (bytes <= MAX_COPIED_BYTES || (isEncrypted && hasSmallParts(data))) {
      last = dataHeader(bytes, bytes).writeBytes(data, bytes);
    } else {
      channel.write(dataHeader(bytes, 0), channel.voidPromise());
      last = data.readRetainedSlice(bytes);
    }
    windows.use(bytes);
    inChannelBytes += bytes;
    boolean isComplete = !data.isReadable();
    if (isComplete) {
      queue.remove();
      data.release();
    }
    channel
        .write(last)
        .addListener(
            result -> {
              inChannelBytes -= bytes;
              unsentBytes -= bytes;
              if (result.isSuccess()) {
                flushSoon();
              } else {
                channel.close(); // The other node would take the next frame for this frame's rest.
              }
              if (isComplete) {
                next.written().complete(null, result.cause());
              }
            });
  }

  private static boolean hasSmallParts(ByteBuf data) {
    return data instanceof CompositeByteBuf parts
        && parts.capacity() / parts.numComponents() < MIN_ENCRYPTED_PART_BYTES;
  }

  void ping() {
    sendAtOnce(header(Long.BYTES, Http2FrameTypes.PING, 0, CONNECTION_STREAM_ID).writeLong(0));
  }

  void answerPing(long payload) {
    sendAtOnce(
        header(Long.BYTES, Http2FrameTypes.PING, Http2Flags.ACK, CONNECTION_STREAM_ID)
            .writeLong(payload));
  }

  /**
   * Lets the other node send more.
   *
   * @param ofStream 0 for the window of the connection
   */
  void enlargeWindow(int ofStream, int bytes) {
    sendAtOnce(header(Integer.BYTES, Http2FrameTypes.WINDOW_UPDATE, 0, ofStream).writeInt(bytes));
  }

  private void sendAtOnce(ByteBuf frame) {
    channel.writeAndFlush(frame, channel.voidPromise());
  }

  private ByteBuf dataHeader(int length, int roomBytes) {
    ByteBuf frame = PooledByteBufAllocator.DEFAULT.directBuffer(FRAME_HEADER_LENGTH + roomBytes);
    return writeHeader(frame, length, Http2FrameTypes.DATA, 0, streamId);
  }

  /** On the heap, so that a lack of direct memory fails the write, which closes the socket. */
  private static ByteBuf header(int length, byte type, int flags, int ofStream) {
    return writeHeader(
        Unpooled.buffer(FRAME_HEADER_LENGTH + length), length, type, flags, ofStream);
  }

  private static ByteBuf writeHeader(ByteBuf out, int length, byte type, int flags, int ofStream) {
    return out.writeInt(length << Byte.SIZE | type).writeByte(flags).writeInt(ofStream);
  }

  /** The connection is closed: drops what waits. */
  void onClosed() {
    for (Queued dropped = queue.poll(); dropped != null; dropped = queue.poll()) {
      unsentBytes -= dropped.data().readableBytes();
      dropped.data().release();
      dropped.written().fail(new ClosedChannelException());
    }
  }
}
