package io.gofka.broker.network;

import io.gofka.common.LargeBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Cuts the byte stream of a connection into frames: a size (int32), then that many bytes. Emits
 * each frame without its size as one buffer.
 *
 * <p>A frame that arrives whole is a slice of the buffer that was read. The parts of one that takes
 * several reads are copied into a buffer of its own, unless it is large: then the socket is read
 * directly into the rest of that buffer ({@link FrameReadAllocator}). The buffer grows with the
 * bytes that arrive and with the size of earlier frames of this connection, not by the announced
 * size, so that a client can't take memory by announcing a large frame. It grows ahead of what
 * arrives only while its {@link Owner} has room for that.
 *
 * <p>A size that is negative, or above {@code maxFrameBytes}, ends the stream with an {@link
 * InvalidFrameException}: where the next frame begins isn't known then.
 */
final class FrameDecoder extends ChannelInboundHandlerAdapter {
  /** The connection that the frames belong to. */
  interface Owner {
    /** Bytes have arrived, be it less than a frame. */
    void onArrived();

    /**
     * The unfinished frame and bytes that are held back take up {@code bytes} more; when negative,
     * less, because they were emitted or dropped.
     */
    void onBuffered(long bytes);

    /** How many bytes may be taken for what has not arrived yet. */
    long roomBytes();
  }

  private static final int SIZE_BYTES = 4;
  private static final int FIRST_CAPACITY_BYTES = 4 * 1024;

  /**
   * Frames of this size and more get reads of their own. A read brings several smaller frames, of
   * which at most one has to be copied.
   */
  private static final int LARGE_FRAME_BYTES = 128 * 1024;

  /** The buffer of an unfinished frame has at most this many times the size of what has arrived. */
  private static final int GROWTH = 8;

  /**
   * Without room, a buffer still grows by this fraction of its size, so that it is copied seldom.
   */
  private static final int LEAST_GROWTH_DIVISOR = 8;

  /** A large buffer is kept only if this fraction of its bytes or more is used. */
  private static final int MAX_WASTE = 4;

  /** Largest buffer that is taken in advance because earlier frames were large. */
  private static final int MAX_EXPECTED_BYTES = 1 << 20;

  /**
   * For buffers that may grow or stay for long. The adaptive allocator, Netty's default, asks the
   * system for most large buffers, which hands out zeroed pages.
   */
  private static final ByteBufAllocator FRAMES = PooledByteBufAllocator.DEFAULT;

  private final int maxFrameBytes;
  private final Owner owner;

  /** The lower limit during a login; none otherwise. */
  private int maxLoginFrameBytes = Integer.MAX_VALUE;

  private int sizeBytesRead;
  private int sizeBits;
  private int frameBytes;
  private ByteBuf partial;
  private boolean failed;

  /** Size of the largest recent frame; shrinks a little with each smaller one. */
  private int usualFrameBytes;

  /** What {@link #bufferForRead} gave last: its room behind the bytes that were read is free. */
  private ByteBuf fresh;

  /** What was read from the socket and not decoded yet, because of {@link #hold}. */
  private final Deque<ByteBuf> unread = new ArrayDeque<>();

  private ChannelHandlerContext context;
  private long countedUnreadBytes;
  private boolean held;
  private boolean autoRead = true;
  private boolean decoding;
  private boolean closed;

  /**
   * @param maxFrameBytes {@code socket.request.max.bytes}
   */
  FrameDecoder(int maxFrameBytes, Owner owner) {
    this.maxFrameBytes = maxFrameBytes;
    this.owner = owner;
  }

  /** Sets a second limit for the following frames; {@link Integer#MAX_VALUE} for none. */
  void limitForLogin(int frameBytes) {
    maxLoginFrameBytes = frameBytes;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    context = ctx;
  }

  @SuppressWarnings("ReferenceEquality") // The very buffer, not one with equal bytes.
  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    owner.onArrived();
    if (message == partial) {
      onPartialFilled();
    } else {
      unread.add((ByteBuf) message);
      decode();
    }
    fresh = null; // Netty uses the objects of released buffers again.
  }

  /**
   * What the next read of the socket should fill: the rest of a large frame, or a new buffer. That
   * one is large enough for a large frame if the client usually sends such.
   *
   * @param guessBytes what the last reads found in the socket
   */
  ByteBuf bufferForRead(ByteBufAllocator allocator, int guessBytes) {
    if (partial != null && frameBytes >= LARGE_FRAME_BYTES && unread.isEmpty()) {
      ensureWritable(1);
      return partial.retain();
    }
    int usualBytes = expectedBytes() + SIZE_BYTES;
    boolean large = usualBytes > guessBytes && usualBytes <= owner.roomBytes();
    fresh = large ? LargeBuffers.direct(usualBytes) : allocator.ioBuffer(guessBytes);
    return fresh;
  }

  /** Whether large frames are what this connection has sent of late. */
  boolean usuallyLarge() {
    return usualFrameBytes >= LARGE_FRAME_BYTES;
  }

  private void onPartialFilled() {
    partial.release(); // The reader's reference.
    if (partial.readableBytes() >= frameBytes) {
      ByteBuf whole = partial;
      partial = null;
      owner.onBuffered(-whole.capacity());
      unread.add(whole);
      decode();
    }
  }

  /** The usual size of large frames and a sixteenth more, because their sizes vary. */
  private int expectedBytes() {
    int usualBytes = Math.min(MAX_EXPECTED_BYTES, usualFrameBytes);
    return usuallyLarge() ? Math.min(MAX_EXPECTED_BYTES, usualBytes + usualBytes / 16) : 0;
  }

  /**
   * Emits no more frames and reads nothing more. Frames that have been read from the socket already
   * are kept, too: one read may bring thousands of requests.
   */
  void hold() {
    held = true;
    autoRead = false;
    context.channel().config().setAutoRead(false);
  }

  /** Goes on after {@link #hold}, with what was left over first. */
  void resume() {
    held = false;
    context.executor().execute(this::decode);
  }

  private void decode() {
    if (decoding) {
      return; // Called by the receiver of a frame: the loop below continues.
    }
    decoding = true;
    try {
      while (!held && !unread.isEmpty()) {
        ByteBuf in = unread.peekFirst();
        decode(in);
        if (failed || !in.isReadable()) {
          unread.removeFirst().release();
        }
      }
    } finally {
      decoding = false;
    }
    if (closed) {
      releaseUnread();
    }
    fitUnread();
    countUnread();
    if (!held && !autoRead) {
      autoRead = true;
      context.channel().config().setAutoRead(true);
    }
  }

  private void decode(ByteBuf in) {
    while (in.isReadable() && !failed && !held) {
      if (sizeBytesRead < SIZE_BYTES) {
        readSize(context, in);
      }
      if (sizeBytesRead == SIZE_BYTES && !failed) {
        readFrame(context, in);
      }
    }
  }

  /** Copies what is held back out of large buffers, since it may stay for long. */
  private void fitUnread() {
    for (int left = unread.size(); left > 0; left--) {
      ByteBuf in = unread.removeFirst();
      if (wastes(in, in.readableBytes())) {
        unread.add(copy(in, in.readableBytes()));
        in.release();
      } else {
        unread.add(in);
      }
    }
  }

  /** Whether a large buffer would be kept for a few bytes; only those bytes are counted. */
  private static boolean wastes(ByteBuf in, int bytes) {
    return in.capacity() > LARGE_FRAME_BYTES && in.capacity() / MAX_WASTE > bytes;
  }

  private static ByteBuf copy(ByteBuf in, int bytes) {
    ByteBuf copy = FRAMES.directBuffer(bytes, bytes);
    in.readBytes(copy);
    return copy;
  }

  private void countUnread() {
    if (unread.isEmpty() && countedUnreadBytes == 0) {
      return;
    }
    long bytes = 0;
    for (ByteBuf in : unread) {
      bytes += in.readableBytes();
    }
    long change = bytes - countedUnreadBytes;
    if (change != 0) {
      countedUnreadBytes = bytes;
      owner.onBuffered(change);
    }
  }

  private void releaseUnread() {
    unread.forEach(ByteBuf::release);
    unread.clear();
  }

  private void readSize(ChannelHandlerContext ctx, ByteBuf in) {
    if (sizeBytesRead == 0 && in.readableBytes() >= SIZE_BYTES) {
      sizeBits = in.readInt();
      sizeBytesRead = SIZE_BYTES;
    } else {
      while (sizeBytesRead < SIZE_BYTES && in.isReadable()) {
        sizeBits = (sizeBits << Byte.SIZE) | in.readUnsignedByte();
        sizeBytesRead++;
      }
    }
    if (sizeBytesRead == SIZE_BYTES) {
      frameBytes = sizeBits;
      int allowedBytes = Math.min(maxFrameBytes, maxLoginFrameBytes);
      if (frameBytes < 0 || frameBytes > allowedBytes) {
        failed = true;
        String limit =
            allowedBytes < maxFrameBytes ? "before the login" : "socket.request.max.bytes";
        ctx.fireExceptionCaught(new InvalidFrameException(frameBytes, allowedBytes, limit));
      }
    }
  }

  private void readFrame(ChannelHandlerContext ctx, ByteBuf in) {
    if (partial == null && in.readableBytes() >= frameBytes) {
      emit(ctx, wastes(in, frameBytes) ? copy(in, frameBytes) : in.readRetainedSlice(frameBytes));
      return;
    }
    if (!in.isReadable()) {
      return;
    }
    if (partial == null && mayStayIn(in)) {
      partial = in.retainedDuplicate();
      in.skipBytes(in.readableBytes());
      owner.onBuffered(partial.capacity());
      return;
    }
    if (partial == null) {
      int capacity = Math.min(frameBytes, allowedBytes(in.readableBytes(), 0));
      partial =
          capacity == frameBytes
              ? LargeBuffers.direct(capacity)
              : FRAMES.directBuffer(capacity, frameBytes);
      owner.onBuffered(capacity);
    }
    int bytes = Math.min(in.readableBytes(), frameBytes - partial.readableBytes());
    ensureWritable(bytes);
    partial.writeBytes(in, bytes);
    if (partial.readableBytes() == frameBytes) {
      ByteBuf frame = partial;
      partial = null;
      owner.onBuffered(-frame.capacity());
      emit(ctx, frame);
    }
  }

  /** Whether the rest of the frame fits into the buffer that was read, and that isn't too large. */
  @SuppressWarnings("ReferenceEquality") // The very buffer, not one with equal bytes.
  private boolean mayStayIn(ByteBuf in) {
    return in == fresh
        && in.capacity() - in.readerIndex() >= frameBytes
        && in.capacity() <= allowedBytes(in.readableBytes(), 0);
  }

  /**
   * How large the buffer of a frame may be of which {@code arrivedBytes} are there.
   *
   * @param countedBytes the owner knows of already
   */
  private int allowedBytes(int arrivedBytes, int countedBytes) {
    long usual = Math.max(FIRST_CAPACITY_BYTES, expectedBytes() + SIZE_BYTES);
    long wanted = Math.max(usual, (long) GROWTH * arrivedBytes);
    long least =
        (long) arrivedBytes + Math.max(FIRST_CAPACITY_BYTES, arrivedBytes / LEAST_GROWTH_DIVISOR);
    long affordable = countedBytes + Math.min(Integer.MAX_VALUE, owner.roomBytes());
    return (int) Math.min(Integer.MAX_VALUE, Math.max(least, Math.min(wanted, affordable)));
  }

  private void ensureWritable(int bytes) {
    if (partial.writableBytes() < bytes) {
      int before = partial.capacity();
      int allowed = allowedBytes(partial.readableBytes() + bytes, before);
      partial.capacity(Math.min(frameBytes, allowed));
      owner.onBuffered(partial.capacity() - before);
    }
  }

  private void emit(ChannelHandlerContext ctx, ByteBuf frame) {
    usualFrameBytes = Math.max(frameBytes, usualFrameBytes - usualFrameBytes / 8);
    sizeBytesRead = 0;
    sizeBits = 0;
    ctx.fireChannelRead(frame);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) throws Exception {
    dropPartial();
    super.channelInactive(ctx);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    dropPartial();
  }

  /** Whether a frame has begun that may still be finished. */
  boolean midFrame() {
    return !closed && (partial != null || sizeBytesRead > 0);
  }

  private void dropPartial() {
    failed = true;
    closed = true;
    if (!decoding) {
      releaseUnread();
      countUnread();
    }
    if (partial != null) {
      owner.onBuffered(-partial.capacity());
      partial.release();
      partial = null;
    }
  }

  /** The client announces a frame of a size that isn't allowed. */
  static final class InvalidFrameException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The first two bytes that a client of TLS sends. */
    private static final int TLS_HANDSHAKE = 0x1603;

    InvalidFrameException(int frameBytes, int maxFrameBytes, String limit) {
      super(reason(frameBytes, maxFrameBytes, limit), null, false, false);
    }

    private static String reason(int frameBytes, int maxFrameBytes, String limit) {
      if (frameBytes >>> Short.SIZE == TLS_HANDSHAKE) {
        return "it speaks TLS, but this listener has none; set the client's security.protocol to"
            + " PLAINTEXT or SASL_PLAINTEXT, or connect it to a listener with TLS";
      }
      return "announces a frame of "
          + frameBytes
          + " bytes, allowed are 0 to "
          + maxFrameBytes
          + " ("
          + limit
          + ")";
    }
  }
}
