package io.gofka.node;

import io.vertx.core.Future;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A node that has started. */
public interface RunningNode {
  /** Whether it is a broker; a controller only serves Kafka's tools with --bootstrap-controller. */
  boolean isBroker();

  /** Addresses for clients, at least one {@code host:port}. */
  List<String> bootstrapAddresses();

  /** Address of the dashboard; empty when this node doesn't serve it. */
  default Optional<URI> page() {
    return Optional.empty();
  }

  /** Completes with the reason, as a sentence, when the node has failed and must be stopped. */
  Future<String> broken();

  /**
   * Completes when a stop that was announced at {@code /health/before-stop} harms no other node,
   * and at once for any other stop. The node works as usual meanwhile. Never fails.
   */
  default Future<Void> awaitTurnToStop() {
    return Future.succeededFuture();
  }

  /**
   * Refuses new requests, completes those in progress, and leaves the data in a clean state. Fails
   * if that takes too long.
   */
  Future<Void> stop();
}
