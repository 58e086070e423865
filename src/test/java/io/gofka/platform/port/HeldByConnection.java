package io.gofka.platform.port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** An outgoing connection from a port of 127.0.0.1, without {@code SO_REUSEADDR} as is usual. */
public final class HeldByConnection implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final Socket outgoing = new Socket();

  public HeldByConnection(int port) throws IOException {
    outgoing.setReuseAddress(false);
    outgoing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    outgoing.connect(server.getLocalSocketAddress());
  }

  /** Ends the connection in the usual way, so that its port stays in TIME_WAIT. */
  void endGracefully() throws IOException {
    try (Socket accepted = server.accept()) {
      outgoing.close();
      accepted.getInputStream().readAllBytes();
    }
  }

  /** Resets the connection, which frees the port at once. */
  public void release() throws IOException {
    if (!outgoing.isClosed()) {
      outgoing.setSoLinger(true, 0);
      outgoing.close();
    }
  }

  @Override
  public void close() throws IOException {
    release();
    server.close();
  }
}
