package io.gofka.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/**
 * A free port of 127.0.0.1 that no other program is given while a cluster needs it, not even when
 * the node that listens there is down. On Linux, a socket that is bound but doesn't listen keeps a
 * port away from those who take any free one, and still lets a server open it that allows this by
 * {@code SO_REUSEADDR}, as servers do. Where servers can't, the port is only known to be free now.
 */
public final class HeldPort implements AutoCloseable {
  private final int number;
  private final SocketChannel holder;

  private HeldPort(int number, SocketChannel holder) {
    this.number = number;
    this.holder = holder;
  }

  /**
   * @param wanted 0 for any
   */
  public static HeldPort take(int wanted) throws IOException {
    SocketChannel holder = SocketChannel.open(StandardProtocolFamily.INET);
    try {
      holder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      holder.bind(new InetSocketAddress(loopback(), wanted));
      int number = ((InetSocketAddress) holder.getLocalAddress()).getPort();
      if (!canBeOpened(number)) {
        holder.close();
      }
      return new HeldPort(number, holder);
    } catch (IOException failure) {
      holder.close();
      if (wanted == 0) {
        throw failure;
      }
      throw new IOException(
          "port "
              + wanted
              + " can't be opened ("
              + failure.getMessage()
              + "). End the program that has it, or choose another port",
          failure);
    }
  }

  /** Whether a server could open this port now. */
  public static boolean isFree(int port) {
    try {
      return canBeOpened(port);
    } catch (IOException refused) {
      return false;
    }
  }

  private static boolean canBeOpened(int port) throws IOException {
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.INET)) {
      server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      server.bind(new InetSocketAddress(loopback(), port));
      return true;
    } catch (java.net.BindException held) {
      return false;
    }
  }

  private static InetAddress loopback() throws UnknownHostException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
  }

  public int number() {
    return number;
  }

  @Override
  public void close() throws IOException {
    holder.close();
  }
}
