package io.gofka.chaos.area;

import io.gofka.chaos.demo.Processes;
import io.gofka.chaos.fault.Fault;
import io.gofka.chaos.fault.FaultAddresses;
import io.gofka.chaos.fault.FaultCommand;
import io.gofka.chaos.fault.RunningFault;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Role;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Begins and ends faults: in this node itself, in the processes of a demo cluster when this node
 * has its page, and otherwise by asking the node that can.
 */
final class FaultsShell {
  static final String BEGIN = "faults.begin";
  static final String END = "faults.undo";

  private final Bus bus;
  private final Cluster cluster;
  private final boolean allowed;
  private final Optional<ProcessFaults> processes;
  private long lastNumber;

  /**
   * @param owned the nodes of a demo cluster, if this node has its page
   * @param allowed whether faults may be made in this node
   */
  FaultsShell(Vertx vertx, Bus bus, Cluster cluster, Optional<Processes> owned, boolean allowed) {
    this.bus = bus;
    this.cluster = cluster;
    this.allowed = allowed;
    this.processes = owned.map(nodes -> new ProcessFaults(vertx, nodes));
  }

  private String self() {
    return cluster.selfNodeId();
  }

  boolean isAllowed() {
    return allowed;
  }

  /** Names of the nodes that can be killed and paused from this one. */
  List<String> processNames() {
    return processes.map(owned -> List.copyOf(owned.names())).orElse(List.of());
  }

  /** The faults that this node can end, by id. */
  Future<Map<String, SeenFault>> running() {
    Map<String, SeenFault> ofProcesses = processes.map(ProcessFaults::running).orElse(Map.of());
    if (!allowed) {
      return Future.succeededFuture(ofProcesses);
    }
    return bus.request(FaultAddresses.FAULTS, new FaultCommand.Look())
        .map(
            inNode -> {
              Map<String, SeenFault> all = new LinkedHashMap<>(ofProcesses);
              inNode.forEach(running -> all.put(running.fault().id(), seen(running)));
              return all;
            });
  }

  private SeenFault seen(RunningFault running) {
    NodeState own = cluster.nodes().get(self());
    boolean broker = own == null || own.roles().contains(Role.BROKER);
    return SeenFault.of(running, self(), broker ? Role.BROKER : Role.CONTROLLER);
  }

  /**
   * Completes with the fault's id when it has begun.
   *
   * @param passedOn whether another node has asked this one, which then doesn't ask a third
   */
  Future<JsonObject> begin(FaultOrder order, boolean passedOn) {
    if (order.kind().isOfProcess()) {
      if (processes.filter(owned -> owned.owns(order.node())).isPresent()) {
        requireAllowed();
        return processes.get().begin(order, newId()).map(FaultsShell::answer);
      }
      requireFirst(order, passedOn);
      return cluster.ask(ownerOf(order), BEGIN, order.asRequest());
    }
    if (!order.node().equals(self())) {
      requireFirst(order, passedOn);
      return cluster.ask(order.node(), BEGIN, order.asRequest());
    }
    requireAllowed();
    if (order.kind() == FaultKind.ELECTION) {
      return bus.request(RaftAddresses.STEP_DOWN, new RaftAddresses.StepDown())
          .recover(cause -> Future.failedFuture(noElection(cause)))
          .map(done -> answer(newId()));
    }
    if (order.kind() == FaultKind.DAMAGE_RECORD) {
      return damageRecord(order);
    }
    String id = newId();
    return bus.request(FaultAddresses.FAULTS, new FaultCommand.Begin(order.fault(id)))
        .map(running -> answer(id));
  }

  private Future<JsonObject> damageRecord(FaultOrder order) {
    return bus.request(FaultAddresses.DAMAGE, new FaultAddresses.DamageRecord(order.by()))
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof ApiException ? new Refused(cause.getMessage()) : cause))
        .map(
            batch -> {
              TopicPartition name = batch.partition();
              var record =
                  new DamagedRecord(newId(), name.topic(), name.partition(), batch.baseOffset());
              SeenFault fault = SeenFault.of(order, cluster.nowMs());
              cluster.tell(
                  ClusterEvent.Type.FAULT_BEGUN,
                  ClusterEvent.Level.FAULT,
                  FaultWords.damaged(fault, record, cluster.nodes()) + ", on purpose",
                  RecordJson.of(fault));
              return RecordJson.of(record);
            });
  }

  private void requireFirst(FaultOrder order, boolean passedOn) {
    if (passedOn) {
      throw new Refused(self() + " can't do that to " + order.node() + ". Try again.");
    }
  }

  private static Throwable noElection(Throwable cause) {
    return cause instanceof ApiException refused && refused.errorCode() == ErrorCode.NOT_CONTROLLER
        ? new Refused(
            "There was no election: this node doesn't lead the controllers any more, or it is the"
                + " only one. Try again, or add controllers.")
        : cause;
  }

  private static JsonObject answer(String id) {
    return new JsonObject().put("id", id);
  }

  void requireAllowed() {
    if (!allowed) {
      throw new Refused(
          "Faults are switched off on "
              + self()
              + ". Set chaos.enabled: true in its file and start it again.");
    }
  }

  /** The node with the page of the demo, which can kill and pause others. */
  private String ownerOf(FaultOrder order) {
    String victim = order.node();
    return Abilities.ownersOf(cluster, victim).stream()
        .filter(owner -> !owner.equals(self()))
        .findFirst()
        .orElseThrow(
            () ->
                new Refused(
                    order.kind().destroysData()
                        ? Fault.refusalOutsideDemo(order.kind().word())
                        : victim
                            + " is not touched. Killing and pausing need “gofka demo”, which owns"
                            + " the processes of its nodes."));
  }

  private String newId() {
    lastNumber = Math.max(lastNumber + 1, Clock.SYSTEM.timestampMs());
    return self() + "-" + Long.toString(lastNumber, Character.MAX_RADIX);
  }

  /**
   * Ends a fault, wherever it runs. One that has ended is no error.
   *
   * @param passedOn as in {@link #begin}
   */
  Future<JsonObject> end(String id, boolean passedOn) {
    String reporter = passedOn ? null : othersFaults().get(id);
    return reporter == null
        ? endHere(Optional.of(id))
        : cluster.ask(reporter, END, new JsonObject().put("id", id).put("told", true));
  }

  /** Ends all faults of the cluster. */
  Future<JsonObject> endAll() {
    List<Future<?>> ends = new ArrayList<>(List.of(endHere(Optional.empty())));
    othersFaults().keySet().forEach(id -> ends.add(end(id, false)));
    return Future.join(ends).map(done -> new JsonObject());
  }

  /** The ids of the faults that other nodes report, each with the node that can end it. */
  private Map<String, String> othersFaults() {
    Map<String, String> reporters = new TreeMap<>();
    for (NodeState node : cluster.nodes().values()) {
      if (!node.nodeId().equals(self())) {
        SeenFault.reportedBy(node, cluster.nowMs())
            .keySet()
            .forEach(id -> reporters.put(id, node.nodeId()));
      }
    }
    return reporters;
  }

  /** Whether a node can be killed and paused, from here or by another node. */
  boolean canKill(String nodeId) {
    return processes.filter(owned -> owned.owns(nodeId)).isPresent()
        || !Abilities.ownersOf(cluster, nodeId).isEmpty();
  }

  /**
   * Ends what runs in this node, and what it has done to processes.
   *
   * @param id empty for all
   */
  private Future<JsonObject> endHere(Optional<String> id) {
    List<Future<?>> ends = new ArrayList<>();
    processes.ifPresent(
        owned ->
            owned.running().keySet().stream()
                .filter(running -> id.isEmpty() || id.get().equals(running))
                .forEach(running -> ends.add(owned.end(running))));
    if (allowed) {
      ends.add(bus.request(FaultAddresses.FAULTS, new FaultCommand.End(id)));
    }
    return Future.join(ends).map(done -> new JsonObject());
  }
}
