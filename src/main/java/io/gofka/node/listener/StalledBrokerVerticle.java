package io.gofka.node.listener;

import io.gofka.broker.network.ConnectionGate;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.vertx.core.Future;

/**
 * While the broker is fenced and its disk is stalled, has the listeners close the connections that
 * wait for a response. Their clients would otherwise find the new leaders only after a timeout.
 */
public final class StalledBrokerVerticle extends BusVerticle {
  private final ConnectionGate gate;
  private boolean fenced;
  private boolean stalled;

  public StalledBrokerVerticle(Bus bus, ConnectionGate gate) {
    super(bus);
    this.gate = gate;
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.listen(ImageAddresses.BROKER_LEASE, lease -> update(lease.isRefused(), stalled)),
        handlers.listen(
            DiskAddresses.DISK_STATES_CHANGED, disks -> update(fenced, disks.worst().isStalled())));
  }

  private void update(boolean isFenced, boolean isStalled) {
    fenced = isFenced;
    stalled = isStalled;
    gate.closeWaitingConnections(fenced && stalled);
  }
}
