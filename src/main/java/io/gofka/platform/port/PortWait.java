package io.gofka.platform.port;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.Locale;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Opens a server's port, and waits while an outgoing connection holds it. Linux gives ports from
 * 32768 on to the outgoing connections of any program. A port at which a program listens is refused
 * at once. An instance serves one start of one server.
 */
public final class PortWait {
  private static final Logger LOG = Loggers.of(PortWait.class);

  /** A connection that idles for a minute holds its port for another minute after its end. */
  private static final long LIMIT_MS = 130_000;

  private static final long PAUSE_MS = 500;

  private enum State {
    FREE,
    HELD_BY_CONNECTION,
    TAKEN
  }

  /** The wait has reached its limit. The message has cause and remedy. */
  public static final class StillHeldException extends BindException {
    private static final long serialVersionUID = 1;

    private StillHeldException(int port) {
      super(
          "an outgoing connection still holds the port. 'ss -tnp sport = :"
              + port
              + "' names its program. End that program, or set a port below 32768.");
    }
  }

  private final Vertx vertx;
  private final String host;
  private final int port;
  private final long deadlineMs;
  private boolean logged;

  public PortWait(Vertx vertx, String host, int port) {
    this(vertx, host, port, LIMIT_MS);
  }

  PortWait(Vertx vertx, String host, int port, long limitMs) {
    this.vertx = vertx;
    this.host = host;
    this.port = port;
    this.deadlineMs = Clock.SYSTEM.nowMs() + limitMs;
  }

  /** Whether a server has failed because its port is in use. */
  public static boolean isInUse(Throwable cause) {
    return String.valueOf(cause.getMessage())
        .toLowerCase(Locale.ROOT)
        .contains("address already in use");
  }

  /** Binds the port for a moment, as a server would. Blocks. */
  public static void probe(String host, int port) throws IOException {
    InetAddress address = InetAddress.getByName(host);
    boolean four = address instanceof Inet4Address;
    try (ServerSocketChannel channel =
        ServerSocketChannel.open(
            four ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6)) {
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      channel.bind(new InetSocketAddress(address, port));
    }
  }

  /**
   * Fails as {@code listen} does, or with a {@link StillHeldException}.
   *
   * @param listen starts a new server; called again only when the port has become free
   */
  public <T> Future<T> open(Supplier<Future<T>> listen) {
    return listen
        .get()
        .recover(cause -> isInUse(cause) ? retry(listen, cause) : Future.failedFuture(cause));
  }

  private <T> Future<T> retry(Supplier<Future<T>> listen, Throwable refusal) {
    return vertx
        .executeBlocking(this::state, false)
        .compose(
            state -> {
              boolean late = Clock.SYSTEM.nowMs() >= deadlineMs;
              return switch (state) {
                case TAKEN -> Future.failedFuture(refusal);
                case FREE -> late ? listen.get() : pause().compose(over -> open(listen));
                case HELD_BY_CONNECTION -> {
                  if (late) {
                    yield Future.failedFuture(new StillHeldException(port));
                  }
                  logOnce();
                  yield pause().compose(over -> retry(listen, refusal));
                }
              };
            });
  }

  private Future<Void> pause() {
    return vertx.timer(PAUSE_MS);
  }

  /** The probe comes last, so that a connection that ends in between counts as free. */
  private State state() {
    boolean held = FileTcpSockets.isHeldByConnection(port);
    try {
      probe(host, port);
      return State.FREE;
    } catch (IOException refused) {
      // The kernel's table can skip a line while other sockets come and go, so it is read again.
      return held || FileTcpSockets.isHeldByConnection(port)
          ? State.HELD_BY_CONNECTION
          : State.TAKEN;
    }
  }

  private void logOnce() {
    if (!logged) {
      logged = true;
      LOG.warn(
          "Port {} is held by an outgoing connection; the node tries again for up to {} s",
          port,
          LIMIT_MS / 1_000);
    }
  }
}
