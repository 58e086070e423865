package io.gofka.dashboard.cluster;

import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * The last events, numbered in the order in which this node has heard of them. Those that only one
 * node knows of come with its reports; older ones from before this node's start are put in front.
 */
final class EventLog {
  private static final int MOST = 500;

  /** Room for older events in front of the first one. */
  private static final long FIRST = 1_000_000;

  /** A node uses its numbers again after a restart, so the time is part of an event's identity. */
  private record Heard(String nodeId, long number, long atMs) {}

  private final TreeMap<Long, ClusterEvent> events = new TreeMap<>();

  /** What other nodes have told, so that it is added once. */
  private final Set<Heard> heard = new HashSet<>();

  /** Adds an event; returns its number. */
  long add(
      long atMs, ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {
    long number = events.isEmpty() ? FIRST : events.lastKey() + 1;
    put(new ClusterEvent(number, atMs, type, level, text, about));
    return number;
  }

  private void put(ClusterEvent event) {
    events.put(event.number(), event);
    if (events.size() > MOST) {
      events.pollFirstEntry();
    }
  }

  /** Writes an event anew about which more is known now; one that is forgotten stays so. */
  void update(long number, ClusterEvent.Level level, String text, JsonObject about) {
    events.computeIfPresent(
        number,
        (same, old) -> new ClusterEvent(number, old.atMs(), old.type(), level, text, about));
  }

  /** Adds what another node has told, unless it is known. */
  void hear(String nodeId, long number, ClusterEvent event) {
    if (heard.size() > 4 * MOST) {
      heard.clear(); // What is still in the log is recognised below.
    }
    if (heard.add(new Heard(nodeId, number, event.atMs()))) {
      boolean known =
          events.values().stream()
              .anyMatch(other -> other.atMs() == event.atMs() && other.text().equals(event.text()));
      if (!known) {
        add(event.atMs(), event.type(), event.level(), event.text(), event.about());
      }
    }
  }

  /** Puts events in front that another node has remembered, the oldest first. */
  void addBefore(List<ClusterEvent> older) {
    for (int i = older.size() - 1; i >= 0 && events.size() < MOST; i--) {
      ClusterEvent event = older.get(i);
      long number = events.isEmpty() ? FIRST - 1 : events.firstKey() - 1;
      events.put(
          number,
          new ClusterEvent(
              number, event.atMs(), event.type(), event.level(), event.text(), event.about()));
    }
  }

  List<ClusterEvent> all() {
    return List.copyOf(events.values());
  }
}
