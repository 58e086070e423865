package io.gofka.cluster.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gofka.common.HostPort;
import io.netty.channel.ChannelOption;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A way to a node that can be cut: so that both sides notice, or so that packets vanish. */
public final class Detour {
  private record Hold(String text, Supplier<Future<?>> end) {}

  /** The header of HTTP/2's GOAWAY frame without debug data. */
  private static final String GO_AWAY =
      new String(new byte[] {0, 0, 8, 7, 0, 0, 0, 0, 0}, ISO_8859_1);

  private final NetServer server;
  private final NetClient client;
  private final Supplier<HostPort> target;
  private final Set<NetSocket> open = ConcurrentHashMap.newKeySet();
  private final Set<NetSocket> clients = ConcurrentHashMap.newKeySet();
  private volatile Optional<Promise<Void>> goAway = Optional.empty();
  private volatile boolean vanishing;
  private volatile boolean full;
  private volatile Optional<Hold> hold = Optional.empty();
  private final AtomicInteger refused = new AtomicInteger();

  public Detour(Vertx vertx, Supplier<HostPort> target) {
    this.server = vertx.createNetServer();
    this.client = vertx.createNetClient();
    this.target = target;
    server.connectHandler(this::onConnection);
    TalkingNode.await(server.listen(0, "127.0.0.1"));
  }

  public HostPort address() {
    return new HostPort("127.0.0.1", server.actualPort());
  }

  private void onConnection(NetSocket in) {
    if (full) {
      refused.incrementAndGet();
      in.close();
      return;
    }
    in.pause();
    client
        .connect(target.get().port(), target.get().host())
        .onFailure(refused -> in.close())
        .onSuccess(
            out -> {
              clients.add(in);
              pass(in, out, hold);
              pass(out, in, Optional.empty());
              in.resume();
            });
  }

  private void pass(NetSocket from, NetSocket to, Optional<Hold> pending) {
    open.add(from);
    from.closeHandler(
        closed -> {
          open.remove(from);
          clients.remove(from);
          to.close();
        });
    from.exceptionHandler(broken -> {});
    to.drainHandler(drained -> from.resume());
    from.handler(
        bytes -> {
          if (pending.filter(at -> bytes.toString(ISO_8859_1).contains(at.text())).isEmpty()) {
            write(from, to, bytes);
            return;
          }
          from.pause().handler(later -> write(from, to, later));
          pending
              .orElseThrow()
              .end()
              .get()
              .compose(over -> to.write(bytes))
              .onComplete(sent -> from.resume());
        });
  }

  private void write(NetSocket from, NetSocket to, Buffer bytes) {
    if (!vanishing) {
      to.write(bytes);
      if (to.writeQueueFull()) {
        from.pause();
      }
    }
    if (goAway.isPresent() && bytes.toString(ISO_8859_1).contains(GO_AWAY)) {
      goAway.orElseThrow().tryComplete();
    }
  }

  /** Completes when the next GOAWAY has passed, on a connection without TLS. */
  Future<Void> nextGoAway() {
    Promise<Void> passed = Promise.promise();
    goAway = Optional.of(passed);
    return passed.future();
  }

  /** What clients send on the open connections waits for {@link #resumeClients}. */
  void pauseClients() {
    clients.forEach(NetSocket::pause);
  }

  void resumeClients() {
    clients.forEach(NetSocket::resume);
  }

  /**
   * Each new connection stalls once, when its client sends a text.
   *
   * @param text empty for the first bytes
   * @param end called for each connection that stalls
   */
  void holdAt(String text, Supplier<Future<?>> end) {
    hold = Optional.of(new Hold(text, end));
  }

  /** Connections that are open break; new ones are made. */
  public void breakAll() {
    open.forEach(NetSocket::close);
  }

  /** Connections that are open are reset, as those of a killed process; returns when they are. */
  void resetAll() {
    List<NetSocket> all = List.copyOf(open); // The end of one brings the other side's along.
    for (NetSocket socket : all) {
      var channel = ((NetSocketInternal) socket).channelHandlerContext().channel();
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
    }
    all.forEach(socket -> TalkingNode.await(socket.close()));
  }

  /** Connections that are open go on; new ones are closed at once. */
  void takeNoMore() {
    full = true;
  }

  /** How many have come since. */
  int refused() {
    return refused.get();
  }

  /** From now on nothing arrives any more, on either side. */
  public void vanish() {
    vanishing = true;
  }
}
