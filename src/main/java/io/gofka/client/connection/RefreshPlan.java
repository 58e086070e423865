package io.gofka.client.connection;

import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.common.Backoff;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides when the metadata of which topics is asked for. What is wanted at the same time goes into
 * one request; a topic that was asked for a moment ago waits for a pause, which grows while it is
 * wanted again and again.
 */
final class RefreshPlan {
  /**
   * The next request.
   *
   * @param topics empty when only the nodes are of interest
   * @param create whether the broker may create the topics, if its settings say so
   */
  record Batch(Set<String> topics, boolean create) {}

  /** Pauses between the requests for the same thing. */
  private static final class Pace {
    private final Backoff pauses;
    private long notBeforeMs;

    Pace(Backoff pauses, long nowMs) {
      this.pauses = pauses;
      this.notBeforeMs = nowMs;
    }

    void onAsked(long nowMs) {
      notBeforeMs = nowMs + pauses.nextMs();
    }
  }

  /** Stands for the nodes; no topic has this name. */
  private static final String NODES = "";

  private final Pauses pauses;
  private final Random random;
  private final Map<String, Pace> paces = new HashMap<>();

  /** What is wanted, and whether it may be created. */
  private final Map<String, Boolean> wanted = new LinkedHashMap<>();

  RefreshPlan(Pauses pauses, Random random) {
    this.pauses = pauses;
    this.random = random;
  }

  void want(String topic, boolean create) {
    wanted.merge(topic, create, Boolean::logicalOr);
  }

  /** The topic's next request is due as soon as it is wanted. */
  void endPause(String topic) {
    paces.remove(topic);
  }

  void wantNodes() {
    wanted.put(NODES, false);
  }

  /** Time until the next request is due; empty when nothing is wanted. */
  OptionalLong pauseMs(long nowMs) {
    return wanted.keySet().stream().mapToLong(name -> pauseMs(name, nowMs)).min();
  }

  private long pauseMs(String name, long nowMs) {
    Pace pace = paces.get(name);
    return pace == null ? 0 : Math.max(0, pace.notBeforeMs - nowMs);
  }

  /** The request that is due. Topics that may be created go without the others. */
  Batch begin(long nowMs) {
    paces.values().removeIf(pace -> nowMs - pace.notBeforeMs > pauses.longestMs());
    Set<String> due = new TreeSet<>();
    wanted.keySet().stream().filter(name -> pauseMs(name, nowMs) == 0).forEach(due::add);
    boolean create = due.stream().anyMatch(wanted::get);
    due.removeIf(name -> create && !wanted.get(name));
    wanted.keySet().removeAll(due);
    due.forEach(
        name ->
            paces
                .computeIfAbsent(name, first -> new Pace(pauses.begin(random), nowMs))
                .onAsked(nowMs));
    due.remove(NODES);
    return new Batch(due, create);
  }
}
