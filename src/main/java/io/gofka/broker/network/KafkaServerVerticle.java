package io.gofka.broker.network;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.LogLimiter;
import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.internals.Channels;
import io.gofka.platform.quota.RequestQuota;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.NettyRuntime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * A Kafka listener on one data loop. Every data loop has one for each listener; they share the
 * port, and new connections are distributed among them in turn. A connection is read once the
 * {@link ConnectionGate} has admitted it.
 *
 * <p>When the verticle stops, it accepts no more connections, answers the requests that were read
 * (within {@link #DRAIN_TIMEOUT_MS}), and closes the connections.
 */
public final class KafkaServerVerticle extends VerticleBase implements ConnectionGate.Server {
  private static final Logger LOG = Loggers.of(KafkaServerVerticle.class);

  /** How long requests that were read may take when the verticle stops. */
  static final long DRAIN_TIMEOUT_MS = 2_000;

  /**
   * While request memory is used up, a connection is closed that has sent part of a request and
   * then nothing for this time.
   */
  static final long STALLED_FRAME_MS = 10_000;

  /** After this time, a response of a fenced broker counts as blocked by its stalled disk. */
  private static final long LATE_RESPONSE_MS = 2_000;

  private static final long SWEEP_INTERVAL_MS = 1_000;

  private final ListenerSettings settings;
  private final ConnectionGate gate;
  private final RequestMemory memory;
  private final ListenerLoop loop;
  private final Set<ClientConnection> connections = new LinkedHashSet<>();

  /** Sockets that were accepted, and that wait for the gate or for their TLS handshake. */
  private final Set<NetSocket> arrivals = new LinkedHashSet<>();

  /** Connections that are being closed to make room for others; completed when they are gone. */
  private final Map<ClientConnection, Promise<Void>> closedForRoom = new HashMap<>();

  private final LoopSockets sockets = new LoopSockets();

  private Optional<TlsHandshakes> handshakes = Optional.empty();

  private final LogLimiter closings = new LogLimiter(LOG);
  private final LogLimiter refusals = new LogLimiter(LOG);

  private Optional<ListenerLogin> login = Optional.empty();
  private NetServer server;
  private WorkerExecutor tlsWorkers;
  private boolean stopping;
  private long drainTimeoutMs = DRAIN_TIMEOUT_MS;

  /**
   * @param gate what the listeners share that have the same limits
   * @param quota what clients may cost
   * @param traffic of the data loop that the verticle runs on
   * @param loops number of data loops that share the node's request memory
   */
  public KafkaServerVerticle(
      ListenerSettings settings,
      ConnectionGate gate,
      RequestQuota quota,
      ApiRegistry registry,
      LoopTraffic traffic,
      int loops) {
    this.settings = settings;
    this.gate = gate;
    this.memory = new RequestMemory(Math.max(1, settings.queuedRequestBytes() / loops));
    this.loop =
        new ListenerLoop(
            settings,
            new RequestReader(registry),
            memory,
            quota,
            registry.handlers(),
            closings,
            traffic,
            action -> context.runOnContext(now -> action.run()),
            Clock.SYSTEM);
  }

  /** Makes clients log in with SASL. Called before the verticle starts. */
  public void requireLogin(ListenerLogin how) {
    login = Optional.of(how);
  }

  @Override
  public Future<?> start() {
    NetServerOptions options =
        new NetServerOptions()
            .setHost(settings.host())
            .setPort(settings.port())
            .setTcpNoDelay(true)
            .setTcpKeepAlive(true)
            .setAcceptBacklog(settings.backlog());
    if (handshakes.isPresent()) {
      int threads = Math.max(1, NettyRuntime.availableProcessors() - 1);
      tlsWorkers = vertx.createSharedWorkerExecutor("gofka-tls", threads);
    }
    vertx.setPeriodic(SWEEP_INTERVAL_MS, timer -> sweep());
    gate.open(this);
    server = vertx.createNetServer(options).connectHandler(this::onConnect);
    return server.listen();
  }

  /**
   * Makes connections begin with a TLS handshake. Called before the verticle starts, whose settings
   * must have {@link RecordTransfer#READ}.
   *
   * @param loops number of data loops that the listener runs on
   */
  public void requireTls(TlsEngines tls, int loops) {
    int places = Math.max(1, TlsHandshakes.PLACES / loops);
    handshakes =
        Optional.of(
            new TlsHandshakes(tls, places, refusals, Clock.SYSTEM::nowMs, this::computeHandshake));
  }

  private void computeHandshake(Runnable task) {
    tlsWorkers.executeBlocking(Executors.callable(task), false);
  }

  /** The port that is bound, also when the settings left the choice to the system. */
  public int actualPort() {
    return server.actualPort();
  }

  private void onConnect(NetSocket socket) {
    Channel channel = Channels.of(socket);
    if (!(channel.remoteAddress() instanceof InetSocketAddress remote)
        || !(channel.localAddress() instanceof InetSocketAddress local)
        || stopping) {
      socket.close(); // The client has closed it again, or the verticle stops.
      return;
    }
    // Until the connection is admitted, what the client sends stays in the kernel.
    channel.config().setAutoRead(false);
    Connection identity =
        new Connection(ConnectionGate.nextId(), settings.listener(), local, remote);
    sockets.add(channel);
    arrivals.add(socket);
    socket.closeHandler(
        gone -> {
          arrivals.remove(socket);
          gate.leave(identity.id());
        });
    gate.arrive(new Arrived(socket, identity));
  }

  /** A connection that the gate decides about. The gate calls it on its own loop. */
  private final class Arrived implements ConnectionGate.Arrival {
    private final NetSocket socket;
    private final Connection identity;

    Arrived(NetSocket socket, Connection identity) {
      this.socket = socket;
      this.identity = identity;
    }

    @Override
    public Connection identity() {
      return identity;
    }

    @Override
    public Channel acceptor() {
      return Channels.of(socket).parent();
    }

    @Override
    public void admit() {
      context.runOnContext(
          now -> {
            ChannelHandlerContext channel = Channels.handlerContext(socket);
            // If it has closed meanwhile, its close handler tells the gate.
            if (channel.channel().isOpen() && arrivals.contains(socket)) {
              handshakes.ifPresentOrElse(
                  tls -> tls.add(channel.channel(), this::serve), () -> serve(Optional.empty()));
              channel.channel().config().setAutoRead(true);
            }
          });
    }

    /**
     * @param principal of the client's certificate
     */
    private void serve(Optional<Principal> principal) {
      if (arrivals.remove(socket)) {
        ClientConnection connection = register(socket, Channels.handlerContext(socket), identity);
        principal.ifPresent(connection::authenticated);
      }
    }

    @Override
    public void refuse(String why) {
      context.runOnContext(
          now -> {
            refusals.info(nowMs(), "Refusing a connection of {}: {}", identity.remote(), why);
            socket.close();
          });
    }
  }

  private ClientConnection register(
      NetSocket socket, ChannelHandlerContext channel, Connection identity) {
    ClientConnection connection = new ClientConnection(identity, channel, loop, this::onClosed);
    connections.add(connection);
    login.ifPresent(connection::requireLogin);
    sizeSocketBuffers(channel.channel().config());
    CongestionControl.choose(channel.channel());
    ChannelPipeline pipeline = channel.pipeline();
    Channels.addHandler(socket, "frames", connection.decoder());
    if (settings.recordTransfer() == RecordTransfer.READ
        && pipeline.get(ChunkedWriteHandler.class) == null) {
      Channels.addHandler(socket, "pieces", new ChunkedWriteHandler());
    }
    if (pipeline.get(SslHandler.class) == null) {
      ChannelConfig config = channel.channel().config();
      config.setRecvByteBufAllocator(
          new FrameReadAllocator(connection.decoder(), config.getRecvByteBufAllocator()));
    }
    Channels.read(socket, connection::onFrame);
    socket
        .exceptionHandler(cause -> connection.onException(cause))
        .shutdownHandler(soon -> connection.drain())
        .closeHandler(gone -> connection.onClosed());
    return connection;
  }

  /** Not through the server's options, which would also make each read take as many bytes. */
  private void sizeSocketBuffers(ChannelConfig config) {
    if (settings.sendBufferBytes() > 0) {
      config.setOption(ChannelOption.SO_SNDBUF, settings.sendBufferBytes());
    }
    if (settings.receiveBufferBytes() > 0) {
      config.setOption(ChannelOption.SO_RCVBUF, settings.receiveBufferBytes());
    }
  }

  private void onClosed(ClientConnection connection) {
    connections.remove(connection);
    gate.leave(connection.identity().id());
    Optional.ofNullable(closedForRoom.remove(connection)).ifPresent(Promise::complete);
  }

  @Override
  public String listener() {
    return settings.listener();
  }

  @Override
  public Future<Optional<ConnectionGate.Idlest>> idlest() {
    Promise<Optional<ConnectionGate.Idlest>> found = Promise.promise();
    context.runOnContext(
        now ->
            found.complete(
                connections.stream()
                    .min(Comparator.comparingLong(ClientConnection::lastActivityMs))
                    .map(
                        idlest ->
                            new ConnectionGate.Idlest(
                                idlest.lastActivityMs(), () -> closeForRoom(idlest)))));
    return found.future();
  }

  @Override
  public void evict(Eviction eviction) {
    boolean stalled = eviction == Eviction.STALLED_DISK;
    if (stalled && sockets.endIfBlocked()) {
      return;
    }
    context.runOnContext(
        now -> {
          sockets.onLoopRuns();
          connections.stream()
              .filter(it -> it.carriesRecords() || (stalled && isLate(it)))
              .toList()
              .forEach(connection -> connection.close(eviction.why()));
        });
  }

  private static boolean isLate(ClientConnection connection) {
    return !connection.idle() && nowMs() - connection.lastActivityMs() > LATE_RESPONSE_MS;
  }

  private Future<Void> closeForRoom(ClientConnection idlest) {
    Promise<Void> closed = Promise.promise();
    context.runOnContext(
        now -> {
          if (connections.contains(idlest)) {
            closedForRoom.put(idlest, closed);
            idlest.close("there are more than max.connections, and it is the idlest");
          } else {
            closed.complete();
          }
        });
    return closed.future();
  }

  /**
   * Closes connections of removed users, and connections that were idle for too long, or that
   * others wait for in vain.
   */
  private void sweep() {
    closings.flush();
    refusals.flush();
    handshakes.ifPresent(TlsHandshakes::sweep);
    if (login.isPresent()) {
      List.copyOf(connections).forEach(ClientConnection::closeIfLoginEnded);
    }
    long nowMs = nowMs();
    List<ClientConnection> overdue = new ArrayList<>();
    for (ClientConnection connection : connections) {
      long silentMs = nowMs - connection.lastActivityMs();
      if (settings.maxIdleMs() >= 0 && silentMs > settings.maxIdleMs() && connection.idle()) {
        overdue.add(connection);
      } else if (memory.exhausted()
          && connection.waitsForRestOfFrame()
          && silentMs > STALLED_FRAME_MS) {
        overdue.add(connection);
      }
    }
    for (ClientConnection connection : overdue) {
      connection.close("silent for " + (nowMs - connection.lastActivityMs()) + " ms");
    }
  }

  @Override
  public Future<?> stop() {
    stopping = true;
    gate.close(this);
    List.copyOf(arrivals).forEach(NetSocket::close);
    handshakes.ifPresent(TlsHandshakes::close);
    // Calls each connection's shutdown handler, and closes those that are left after the time.
    return server.shutdown(drainTimeoutMs, TimeUnit.MILLISECONDS);
  }

  /** For tests: replaces {@link #DRAIN_TIMEOUT_MS}. Call it before the verticle is undeployed. */
  void drainWithin(long timeoutMs) {
    drainTimeoutMs = timeoutMs;
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
