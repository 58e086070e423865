package io.gofka.platform.bus;

import io.vertx.core.Future;
import java.util.function.Function;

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
    return request(brokerId, address, message, asked -> bus.request(address, asked));
  }

  /**
   * The same for the owner of {@code address}, which needs no bus to ask itself.
   *
   * @param here answers when {@code brokerId} is this broker
   */
  public <Q, R> Future<R> request(
      int brokerId, Address<Q, R> address, Q message, Function<Q, Future<R>> here) {
    return brokerId == ownBrokerId
        ? here.apply(message)
        : bus.request(address.elsewhere(), new ToBroker<>(brokerId, message));
  }
}
