package io.gofka.broker.network;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which connections of a node's listeners are served, which wait, and which are refused.
 *
 * <p>Above the limit for all listeners, or for one of them, connections wait in the order in which
 * they came; above the limit for their address they are refused. The protected listener (the one
 * between brokers) is served above the limit for all listeners: for each such connection, the one
 * of another listener that was idle for longest is closed. The same happens when that limit is
 * lowered below the number of connections. All of this is as in Kafka.
 *
 * <p>Confined to one thread, without I/O or clock.
 */
final class ConnectionQuota {
  sealed interface Effect {}

  /** The connection may be served from now on. */
  record Admitted(long connection) implements Effect {}

  /** The connection is to be closed. */
  record Refused(long connection, String why) implements Effect {}

  /** The connection waits, so that its listener should accept no more for now. */
  record Queued(long connection) implements Effect {}

  /** None of this listener's connections waits any more. */
  record QueueEmptied(String listener) implements Effect {}

  /**
   * The idlest connection of these listeners is to be closed; {@link #onRoomMade} follows when that
   * is done.
   */
  record RoomWanted(Set<String> listeners) implements Effect {}

  private record Origin(String listener, InetAddress address) {}

  private ConnectionLimits limits;
  private final Map<Long, Origin> served = new HashMap<>();
  private final Map<Long, Origin> waiting = new LinkedHashMap<>();

  private final Set<String> openListeners = new TreeSet<>();
  private final Set<String> queues = new TreeSet<>();

  // Connections that are served; there is no entry for none.
  private final Map<String, Integer> perListener = new TreeMap<>();
  private final Map<InetAddress, Integer> perAddress = new HashMap<>();
  private boolean makingRoom;

  ConnectionQuota(ConnectionLimits limits) {
    this.limits = limits;
  }

  void onOpened(String listener) {
    openListeners.add(listener);
  }

  /** The listener is no more; its connections are told of one by one. */
  List<Effect> onListenerClosed(String listener) {
    openListeners.remove(listener);
    return review();
  }

  List<Effect> onLimits(ConnectionLimits next) {
    limits = next;
    return review();
  }

  /**
   * @param connection its id, which no other one has had
   */
  List<Effect> onArrived(long connection, String listener, InetAddress address) {
    waiting.put(connection, new Origin(listener, address));
    List<Effect> effects = review();
    if (waiting.containsKey(connection)) {
      queues.add(listener);
      effects.add(new Queued(connection));
    }
    return effects;
  }

  /** A connection is closed, whether it was served, waited or was refused. */
  List<Effect> onClosed(long connection) {
    waiting.remove(connection);
    Origin origin = served.remove(connection);
    if (origin != null) {
      leave(perListener, origin.listener());
      leave(perAddress, origin.address());
    }
    return review();
  }

  private static <K> void leave(Map<K, Integer> counts, K key) {
    counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
  }

  List<Effect> onRoomMade() {
    makingRoom = false;
    return review();
  }

  /** How many connections are served. */
  int connections() {
    return served.size();
  }

  private List<Effect> review() {
    List<Effect> effects = new ArrayList<>();
    Set<String> stillQueued = new TreeSet<>();
    Iterator<Map.Entry<Long, Origin>> next = waiting.entrySet().iterator();
    while (next.hasNext()) {
      Map.Entry<Long, Origin> arrival = next.next();
      Origin origin = arrival.getValue();
      if (hasRoom(origin.listener())) {
        next.remove();
        admit(arrival.getKey(), origin, effects);
      } else {
        stillQueued.add(origin.listener());
      }
    }
    for (String listener : List.copyOf(queues)) {
      if (!stillQueued.contains(listener)) {
        queues.remove(listener);
        effects.add(new QueueEmptied(listener));
      }
    }
    maybeMakeRoom(effects);
    return effects;
  }

  private boolean hasRoom(String listener) {
    return perListener.getOrDefault(listener, 0) < limits.maxFor(listener)
        && (isProtected(listener) || served.size() < limits.maxConnections());
  }

  private void admit(long connection, Origin origin, List<Effect> effects) {
    int limit = limits.maxFrom(origin.address());
    if (perAddress.getOrDefault(origin.address(), 0) >= limit) {
      effects.add(
          new Refused(connection, "max.connections.per.ip is " + limit + " for this address"));
      return;
    }
    perAddress.merge(origin.address(), 1, Integer::sum);
    perListener.merge(origin.listener(), 1, Integer::sum);
    served.put(connection, origin);
    effects.add(new Admitted(connection));
  }

  private void maybeMakeRoom(List<Effect> effects) {
    if (makingRoom || served.size() <= limits.maxConnections()) {
      return;
    }
    Set<String> others = new TreeSet<>(perListener.keySet());
    others.removeIf(this::isProtected);
    if (!others.isEmpty()) {
      makingRoom = true;
      effects.add(new RoomWanted(others));
    }
  }

  /** Of a single listener nothing has to be kept for others. */
  boolean isProtected(String listener) {
    return openListeners.size() > 1
        && limits.protectedListener().filter(listener::equals).isPresent();
  }
}
