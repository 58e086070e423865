package io.gofka.platform.bus;

import io.vertx.core.Future;

/** Sends requests to any broker of the cluster, whether that is this broker or another. */
public final class BrokerBus {
  private final Bus bus;
  private final int ownBrokerId;

  public BrokerBus(Bus bus, int ownBrokerId) {
    this.bus = bus;
    this.ownBrokerId = ownBrokerId;
  }

  /** Like {@link Bus#request}. For another broker, see {@link Address#elsewhere}. */
  public <Q, R> Future<R> request(int brokerId, Address<Q, R> address, Q message) {
    return brokerId == ownBrokerId
        ? bus.request(address, message)
        : bus.request(address.elsewhere(), new ToBroker<>(brokerId, message));
  }
}
