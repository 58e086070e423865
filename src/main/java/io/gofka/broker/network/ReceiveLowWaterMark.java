package io.gofka.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Lets a large request gather in the socket of a TLS connection. Clients send each TLS record of 16
 * KiB by itself, and waking the event loop for a record costs more than decrypting it. So while
 * much of a frame is missing, the socket counts as readable only when a good part is there.
 *
 * <p>The mark is always below what the frame still needs, so it delays no request.
 */
final class ReceiveLowWaterMark extends ChannelInboundHandlerAdapter {
  /** The kernel's default: any byte makes the socket readable. */
  static final int ANY_BYTE = 1;

  /** Small enough for the processor's cache. */
  static final int MAX_BYTES = 256 * 1024;

  /** A slow client's bytes are read after this time, so that it doesn't count as silent. */
  static final long MAX_RAISED_MS = 200;

  /** So much of a frame may have left the socket without being decrypted (RFC 5246 §6.2.3). */
  static final int MAX_TLS_RECORD_BYTES = 5 + (1 << 14) + 2_048;

  /** A lower mark would not save a wake-up. */
  private static final int MIN_BYTES = MAX_TLS_RECORD_BYTES;

  /** The receive buffer also holds the kernel's bookkeeping, and the client needs room to send. */
  private static final int RECEIVE_BUFFER_DIVISOR = 4;

  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVLOWAT = 18;

  /** The numbers are those of Linux. */
  static final ChannelOption<Integer> OPTION =
      new IntegerUnixChannelOption("SO_RCVLOWAT", SOL_SOCKET, SO_RCVLOWAT);

  private final IntSupplier missingBytes;
  private int markBytes = ANY_BYTE;
  private boolean hasTimer;

  /**
   * @param missingBytes of the frame that is arriving; 0 between frames
   */
  ReceiveLowWaterMark(IntSupplier missingBytes) {
    this.missingBytes = missingBytes;
  }

  /** Compares names, because an embedded node may lack the native transport. */
  static boolean isSupported(Channel channel) {
    return channel.getClass().getSimpleName().equals("EpollSocketChannel");
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The timer doesn't fail, and is never cancelled.
  public void channelReadComplete(ChannelHandlerContext context) {
    Channel channel = context.channel();
    mark(channel, Math.min(MAX_BYTES, missingBytes.getAsInt() - MAX_TLS_RECORD_BYTES));
    if (markBytes != ANY_BYTE && !hasTimer) {
      hasTimer = true;
      context.executor().schedule(() -> onTimer(channel), MAX_RAISED_MS, TimeUnit.MILLISECONDS);
    }
    context.fireChannelReadComplete();
  }

  private void onTimer(Channel channel) {
    hasTimer = false;
    mark(channel, ANY_BYTE);
  }

  private void mark(Channel channel, int wantedBytes) {
    if (wantedBytes == markBytes || !channel.isOpen()) {
      return;
    }
    try {
      int bytes = wantedBytes < MIN_BYTES ? ANY_BYTE : Math.min(wantedBytes, roomBytes(channel));
      if (bytes != markBytes) {
        channel.config().setOption(OPTION, bytes);
        markBytes = bytes;
      }
    } catch (ChannelException refused) {
      // A system without this option wakes the loop for any byte.
    }
  }

  private static int roomBytes(Channel channel) {
    return channel.config().getOption(ChannelOption.SO_RCVBUF) / RECEIVE_BUFFER_DIVISOR;
  }
}
