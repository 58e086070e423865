package io.gofka.client.consume;

import io.gofka.client.ConsumerStatus;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.client.value.Place;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A running consumer, of a group or a queue. Confined to the client's event loop, unless a method
 * says otherwise.
 */
interface Shell {
  ClusterAccess cluster();

  /** For any thread. */
  ConsumerObserver observer();

  /** Where handlers report, from any thread. */
  Consumer<Outcome> outcomes();

  /** Joins the group, once it is sure that dead letters have a place. */
  void begin(Handlers handlers, Handlers deadLetters);

  /** A subscriber asks for more. */
  void addHandlers(long more);

  /** May be called from any thread. */
  ConsumerStatus status();

  void pause();

  void resume();

  /**
   * Goes on from there. May be called from any thread.
   *
   * @throws IllegalStateException when this consumer has no position of its own
   */
  void seek(Place place);

  /**
   * Finishes what handlers have, for at most {@code maxMs}, acknowledges it, and leaves the group.
   *
   * @param failure why the consumer stops by itself
   */
  Future<Void> close(Optional<Throwable> failure, long maxMs);

  /** Fails when the consumer has stopped by itself. May be called from any thread. */
  Future<Void> closed();
}
