package io.gofka.dashboard.area.figures;

import io.gofka.bus.Bus;
import io.gofka.network.NetworkAddresses;
import io.gofka.network.NetworkAddresses.NodeParts;
import io.vertx.core.Future;

/** Asks once how many parts this node has. */
final class NodePartsShell {
  private final Bus bus;
  private Future<NodeParts> parts = Future.failedFuture("not asked yet");

  NodePartsShell(Bus bus) {
    this.bus = bus;
  }

  Future<NodeParts> get() {
    if (parts.failed()) {
      parts = bus.request(NetworkAddresses.NODE_PARTS, new NetworkAddresses.AskParts());
    }
    return parts;
  }
}
