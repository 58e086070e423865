package io.gofka.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.unix.RawUnixChannelOption;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Chooses the congestion control of connections from the broker's own machine, where no network can
 * be congested. If BBR is the machine's default, the kernel paces what it sends even to them, with
 * a timer for every 64 KiB: that takes more than half of the processor time of sending, and limits
 * the rate. So these connections get an algorithm without pacing; all others keep the default.
 */
public final class CongestionControl {
  /** Built into every Linux kernel, and allowed to everybody. */
  private static final String UNPACED = "reno";

  private static final int IPPROTO_TCP = 6;
  private static final int TCP_CONGESTION = 13;
  private static final int NAME_BYTES = 16;

  /** Of the native transport of Linux; others don't know it. */
  static final RawUnixChannelOption OPTION =
      new RawUnixChannelOption("TCP_CONGESTION", IPPROTO_TCP, TCP_CONGESTION, NAME_BYTES);

  private CongestionControl() {}

  /**
   * For a connection that was just accepted. Because it began with BBR, it remains paced, though at
   * a higher rate; later connections of a listener that has only such clients aren't paced at all.
   */
  public static void choose(Channel accepted) {
    if (isLoopback(accepted.remoteAddress())) {
      choose(accepted.config());
    }
    if (isLoopback(accepted.parent().localAddress())) {
      choose(accepted.parent().config());
    }
  }

  private static boolean isLoopback(SocketAddress address) {
    return address instanceof InetSocketAddress known
        && !known.isUnresolved()
        && known.getAddress().isLoopbackAddress();
  }

  private static void choose(ChannelConfig config) {
    ByteBuffer name = ByteBuffer.allocate(NAME_BYTES);
    name.put(UNPACED.getBytes(StandardCharsets.US_ASCII)).rewind();
    try {
      config.setOption(OPTION, name);
    } catch (ChannelException refused) {
      // The connection works without it, only slower.
    }
  }
}
