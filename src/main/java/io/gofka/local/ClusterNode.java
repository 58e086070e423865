package io.gofka.local;

import io.gofka.common.TopicPartition;
import io.gofka.node.GofkaNode;
import io.gofka.node.Machine;
import io.gofka.node.config.NodeConfig;
import io.gofka.schema.Registry;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One node on a machine of its own, which can be killed and started again. Used by one thread at a
 * time.
 */
final class ClusterNode {
  private final NodeConfig config;
  private final Machine machine;

  /** The last start, from when its machine knows of it. */
  private CompletableFuture<Future<GofkaNode>> begun =
      CompletableFuture.completedFuture(Future.failedFuture("not started yet"));

  private boolean running;
  private Optional<Integer> registryPort = Optional.empty();

  ClusterNode(NodeConfig config, Machine machine) {
    this.config = config;
    this.machine = machine;
  }

  /**
   * Completes when it serves clients. Begins on a thread of its own, since an interrupt of the test
   * would otherwise close the files that are being opened.
   */
  CompletableFuture<GofkaNode> start() {
    running = true;
    CompletableFuture<Future<GofkaNode>> starting = new CompletableFuture<>();
    Thread starter =
        new Thread(
            () -> {
              try {
                starting.complete(GofkaNode.start(config, machine));
              } catch (RuntimeException | Error failure) {
                starting.completeExceptionally(failure);
              }
            },
            "gofka-start");
    starter.setDaemon(true);
    starter.start();
    begun = starting;
    return started();
  }

  /** Serves the schema registry at this port whenever it runs. */
  CompletableFuture<?> openRegistry(int port) {
    registryPort = Optional.of(port);
    return running ? started() : CompletableFuture.completedFuture(null);
  }

  private CompletableFuture<GofkaNode> started() {
    Optional<Integer> port = registryPort;
    return begun
        .thenCompose(Future::toCompletionStage)
        .thenCompose(
            node ->
                port.map(node::openRegistryPort)
                    .orElseGet(Future::succeededFuture)
                    .map(node)
                    .toCompletionStage());
  }

  /** The schema registry of a broker that has started. */
  Optional<Registry> registry() {
    return begun.join().result().registry();
  }

  boolean isRunning() {
    return running;
  }

  /** Whether its last start has succeeded, and it has neither ended nor failed since. */
  boolean isServing() {
    if (!running || !begun.isDone() || begun.isCompletedExceptionally()) {
      return false;
    }
    Future<GofkaNode> start = begun.join();
    return start.succeeded() && !start.result().broken().isComplete();
  }

  /** As {@code kill -9}, whatever it does; completes when nothing of it is left but its files. */
  CompletableFuture<Void> kill() {
    running = false;
    return end(machine::kill);
  }

  /** Completes when the files are complete and nothing else of it is left. */
  CompletableFuture<Void> stop() {
    running = false;
    return end(() -> begun.join().succeeded() ? begun.join().result().stop() : machine.kill());
  }

  /** Not before its machine knows of it: what begins later would go on. */
  private CompletableFuture<Void> end(Supplier<Future<Void>> ending) {
    return begun
        .handle((start, failed) -> ending.get().toCompletionStage())
        .thenCompose(ended -> ended);
  }

  /** Completes with whether the node had the record intact. The node must be running. */
  CompletableFuture<Boolean> damageRecord(TopicPartition partition, long offset) {
    return machine.damageRecord(partition, offset).toCompletionStage().toCompletableFuture();
  }

  /** The node must have ended. */
  void loseDisk() throws IOException {
    machine.loseDisk(config.server().dataDir());
  }

  /** Forgets its files, if they are in memory. It must have ended. */
  void forget() {
    machine.close();
  }
}
