package io.gofka.broker.network;

import io.gofka.broker.api.LogLimiter;
import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.broker.network.ConnectionQuota.Admitted;
import io.gofka.broker.network.ConnectionQuota.Effect;
import io.gofka.broker.network.ConnectionQuota.QueueEmptied;
import io.gofka.broker.network.ConnectionQuota.Queued;
import io.gofka.broker.network.ConnectionQuota.Refused;
import io.gofka.broker.network.ConnectionQuota.RoomWanted;
import io.gofka.common.Clock;
import io.gofka.common.FileDescriptors;
import io.gofka.common.Loggers;
import io.gofka.platform.quota.ClientQuotas;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Admits connections to those listeners of a node that share their limits. Shell of {@link
 * ConnectionQuota}: it runs on one event loop, and is called by listeners on any loop.
 */
public final class ConnectionGate {
  private static final Logger LOG = Loggers.of(ConnectionGate.class);

  /**
   * When there is no connection to close for a new one, the next look for one is after this time.
   */
  static final long PAUSE_MS = 20;

  private static final AtomicLong LAST_ID = new AtomicLong();

  /** A connection that was accepted and is not served yet. Its methods are called on any loop. */
  interface Arrival {
    Connection identity();

    /** The socket that accepted it. */
    Channel acceptor();

    void admit();

    void refuse(String why);
  }

  /** The connections of one listener on one loop. Its methods are called on any loop. */
  interface Server {
    String listener();

    /** The one that was silent for longest, if there is any. */
    Future<Optional<Idlest>> idlest();

    /** Called on any loop. */
    void evict(Eviction eviction);
  }

  /**
   * @param silentSinceMs monotonic
   * @param close completes when the connection is closed and was reported to the gate
   */
  record Idlest(long silentSinceMs, Supplier<Future<Void>> close) {}

  private final Context context;
  private final ConnectionQuota quota;
  private final ClientQuotas rates;
  private final Map<String, ConnectionPace> paces = new HashMap<>();
  private final Map<Long, Arrival> arrivals = new HashMap<>();
  private final Map<String, Set<Channel>> pausedAcceptors = new HashMap<>();
  private final Set<Server> servers = new CopyOnWriteArraySet<>();
  private final LogLimiter queues = new LogLimiter(LOG);
  private ConnectionLimits limits = ConnectionLimits.NONE;

  /**
   * A gate that admits all connections until {@link #limit} is called.
   *
   * @param context on whose loop it runs
   */
  public ConnectionGate(Context context) {
    this(context, ClientQuotas.none());
  }

  /** The same with limits for the rate of new connections. */
  public ConnectionGate(Context context, ClientQuotas rates) {
    this.rates = rates;
    this.context = context;
    this.quota = new ConnectionQuota(ConnectionLimits.NONE);
  }

  /** Sets other limits, which also hold for connections that are waiting. */
  public void limit(ConnectionLimits changed) {
    perform(
        () -> {
          limits = changed;
          return quota.onLimits(changed);
        });
  }

  /** Sends clients to other brokers. Avoids the gate's loop, which a disk may have blocked. */
  public void evict(Eviction eviction) {
    servers.forEach(server -> server.evict(eviction));
  }

  /** The id of another connection, unique in the process. */
  static long nextId() {
    return LAST_ID.incrementAndGet();
  }

  void open(Server server) {
    perform(
        () -> {
          servers.add(server);
          quota.onOpened(server.listener());
          return List.of();
        });
  }

  void close(Server server) {
    perform(
        () -> {
          servers.remove(server);
          boolean last =
              servers.stream().noneMatch(other -> other.listener().equals(server.listener()));
          return last ? quota.onListenerClosed(server.listener()) : List.of();
        });
  }

  void arrive(Arrival arrival) {
    context.runOnContext(
        now -> {
          String listener = arrival.identity().listener();
          arrivals.put(arrival.identity().id(), arrival);
          paces.computeIfAbsent(listener, this::pace).arrive(arrival, quota.isProtected(listener));
        });
  }

  private ConnectionPace pace(String listener) {
    return new ConnectionPace(
        context.owner(),
        rates,
        this::onPaced,
        acceptor -> {
          if (pausedAcceptors.containsKey(listener)) {
            pausedAcceptors.get(listener).add(acceptor);
          } else {
            acceptor.config().setAutoRead(true);
          }
        });
  }

  private void onPaced(Arrival arrival) {
    Connection identity = arrival.identity();
    if (arrivals.containsKey(identity.id())) { // Otherwise it has closed while it waited.
      quota
          .onArrived(identity.id(), identity.listener(), identity.remote().getAddress())
          .forEach(this::carryOut);
    }
  }

  /** The connection is closed, whether it was admitted or not. */
  void leave(long connection) {
    perform(
        () -> {
          arrivals.remove(connection);
          return quota.onClosed(connection);
        });
  }

  private void perform(Supplier<List<Effect>> event) {
    context.runOnContext(now -> event.get().forEach(this::carryOut));
  }

  private void carryOut(Effect effect) {
    switch (effect) {
      case Admitted(long connection) -> arrivals.remove(connection).admit();
      case Refused(long connection, String why) -> arrivals.remove(connection).refuse(why);
      case Queued(long connection) -> stopAccepting(arrivals.get(connection));
      case QueueEmptied(String listener) -> accept(listener);
      case RoomWanted(Set<String> listeners) -> {
        // It fails only if the loop shuts down and cancels the pause. A retry would keep the loop
        // alive.
        makeRoom(listeners).onSuccess(done -> perform(quota::onRoomMade));
      }
    }
  }

  /**
   * Further connections wait in the operating system, which limits them by {@code
   * socket.listen.backlog.size}: each connection that is accepted takes a file descriptor.
   */
  private void stopAccepting(Arrival queued) {
    String listener = queued.identity().listener();
    if (!pausedAcceptors.containsKey(listener)) {
      queues.info(
          Clock.SYSTEM.nowMs(),
          "New connections to listener {} wait until others close: {}",
          listener,
          reachedLimit(listener));
    } else if (isLimitedByFiles(listener)) {
      queued.refuse(reachedLimit(listener)); // It was accepted in a burst, and takes a spare file.
    }
    pausedAcceptors.computeIfAbsent(listener, first -> new HashSet<>()).add(queued.acceptor());
    queued.acceptor().config().setAutoRead(false);
  }

  private boolean isLimitedByFiles(String listener) {
    return Math.min(limits.maxConnections(), limits.maxFor(listener))
        == FileDescriptors.ofProcess().maxConnections();
  }

  private String reachedLimit(String listener) {
    FileDescriptors files = FileDescriptors.ofProcess();
    return isLimitedByFiles(listener)
        ? "the limit of %s open files allows only %s connections"
            .formatted(files.limit(), files.maxConnections())
        : "max.connections or the same of this listener is reached";
  }

  private void accept(String listener) {
    for (Channel acceptor : pausedAcceptors.remove(listener)) {
      acceptor.config().setAutoRead(true);
    }
  }

  private Future<Void> makeRoom(Set<String> listeners) {
    List<Future<Optional<Idlest>>> asked =
        servers.stream()
            .filter(server -> listeners.contains(server.listener()))
            .map(Server::idlest)
            .toList();
    return Future.join(asked)
        .transform(
            answered ->
                asked.stream()
                    .map(Future::result)
                    .filter(Objects::nonNull)
                    .flatMap(Optional::stream)
                    .min(Comparator.comparingLong(Idlest::silentSinceMs))
                    .map(idlest -> idlest.close().get())
                    .orElseGet(() -> context.owner().timer(PAUSE_MS, TimeUnit.MILLISECONDS)));
  }
}
