package io.gofka.cluster.rpc;

import io.gofka.cluster.rpc.NodeConnection.Target;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps a connection ready for each node whose handshake takes longer than a caller waits.
 *
 * <p>A longer timeout for callers would delay every failover, because a dead host looks like a slow
 * host. So after a timeout, a patient attempt runs in the background, and the next caller gets its
 * connection. Confined to the dialer's event loop.
 */
final class SlowHandshakes {
  private record Kept(NodeConnection connection, long timer) {}

  /** Long enough for a broker to try all other controllers before it comes back. */
  private static final long KEPT_MS = 60_000;

  private final Vertx vertx;
  private final Set<Target> opening = new HashSet<>();
  private final Map<Target, Kept> kept = new HashMap<>();
  private boolean closed;

  SlowHandshakes(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Starts the patient attempt, unless the target has an attempt or a connection already. */
  void onTimeout(Target target, Supplier<Future<NodeConnection>> attempt) {
    if (hasRoomFor(target) && opening.add(target)) {
      // A failure needs no report: the callers' own attempts fail too.
      attempt.get().andThen(over -> opening.remove(target)).onSuccess(this::release);
    }
  }

  /** Keeps a connection if its handshake was slow, and closes it otherwise. */
  void release(NodeConnection connection) {
    Target target = connection.target();
    if (connection.wasSlowToOpen() && connection.isOpen() && hasRoomFor(target)) {
      kept.put(target, new Kept(connection, vertx.setTimer(KEPT_MS, _ -> drop(target))));
    } else {
      connection.close();
    }
  }

  private boolean hasRoomFor(Target target) {
    return !closed
        && !kept.containsKey(target)
        && opening.size() + kept.size() < Limits.MAX_CONNECTIONS;
  }

  Optional<NodeConnection> take(Target target) {
    Optional<Kept> taken = Optional.ofNullable(kept.remove(target));
    taken.ifPresent(entry -> vertx.cancelTimer(entry.timer()));
    return taken.map(Kept::connection).filter(NodeConnection::isOpen);
  }

  private void drop(Target target) {
    take(target).ifPresent(NodeConnection::close);
  }

  void close() {
    closed = true;
    List.copyOf(kept.keySet()).forEach(this::drop);
  }
}
