package io.gofka.node.listener;

import io.gofka.broker.network.ConnectionGate;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.listener.LeadershipWatch.Confirm;
import io.gofka.node.listener.LeadershipWatch.Disconnect;
import io.gofka.node.listener.LeadershipWatch.Effect;
import io.gofka.node.listener.LeadershipWatch.Replaced;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;

/** Shell of {@link LeadershipWatch}, on the control loop of a broker in a cluster. */
public final class LeadershipWatchVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(LeadershipWatchVerticle.class);
  private static final long TICK_MS = 1_000;

  private final LeadershipWatch watch = new LeadershipWatch();
  private final String nodeId;
  private final ConnectionGate gate;

  /**
   * @param gate of the broker's listeners
   */
  public LeadershipWatchVerticle(Bus bus, String nodeId, ConnectionGate gate) {
    super(bus);
    this.nodeId = nodeId;
    this.gate = gate;
  }

  @Override
  public Future<?> start() {
    every(TICK_MS, () -> perform(watch.onTick(Clock.SYSTEM.nowMs())));
    return Future.all(
        handlers.listen(DiskAddresses.DISK_STATES_CHANGED, disks -> watch.onDisk(disks.worst())),
        handlers.listen(
            ImageAddresses.BROKER_LEASE,
            lease -> perform(watch.onLease(lease, Clock.SYSTEM.nowMs()))));
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Confirm _ ->
            bus.request(ReplicaAddresses.CONFIRM_ALL_LEADERSHIPS, new SampleLeaderships())
                .otherwise(Verdict.UNCONFIRMED)
                .onSuccess(this::onVerdict);
        case Replaced(boolean isReplaced) -> {
          if (isReplaced && !watch.isFencedForItsDisk()) {
            LOG.warn(
                "Other brokers have taken over partitions of this broker, which gets no metadata. It sends its clients to them. Check the network between the nodes");
          }
          bus.announce(ImageAddresses.BROKER_REPLACED, isReplaced);
        }
        case Disconnect disconnect -> gate.evict(disconnect.eviction());
      }
    }
  }

  private void onVerdict(Verdict verdict) {
    Future<Boolean> othersDown =
        verdict == Verdict.UNCONFIRMED ? areOthersDown() : Future.succeededFuture(false);
    othersDown.onSuccess(
        down -> {
          long nowMs = Clock.SYSTEM.nowMs();
          if (!isStopped()) {
            perform(down ? watch.onOthersDown(nowMs) : watch.onVerdict(verdict, nowMs));
          }
        });
  }

  private Future<Boolean> areOthersDown() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .compose(
            image ->
                Future.all(
                    image.brokers().values().stream()
                        .filter(broker -> !broker.nodeId().equals(nodeId))
                        .map(this::isDown)
                        .toList()))
        .map(down -> !down.list().contains(false))
        .otherwise(false);
  }

  private Future<Boolean> isDown(BrokerImage broker) {
    return broker.address().isEmpty()
        ? Future.succeededFuture(false)
        : bus.request(
                CommandAddresses.PROBE_NODE, new ProbeNode(broker.nodeId(), broker.address().get()))
            .map(result -> result.outcome() == ProbeNode.Outcome.REFUSED);
  }
}
