package io.gofka.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;

/**
 * Lets a socket be read directly into the buffer of a large frame that {@link FrameDecoder} is
 * gathering, so that its bytes aren't copied. For connections with small frames, Netty's own
 * allocator is used.
 *
 * <p>Not for connections with TLS: what is read from their sockets is encrypted.
 */
final class FrameReadAllocator implements RecvByteBufAllocator {
  /**
   * After a read of this size, the client is probably still sending: reading once more, perhaps for
   * nothing, costs less than waiting for the event loop to report the socket as readable.
   */
  private static final int BUSY_READ_BYTES = 16 * 1024;

  /** Then the turn of the loop goes on to what is to be done with it. */
  private static final int MAX_TURN_BYTES = 1 << 20;

  private final FrameDecoder decoder;
  private final RecvByteBufAllocator netty;

  /**
   * @param netty the channel's own: how many reads there are in a turn, and how large small ones
   *     are
   */
  FrameReadAllocator(FrameDecoder decoder, RecvByteBufAllocator netty) {
    this.decoder = decoder;
    this.netty = netty;
  }

  @Override
  public ExtendedHandle newHandle() {
    return new Reads((ExtendedHandle) netty.newHandle());
  }

  private final class Reads extends DelegatingHandle implements ExtendedHandle {
    private final ExtendedHandle netty;
    private int turnBytes;

    Reads(ExtendedHandle netty) {
      super(netty);
      this.netty = netty;
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
      return decoder.bufferForRead(allocator, guess());
    }

    @Override
    public void reset(ChannelConfig config) {
      turnBytes = 0;
      super.reset(config);
    }

    @Override
    public void lastBytesRead(int bytes) {
      turnBytes += Math.max(0, bytes);
      super.lastBytesRead(bytes);
    }

    @Override
    public boolean continueReading() {
      return continueReading(() -> lastBytesRead() == attemptedBytesRead());
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
      return turnBytes < MAX_TURN_BYTES
          && netty.continueReading(() -> senderIsBusy() || maybeMoreData.get());
    }

    private boolean senderIsBusy() {
      return decoder.usuallyLarge() && lastBytesRead() >= BUSY_READ_BYTES;
    }
  }
}
