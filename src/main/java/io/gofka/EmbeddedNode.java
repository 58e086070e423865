package io.gofka;

import io.gofka.common.Loggers;
import io.gofka.node.GofkaNode;
import io.gofka.node.RunningNode;
import io.gofka.node.StartException;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;

/**
 * A node inside another program. It never ends the process, has no shutdown hook, and logs with
 * whatever the program has behind SLF4J.
 *
 * <pre>{@code
 * Map<String, String> settings =
 *     Map.of("server.data_dir", "/var/lib/orders", "kafka.listeners", "PLAINTEXT://127.0.0.1:0");
 * try (EmbeddedNode node = EmbeddedNode.start(settings)) {
 *   producerConfig.put("bootstrap.servers", node.bootstrapServers());
 *   ...
 * }
 * }</pre>
 */
public final class EmbeddedNode implements AutoCloseable {
  private final RunningNode node;

  private EmbeddedNode(RunningNode node) {
    this.node = node;
  }

  /**
   * Starts a node, and returns when it serves clients. The environment variables of the process are
   * not read.
   *
   * @param settings by the names that they have in a configuration file, with dots: {@code
   *     server.data_dir}, {@code kafka.num.partitions}
   * @throws ConfigMistakesException when settings are wrong; its message names all of them
   * @throws StartException when something else prevents the start that a person can change, for
   *     example a port or a directory that is in use
   */
  public static EmbeddedNode start(Map<String, String> settings) throws InterruptedException {
    return start(NodeConfigReader.read(settings));
  }

  /** The same with a configuration file. */
  public static EmbeddedNode start(Path configFile) throws InterruptedException {
    return start(NodeConfigReader.read(configFile));
  }

  private static EmbeddedNode start(NodeConfig config) throws InterruptedException {
    Logger log = Loggers.of(EmbeddedNode.class);
    config.notes().forEach(log::warn);
    config.interpretations().forEach(log::info);
    CompletableFuture<GofkaNode> starting =
        GofkaNode.start(config).toCompletionStage().toCompletableFuture();
    try {
      return new EmbeddedNode(starting.get());
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof StartException refused) {
        throw refused;
      }
      throw new IllegalStateException(
          "The node did not start, which is a bug of Gofka", failed.getCause());
    } catch (InterruptedException interrupted) {
      var _ = starting.thenAccept(GofkaNode::stop); // Nobody else could.
      throw interrupted;
    }
  }

  /** The value that Kafka clients need for {@code bootstrap.servers}. */
  public String bootstrapServers() {
    return String.join(",", node.bootstrapAddresses());
  }

  /** Completes with the reason when the node can't go on, and has to be closed. */
  public CompletionStage<String> broken() {
    return node.broken().toCompletionStage();
  }

  /**
   * Stops the node, and returns when its data is in a clean state.
   *
   * @throws IllegalStateException when it did not stop cleanly, as when a disk hangs for a minute;
   *     no data is lost
   */
  @Override
  public void close() {
    try {
      node.stop().toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException failed) {
      throw new IllegalStateException("The node did not stop cleanly", failed.getCause());
    }
  }
}
