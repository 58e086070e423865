package io.gofka.platform.bus;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The addresses that one owner serves and the announcements that it listens to, until it stops.
 * Confined to the owner's event loop.
 */
public final class BusHandlers {
  private final Bus bus;
  private final List<Address<?, ?>> served = new ArrayList<>();
  private boolean isWithdrawn;

  public BusHandlers(Bus bus) {
    this.bus = bus;
  }

  /** Like {@link Bus#serve}, until {@link #withdraw}. */
  public <Q, R> Future<Void> serve(Address<Q, R> address, Function<Q, Future<R>> handler) {
    Future<Void> registered = bus.serve(address, handler);
    served.add(address);
    return registered;
  }

  /** Like {@link Bus#listen}, until {@link #withdraw}. */
  public <T> Future<Void> listen(Announcement<T> announcement, Consumer<T> listener) {
    return bus.listen(
        announcement,
        event -> {
          if (!isWithdrawn) {
            listener.accept(event);
          }
        });
  }

  /** Later requests fail, and the listeners get no further events. */
  public Future<Void> withdraw() {
    isWithdrawn = true;
    List<Future<Void>> withdrawn = served.stream().map(bus::withdraw).toList();
    served.clear();
    return Future.join(withdrawn).mapEmpty();
  }
}
