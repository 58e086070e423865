package io.gofka.support;

import io.gofka.common.HostPort;
import io.gofka.node.TestVertx;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.time.Duration;

/**
 * A port on 127.0.0.1 that leads to a server far away: all bytes arrive, in their order, after half
 * of the round trip. A broker has to advertise this port, or its clients take the short way.
 */
public final class SlowLink implements AutoCloseable {
  private final Vertx vertx = TestVertx.create(new VertxOptions().setEventLoopPoolSize(1));
  private final NetClient net = vertx.createNetClient();
  private final HostPort server;
  private final long oneWayMs;
  private final int port;

  public SlowLink(HostPort server, Duration roundTrip) {
    this.server = server;
    this.oneWayMs = roundTrip.toMillis() / 2;
    this.port =
        vertx
            .createNetServer()
            .connectHandler(this::serve)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
  }

  /** Where clients connect. */
  public HostPort address() {
    return new HostPort("127.0.0.1", port);
  }

  private void serve(NetSocket client) {
    client.pause();
    net.connect(server.port(), server.host())
        .onFailure(cause -> client.close())
        .onSuccess(
            far -> {
              new Direction(client, far).begin();
              new Direction(far, client).begin();
              client.resume();
            });
  }

  @Override
  public void close() {
    vertx.close().await();
  }

  private final class Direction {
    private final NetSocket from;
    private final NetSocket to;
    private Future<?> last = Future.succeededFuture();

    Direction(NetSocket from, NetSocket to) {
      this.from = from;
      this.to = to;
    }

    void begin() {
      from.handler(bytes -> later(() -> to.write(bytes)));
      from.exceptionHandler(broken -> from.close());
      from.closeHandler(gone -> later(to::close));
    }

    private void later(Runnable arrival) {
      Future<Void> due = vertx.timer(oneWayMs);
      last = last.transform(before -> due).andThen(over -> arrival.run());
    }
  }
}
