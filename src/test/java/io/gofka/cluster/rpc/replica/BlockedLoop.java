package io.gofka.cluster.rpc.replica;

import io.vertx.core.Context;
import java.util.concurrent.CompletableFuture;

/** An event loop that does nothing until it is released. */
final class BlockedLoop {
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  /** Returns when the loop is blocked. */
  BlockedLoop(Context context) {
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    context.runOnContext(
        v -> {
          blocked.complete(null);
          released.join();
        });
    blocked.join();
  }

  void release() {
    released.complete(null);
  }
}
