package io.gofka.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** Passes connections on to an HTTP server on loopback, and holds each request back for a while. */
final class DelayingProxy implements AutoCloseable {
  /** Clients wait for an answer before their next request, so each one begins a read. */
  private static final Pattern REQUEST = Pattern.compile("(GET|HEAD|PUT|POST|DELETE) /");

  private static final int REQUEST_BYTES = "DELETE /".length();
  private static final int BUFFER_BYTES = 256 << 10;

  private final ServerSocket listener = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();

  DelayingProxy(int serverPort, long delayMs) throws IOException {
    threads.execute(
        () -> {
          try {
            while (true) {
              Socket client = listener.accept();
              Socket server = new Socket(listener.getInetAddress(), serverPort);
              threads.execute(() -> copy(client, server, delayMs));
              threads.execute(() -> copy(server, client, 0));
            }
          } catch (IOException ended) {
            // The proxy is closed, or the server has ended.
          }
        });
  }

  String endpoint() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  private static void copy(Socket from, Socket to, long delayMs) {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
        String start = new String(buffer, 0, Math.min(read, REQUEST_BYTES), ISO_8859_1);
        if (REQUEST.matcher(start).lookingAt()) {
          Thread.sleep(delayMs);
        }
        to.getOutputStream().write(buffer, 0, read);
      }
    } catch (IOException | InterruptedException ended) {
      // One side has closed the connection.
    }
  }

  /** Connections end with their clients. */
  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdown();
  }
}
