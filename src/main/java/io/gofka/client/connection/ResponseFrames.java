package io.gofka.client.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import java.util.Arrays;
import java.util.Locale;

/**
 * Cuts the bytes of a connection into responses: a size (int32), then that many bytes. Emits each
 * response without its size, in an array of its own.
 *
 * <p>So every byte is copied once, from the buffer that the socket was read into. What refers to
 * the response, such as fetched records that wait for their consumer, needs no release, and holds
 * no memory outside of the heap.
 *
 * <p>The array grows with the bytes that arrive: a node can't take memory by announcing a large
 * response. Only after a large response does the next response get a large array at once.
 */
final class ResponseFrames extends ChannelInboundHandlerAdapter {
  /** Responses up to this size get their whole array at once. */
  private static final int FIRST_CAPACITY_BYTES = 1024 * 1024;

  /** Larger arrays grow by this factor. */
  private static final int GROWTH = 4;

  private static final int SIZE_BYTES = Integer.BYTES;

  /** The letters as a number. */
  private static final int HTTP = 0x48545450;

  /** Type of the message and major version, by which a node refuses what isn't encrypted. */
  private static final int TLS_ALERT = 0x1503;

  private final int maxBytes;
  private int sizeBytesRead;
  private int frameBytes;
  private byte[] frame;
  private int filled;
  private int previousBytes;

  /**
   * @param maxBytes a larger response ends the connection
   */
  ResponseFrames(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf in = (ByteBuf) message;
    try {
      while (in.isReadable()) {
        if (frame == null) {
          readSize(in);
        } else {
          readFrame(in);
        }
        if (frame != null && filled == frameBytes) {
          ByteBuf whole = Unpooled.wrappedBuffer(frame);
          frame = null;
          previousBytes = frameBytes;
          context.fireChannelRead(whole);
        }
      }
    } finally {
      in.release();
    }
  }

  private void readSize(ByteBuf in) {
    frameBytes = frameBytes << Byte.SIZE | in.readUnsignedByte();
    if (++sizeBytesRead < SIZE_BYTES) {
      return;
    }
    if (frameBytes < 0 || frameBytes > maxBytes) {
      in.skipBytes(in.readableBytes());
      throw new TooLongFrameException(problem());
    }
    sizeBytesRead = 0;
    filled = 0;
    long capacity = Math.max(FIRST_CAPACITY_BYTES, (long) previousBytes * GROWTH);
    frame = new byte[(int) Math.min(frameBytes, capacity)];
  }

  /** The beginning of another protocol looks like a large number. */
  private String problem() {
    if (frameBytes == HTTP) {
      return "it answers in HTTP, so this is no port for Kafka clients";
    }
    if (frameBytes >>> Short.SIZE == TLS_ALERT) {
      return "it answers in TLS, but the client is not set up for TLS";
    }
    return String.format(
        Locale.ROOT, "it announces a response of %d bytes, the limit is %d", frameBytes, maxBytes);
  }

  private void readFrame(ByteBuf in) {
    if (filled == frame.length) {
      long larger = (long) frame.length * GROWTH;
      frame = Arrays.copyOf(frame, (int) Math.min(frameBytes, larger));
    }
    int bytes = Math.min(in.readableBytes(), frame.length - filled);
    in.readBytes(frame, filled, bytes);
    filled += bytes;
  }
}
