package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.internals.Contexts;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileDisks;
import io.gofka.support.InCi;
import io.gofka.support.TestLoop;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@InCi
class NodeStopTest {
  @TempDir Path folder;
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @RegisterExtension
  final TestNode node =
      new TestNode()
          .with("server.address", "127.0.0.1")
          .with("server.port", Ports.free())
          .startedByTest();

  @AfterEach
  void release() {
    released.complete(null);
  }

  private GofkaNode start() {
    node.with("server.data_dir", folder).start();
    node.producer(Map.of("transactional.id", "stores-the-clean-stop")).initTransactions();
    return node.running();
  }

  private Future<Void> stopWithHungWorker(GofkaNode running) throws Exception {
    Context loop = Contexts.create(running.vertx());
    Promise<Void> begun = Promise.promise();
    loop.executeBlocking(
            () -> {
              begun.complete();
              return released.join();
            })
        .onComplete(needsItsLoop -> {});
    await(begun.future());
    Future<Void> stopped = running.stop();
    Await.until("only the worker is left", Contexts.eventLoop(loop)::isShuttingDown);
    return stopped;
  }

  private boolean isStoredAsClean() {
    return folder.resolve("clean-stop").toFile().length() > 0;
  }

  @Test
  void stopIsCleanOnlyAfterTheLastWorker() throws Exception {
    Future<Void> stopped = stopWithHungWorker(start());
    assertFalse(isStoredAsClean());

    released.complete(null);

    await(stopped);
    assertTrue(isStoredAsClean());
  }

  @Test
  void stopThatGivesUpFailsAndKeepsTheDirectoriesUntilTheWorkerEnds() throws Exception {
    GofkaNode running = start();
    try (NodeWarnings warnings = new NodeWarnings()) {
      Future<Void> stopped = stopWithHungWorker(running);

      running.giveUpStop();

      assertInstanceOf(TimeoutException.class, stopped.cause());
      assertThrows(RuntimeException.class, node::stop);
      assertFalse(isUnlocked());
      released.complete(null);
      Await.until("the directory is unlocked", this::isUnlocked);
      assertFalse(isStoredAsClean());
      assertEquals(List.of(), warnings.lines());
    }
    node.start();
  }

  private boolean isUnlocked() throws IOException {
    try {
      FileDisks.LOCAL.lock(folder.toString()).close();
      return true;
    } catch (Disks.LockedException locked) {
      return false;
    }
  }

  @Test
  void stopThatGivesUpOnAHungDiskClosesAllPorts() throws Exception {
    int port = Ports.free();
    node.with("server.port", port).with("kafka.controlled.shutdown.enable", false);
    GofkaNode running = start();
    Promise<Void> begun = Promise.promise();
    WorkerExecutor metadataDisk = running.vertx().createSharedWorkerExecutor("gofka-raft-log", 1);
    metadataDisk.executeBlocking(
        () -> {
          begun.complete();
          return released.join();
        });
    await(begun.future());
    EventLoop loop = Contexts.eventLoop(Contexts.create(running.vertx()));
    running.stop();

    running.giveUpStop();

    assertThrows(RuntimeException.class, node::stop);
    Await.until("Vert.x is closed", loop::isShuttingDown);
    assertThrows(
        IOException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    released.complete(null);
    Await.until("the directory is unlocked", this::isUnlocked);
    assertFalse(isStoredAsClean());
    node.start();
  }

  @Test
  void killDuringTheStartLogsNothingAndFreesThePorts() throws Exception {
    try (TestNode starting = TestNode.inMemory().with("http.port", Ports.free());
        NodeWarnings warnings = new NodeWarnings()) {
      for (int headStartMs = 0; headStartMs < 40; headStartMs += 2) {
        Future<GofkaNode> start = starting.launch();
        await(start.timeout(headStartMs, TimeUnit.MILLISECONDS).otherwiseEmpty());
        starting.kill();
        await(start.otherwiseEmpty());
      }
      starting.start();

      assertEquals(List.of(), warnings.lines());
    }
  }

  @Test
  void openAndLaterRequestsFromOutsideFail() throws Exception {
    GofkaNode running = node.start().running();
    await(running.bus().withdraw(ReportAddresses.DASHBOARD_CALL));
    new TestLoop(running.vertx())
        .run(
            () ->
                running
                    .bus()
                    .serve(ReportAddresses.DASHBOARD_CALL, call -> Future.future(never -> {})));
    Future<JsonObject> open = running.ask("clock", new JsonObject());

    node.stop();

    assertTrue(open.failed());
    assertTrue(running.ask("clock", new JsonObject()).failed());
  }
}
