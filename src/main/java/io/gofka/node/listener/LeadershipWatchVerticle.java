package io.gofka.node.listener;

import io.gofka.broker.network.ConnectionGate;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.listener.LeadershipWatch.Confirm;
import io.gofka.node.listener.LeadershipWatch.Disconnect;
import io.gofka.node.listener.LeadershipWatch.Effect;
import io.gofka.node.listener.LeadershipWatch.Replaced;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;

/** Shell of {@link LeadershipWatch}, on the control loop of a broker in a cluster. */
public final class LeadershipWatchVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(LeadershipWatchVerticle.class);
  private static final long TICK_MS = 1_000;

  private final LeadershipWatch watch = new LeadershipWatch();
  private final ConnectionGate gate;

  /**
   * @param gate of the broker's listeners
   */
  public LeadershipWatchVerticle(Bus bus, ConnectionGate gate) {
    super(bus);
    this.gate = gate;
  }

  @Override
  public Future<?> start() {
    every(TICK_MS, () -> perform(watch.onTick(Clock.SYSTEM.nowMs())));
    return handlers.listen(
        ImageAddresses.BROKER_LEASE, lease -> perform(watch.onLease(lease, Clock.SYSTEM.nowMs())));
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Confirm) {
        bus.request(ReplicaAddresses.CONFIRM_ALL_LEADERSHIPS, new SampleLeaderships())
            .otherwise(Verdict.UNCONFIRMED)
            .onSuccess(this::onVerdict);
      } else if (effect instanceof Replaced replaced) {
        if (replaced.isReplaced()) {
          LOG.warn(
              "Other brokers have taken over partitions of this broker, which gets no metadata. It sends its clients to them. Check the network between the nodes");
        }
        bus.announce(ImageAddresses.BROKER_REPLACED, replaced.isReplaced());
      } else if (effect instanceof Disconnect disconnect) {
        gate.disconnectProducersAndConsumers(disconnect.why());
      } else {
        throw new IllegalStateException("unknown effect: " + effect);
      }
    }
  }

  private void onVerdict(Verdict verdict) {
    if (!isStopped()) {
      perform(watch.onVerdict(verdict, Clock.SYSTEM.nowMs()));
    }
  }
}
