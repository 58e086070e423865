package io.gofka.chaos.area;

import io.gofka.chaos.demo.Processes;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Nodes of a demo cluster that are killed, paused or without their disk on purpose: one such fault
 * for each node. When its time is over, the node is started again or resumed.
 */
final class ProcessFaults {
  private static final Logger LOG = Loggers.of(ProcessFaults.class);
  private static final int MAX_TRIES = 5;
  private static final long RETRY_MS = 1_000;

  private record Entry(String id, SeenFault fault, long timer) {}

  private final Vertx vertx;
  private final Processes processes;
  private final Map<String, Entry> byNode = new TreeMap<>();

  ProcessFaults(Vertx vertx, Processes processes) {
    this.vertx = vertx;
    this.processes = processes;
  }

  boolean owns(String node) {
    return processes.names().contains(node);
  }

  Collection<String> names() {
    return processes.names();
  }

  /** By id. */
  Map<String, SeenFault> running() {
    Map<String, SeenFault> running = new LinkedHashMap<>();
    byNode.values().forEach(entry -> running.put(entry.id, entry.fault));
    return running;
  }

  /** Takes a node out. Killing a paused node replaces that fault. Completes with the id. */
  Future<String> begin(FaultOrder order, String id) {
    String node = order.node();
    Processes.State state = processes.state(node);
    if (state == Processes.State.ENDED
        || (state == Processes.State.PAUSED && order.kind() == FaultKind.PAUSE)) {
      return Future.failedFuture(
          new Refused(
              "Nothing was broken: %s is %s already. Undo that first."
                  .formatted(node, state == Processes.State.ENDED ? "down" : "paused")));
    }
    return takeOut(node, order.kind())
        .map(
            done -> {
              SeenFault fault = SeenFault.of(order, Clock.SYSTEM.timestampMs());
              long timer =
                  order.seconds().isEmpty()
                      ? -1
                      : vertx.setTimer(
                          1_000 * order.seconds().getAsLong(),
                          due -> end(id).onFailure(this::onNotEnded));
              Entry before = byNode.put(node, new Entry(id, fault, timer));
              if (before != null) {
                vertx.cancelTimer(before.timer);
              }
              return id;
            });
  }

  private Future<Void> takeOut(String node, FaultKind kind) {
    return switch (kind) {
      case KILL -> processes.kill(node);
      case PAUSE -> processes.pause(node);
      // After a failed deletion, the node is dead, and no fault would start it again.
      case LOSE_DISK ->
          processes
              .loseDisk(node)
              .onFailure(cause -> bringBack(node, 1).onFailure(this::onNotEnded));
      default -> throw new IllegalArgumentException(kind.word() + " is no fault of a process");
    };
  }

  private void onNotEnded(Throwable cause) {
    LOG.error("A node that was taken out on purpose doesn't come back", cause);
  }

  /** Brings a node back; completes when it is. Does nothing when the fault has ended. */
  Future<Void> end(String id) {
    for (Entry entry : new ArrayList<>(byNode.values())) {
      if (entry.id.equals(id)) {
        vertx.cancelTimer(entry.timer);
        byNode.remove(entry.fault.node());
        return bringBack(entry.fault.node(), 1);
      }
    }
    return Future.succeededFuture();
  }

  private Future<Void> bringBack(String node, int tries) {
    if (byNode.containsKey(node)) {
      return Future.succeededFuture(); // It was taken out again meanwhile.
    }
    Future<Void> back =
        switch (processes.state(node)) {
          case RUNNING -> Future.succeededFuture();
          case PAUSED -> processes.resume(node);
          case ENDED -> processes.restart(node);
        };
    return back.recover(
        cause ->
            tries == MAX_TRIES
                ? Future.failedFuture(cause)
                : vertx.timer(RETRY_MS).compose(later -> bringBack(node, tries + 1)));
  }
}
