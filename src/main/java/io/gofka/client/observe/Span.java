package io.gofka.client.observe;

import io.gofka.client.Header;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** A place in a trace, with its baggage. May be used from any thread; never throws. */
public interface Span {
  Span NONE = new Span() {};

  /** While it is open, a span is the current one of the thread. */
  interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  default Scope enter() {
    return () -> {};
  }

  /**
   * Calls and subscribes to the work with this span as the current one, and doesn't end it. Sends
   * in that {@code Uni} find the span also on other threads.
   */
  @SuppressWarnings("unchecked") // A Uni only gives items.
  default <T> Uni<T> around(Supplier<Uni<? extends T>> work) {
    return (Uni<T>) work.get();
  }

  /** The same with a child of this span, which begins at once and ends with the work. */
  default <T> Uni<T> inChild(String name, Function<Span, Uni<? extends T>> work) {
    return around(() -> work.apply(this));
  }

  default Span child(String name) {
    return this;
  }

  /** The headers with this span in place of the one that they carry. */
  default List<Header> writeTo(List<Header> headers) {
    return headers;
  }

  /**
   * @param offset negative when it isn't known
   */
  default void onStored(int partition, long offset) {}

  default void onFailure(Throwable failure) {}

  default void end() {}
}
