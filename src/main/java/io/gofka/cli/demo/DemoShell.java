package io.gofka.cli.demo;

import io.gofka.chaos.demo.DemoPlan;
import io.gofka.chaos.demo.FileDemoFolder;
import io.gofka.chaos.demo.FreePorts;
import io.gofka.chaos.demo.PortTakenException;
import io.gofka.chaos.demo.ProcessesShell;
import io.gofka.chaos.traffic.ShopShell;
import io.gofka.cli.ServerRunner;
import io.gofka.common.Loggers;
import io.gofka.common.OperatingSystem;
import io.gofka.node.GofkaNode;
import io.gofka.node.StartException;
import io.gofka.node.config.NodeConfigReader;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Everything that a demo needs: its folder, the processes of its nodes, and in this process the
 * visualizer and the clients of the shop. {@link #close} leaves nothing.
 */
final class DemoShell implements AutoCloseable {
  private static final Logger LOG = Loggers.of(DemoShell.class);

  private static final long PAGE_SECONDS = 180;
  private static final long CLEAN_END_SECONDS = 8;

  private final Optional<Path> data;
  private FileDemoFolder folder;
  private ProcessesShell processes;
  private Future<GofkaNode> visualizer = Future.failedFuture("not started");
  private Optional<ShopShell> shop = Optional.empty();
  private volatile boolean ending;
  private boolean ended;

  /**
   * @param data folder for data that is kept
   */
  DemoShell(Optional<Path> data) {
    this.data = data;
  }

  /**
   * Starts all nodes side by side.
   *
   * @param planning chooses ports
   * @throws IOException or IllegalStateException, with a message for the user
   */
  synchronized DemoPlan start(Function<FreePorts, DemoPlan> planning)
      throws IOException, InterruptedException {
    if (ending) {
      throw new IllegalStateException("The demo was stopped before it began.");
    }
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    FileDemoFolder.deleteAbandoned(temporary);
    folder =
        data.isPresent() ? FileDemoFolder.kept(data.get()) : FileDemoFolder.temporary(temporary);
    DemoPlan plan = planning.apply(new FreePorts(DemoShell::isFree));
    processes = new ProcessesShell(plan, folder, NodeCommand.java(), ServerRunner.READY_MARK);
    processes.start();
    Path home = Files.createDirectories(folder.path().resolve(DemoPlan.VISUALIZER));
    Path config =
        Files.writeString(home.resolve("node.yaml"), plan.visualizerYaml(home.resolve("data")));
    visualizer = GofkaNode.start(NodeConfigReader.read(Optional.of(config), Map.of()), processes);
    return plan;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  /** Waits until the dashboard can be opened. */
  GofkaNode awaitPage() throws InterruptedException {
    try {
      return visualizer
          .toCompletionStage()
          .toCompletableFuture()
          .get(PAGE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof StartException refused) {
        throw refused.isPortInUse()
            ? new PortTakenException(refused.getMessage())
            : new IllegalStateException(refused.getMessage(), refused);
      }
      throw new IllegalStateException("The dashboard did not start", failed.getCause());
    } catch (TimeoutException late) {
      throw new IllegalStateException(
          "The dashboard did not start within " + PAGE_SECONDS + " s.", late);
    }
  }

  /** Waits until all brokers and controllers serve clients. */
  void awaitCluster() throws InterruptedException {
    processes.awaitReady();
  }

  synchronized void startShop(DemoPlan plan) {
    if (!ending) {
      shop = Optional.of(ShopShell.start(plan.bootstrap()));
    }
  }

  @Override
  public void close() {
    ending = true;
    end();
  }

  private synchronized void end() {
    if (ended) {
      return;
    }
    ended = true;
    try {
      // Windows deletes no folder in which the visualizer has a file open.
      if (data.isPresent() || OperatingSystem.isWindows()) {
        stopVisualizer();
      }
      if (processes != null) {
        processes.close();
      }
      if (folder != null) {
        folder.close();
      }
    } catch (IOException failure) {
      LOG.error("{} can't be deleted; the next demo tries again", folder.path(), failure);
    }
  }

  /**
   * Its producers and consumers and the shop's come to an end; without them, the brokers stop
   * sooner.
   */
  void stopVisualizer() {
    if (!visualizer.succeeded()) {
      return;
    }
    Future<?> clients = shop.map(ShopShell::close).orElseGet(Future::succeededFuture);
    try {
      Future.join(clients, visualizer.result().stop())
          .toCompletionStage()
          .toCompletableFuture()
          .get(CLEAN_END_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException unclean) {
      LOG.debug("The dashboard didn't stop cleanly", unclean);
    } catch (InterruptedException halted) {
      Thread.currentThread().interrupt();
    }
  }
}
