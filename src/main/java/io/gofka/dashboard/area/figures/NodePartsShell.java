package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.NetworkAddresses.NodeParts;
import io.gofka.platform.bus.Bus;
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
