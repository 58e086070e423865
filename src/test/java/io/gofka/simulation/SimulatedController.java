package io.gofka.simulation;

import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.controller.ControllerVerticle;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.core.RaftEffect.LeadershipChanged;
import io.vertx.core.Future;
import java.util.UUID;

/**
 * The controller of a node in one life: {@link ControllerVerticle} as it is, on the node's replica
 * of the log.
 */
final class SimulatedController implements Application {
  private final MetadataWorkload workload;
  private final SimulatedNode node;
  private final MetadataServices services;
  private boolean leading;

  SimulatedController(MetadataWorkload workload, SimulatedNode node) {
    this.workload = workload;
    this.node = node;
    this.services = new MetadataServices(workload, node);
  }

  static SimulatedController of(SimulatedNode node) {
    return (SimulatedController) node.application();
  }

  SimulatedBus bus() {
    return services.bus();
  }

  MetadataServices services() {
    return services;
  }

  @Override
  public boolean isInOffice() {
    return leading;
  }

  @Override
  public void start(ReplicatedLog log) {
    services.start();
    bus().serve(CommandAddresses.PROBE_NODE, this::probe);
    var random = node.world().random().split();
    ControllerVerticle controller =
        new ControllerVerticle(
            bus(),
            log,
            workload.config(),
            workload.settings(),
            random,
            () -> new UUID(random.nextLong(), random.nextLong()));
    int life = node.incarnation();
    services
        .loop()
        .start(controller)
        .onFailure(
            cause -> {
              if (node.isUp()
                  && node.incarnation() == life
                  && !node.isFailed()
                  && !RaftDisk.FAILURE.equals(cause.getMessage())) {
                throw new Violation("controllers start", node.name() + ": " + cause, cause);
              }
            });
  }

  private Future<ProbeNode.Result> probe(ProbeNode asked) {
    return workload.probe(node, asked);
  }

  @Override
  public void onLeadershipChanged(LeadershipChanged changed) {
    leading = changed.self();
    services.learnLeader(changed.term(), changed.leaderNodeId());
  }
}
