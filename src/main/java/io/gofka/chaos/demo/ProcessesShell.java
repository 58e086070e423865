package io.gofka.chaos.demo;

import io.gofka.common.Clock;
import io.gofka.common.OperatingSystem;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileDisks;
import io.gofka.platform.disk.FileReserve;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Starts the nodes of a demo as processes, and ends all of them. */
public final class ProcessesShell implements Processes, AutoCloseable {
  /** Time for a clean end when the data is kept; killed nodes lose nothing, but start slower. */
  private static final long CLEAN_END_MS = 10_000;

  /** A node's data directory, in the node's folder. */
  private static final String DATA = "data";

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private final SortedMap<String, NodeProcessShell> nodes = new TreeMap<>();
  private final List<NodeProcessShell> brokers;
  private final boolean keepsData;
  private final Disk files;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          task -> {
            Thread thread = new Thread(task, "demo-processes");
            thread.setDaemon(true);
            return thread;
          });

  /**
   * Starts nothing yet.
   *
   * @param java command and options of a node's JVM, up to the jar
   * @param readyText what a node prints when it serves clients
   */
  public ProcessesShell(DemoPlan plan, FileDemoFolder folder, List<String> java, String readyText)
      throws IOException {
    keepsData = folder.isKept();
    files = FileDisks.LOCAL.disk(folder.path().toString(), FileReserve.none());
    for (DemoNode node : plan.nodes()) {
      Path home = Files.createDirectories(folder.path().resolve(node.name()));
      Path config = home.resolve("node.yaml");
      Files.writeString(config, plan.yaml(node, home.resolve(DATA)));
      List<String> command = new ArrayList<>(java);
      command.addAll(List.of("server", "--config", config.toString()));
      nodes.put(
          node.name(),
          new NodeProcessShell(
              node.name(),
              command,
              home.resolve("node.log"),
              readyText,
              !OperatingSystem.isWindows()));
    }
    brokers = plan.brokers().stream().map(node -> nodes.get(node.name())).toList();
  }

  /** Starts all nodes side by side. */
  public void start() throws IOException, InterruptedException {
    for (NodeProcessShell node : nodes.values()) {
      node.start();
    }
  }

  /**
   * Waits until all nodes serve clients.
   *
   * @throws IllegalStateException with a message for the user when one has ended
   */
  public void awaitReady() throws InterruptedException {
    for (NodeProcessShell node : nodes.values()) {
      node.awaitReady();
    }
  }

  @Override
  public SortedSet<String> names() {
    return Collections.unmodifiableSortedSet((SortedSet<String>) nodes.keySet());
  }

  @Override
  public State state(String node) {
    return find(node).state();
  }

  private NodeProcessShell find(String name) {
    NodeProcessShell node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException(
          "There is no node " + name + " in this demo, but " + String.join(", ", names()) + ".");
    }
    return node;
  }

  @Override
  public Future<Void> kill(String node) {
    return run(() -> find(node).kill());
  }

  @Override
  public Future<Void> loseDisk(String node) {
    return run(
        () -> {
          NodeProcessShell process = find(node);
          String lost = node + "/lost-" + UUID.randomUUID();
          synchronized (process) { // No start may find half of the files.
            process.kill();
            files.rename(node + "/" + DATA, lost);
          }
          files.delete(lost);
        });
  }

  @Override
  public Future<Void> pause(String node) {
    return run(() -> find(node).pause());
  }

  @Override
  public Future<Void> resume(String node) {
    return run(() -> find(node).resume());
  }

  @Override
  public Future<Void> restart(String node) {
    return run(
        () -> {
          find(node).start();
          find(node).awaitReady();
        });
  }

  private Future<Void> run(Step step) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    threads.execute(
        () -> {
          try {
            step.run();
            done.complete(null);
          } catch (IOException | RuntimeException failure) {
            done.completeExceptionally(failure);
          } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            done.completeExceptionally(ending);
          }
        });
    Context caller = Vertx.currentContext();
    return caller == null
        ? Future.fromCompletionStage(done)
        : Future.fromCompletionStage(done, caller);
  }

  /** Ends all nodes, and waits until they are gone. */
  @Override
  public void close() {
    try {
      if (keepsData) {
        end(brokers); // They can't stop cleanly without the controllers.
      }
      end(nodes.values());
    } catch (InterruptedException halted) {
      Thread.currentThread().interrupt();
    }
    threads.shutdownNow();
  }

  private void end(Collection<NodeProcessShell> some) throws InterruptedException {
    for (NodeProcessShell node : some) {
      node.beginEnd(keepsData);
    }
    long deadline = Clock.SYSTEM.nowMs() + (keepsData ? CLEAN_END_MS : 0);
    for (NodeProcessShell node : some) {
      node.awaitEnd(Math.max(0, deadline - Clock.SYSTEM.nowMs()));
    }
  }
}
