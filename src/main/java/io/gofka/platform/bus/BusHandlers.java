package io.gofka.platform.bus;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The addresses that one owner serves until it stops, so that it names each of them once. Confined
 * to the owner's event loop.
 */
public final class BusHandlers {
  private final Bus bus;
  private final List<Address<?, ?>> served = new ArrayList<>();

  public BusHandlers(Bus bus) {
    this.bus = bus;
  }

  /** Like {@link Bus#serve}, until {@link #withdraw}. */
  public <Q, R> Future<Void> serve(Address<Q, R> address, Function<Q, Future<R>> handler) {
    Future<Void> registered = bus.serve(address, handler);
    served.add(address);
    return registered;
  }

  /** Removes all handlers that were registered here; later requests fail. */
  public Future<Void> withdraw() {
    List<Future<Void>> withdrawn = served.stream().map(bus::withdraw).toList();
    served.clear();
    return Future.join(withdrawn).mapEmpty();
  }
}
