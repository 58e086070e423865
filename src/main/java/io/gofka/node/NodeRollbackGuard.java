package io.gofka.node;

import io.gofka.metadata.node.RollbackGuardVerticle;
import io.gofka.node.recovery.FileRecoveryMarks;
import io.vertx.core.Future;
import java.util.Optional;

/** Runs the {@link RollbackGuardVerticle} on a broker. */
final class NodeRollbackGuard {
  private final NodeContext node;
  private final NodeDirectories directories;
  private volatile Optional<RollbackGuardVerticle> guard = Optional.empty();

  NodeRollbackGuard(NodeContext node, NodeDirectories directories) {
    this.node = node;
    this.directories = directories;
  }

  /** Before the node gets any metadata. */
  Future<Void> start() {
    if (!node.config().server().isBroker()) {
      return Future.succeededFuture();
    }
    guard =
        Optional.of(
            new RollbackGuardVerticle(
                node.bus(),
                FileRecoveryMarks.disksOf(directories.logDirs()),
                directories.metadata().identity()));
    return node.stages().control(guard.get()).recover(NodeRollbackGuard::refusal);
  }

  /** Completes when the broker may open its logs. */
  Future<Void> onRegistered(long brokerEpoch) {
    return guard.isEmpty()
        ? Future.succeededFuture()
        : node.stages()
            .loops()
            .callOnControlLoop(() -> guard.get().onRegistered(brokerEpoch))
            .recover(NodeRollbackGuard::refusal);
  }

  private static Future<Void> refusal(Throwable cause) {
    return Future.failedFuture(new StartException(cause.getMessage()));
  }
}
