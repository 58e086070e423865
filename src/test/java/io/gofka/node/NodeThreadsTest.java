package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.common.internals.Contexts;
import io.gofka.common.internals.Deployments;
import io.gofka.common.internals.VertxWarnings;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeThreadsTest {
  private final Vertx vertx = GofkaNode.makeVertx();
  private final Context loop = Contexts.create(vertx);
  private final Context other = Contexts.create(vertx);
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final Promise<Void> begun = Promise.promise();
  private final NodeWarnings warnings = new NodeWarnings();

  /** Tests hold loops up, for longer on a busy machine. */
  @BeforeEach
  void allowLongEvents() {
    VertxWarnings.onLongEvent(vertx, event -> {});
  }

  @AfterEach
  void nothingIsLogged() {
    released.complete(null);
    warnings.close();
    assertEquals(List.of(), warnings.lines());
  }

  private String block() {
    begun.complete();
    released.join();
    return "late";
  }

  private void releaseWhileVertxCloses() throws Exception {
    await(begun.future());
    Promise<Void> closed = Promise.promise();
    loop.runOnContext(now -> vertx.close().onComplete(closed));
    Await.until("the loops are told to end", Contexts.eventLoop(loop)::isShuttingDown);
    released.complete(null);
    await(closed.future());
  }

  @Test
  void resultOfALateWorkerArrivesAndBeginsNoFurtherWork() throws Exception {
    Promise<String> result = Promise.promise();
    Promise<Void> further = Promise.promise();
    loop.executeBlocking(this::block)
        .onSuccess(late -> loop.executeBlocking(further::tryComplete, false))
        .onComplete(result);

    releaseWhileVertxCloses();

    assertEquals("late", result.future().result());
    assertFalse(further.future().isComplete());
  }

  @Test
  void poolOfAStoppedVerticleBeginsNoWork() throws Exception {
    Context verticle = await(Deployments.open(loop));
    WorkerExecutor pool = Contexts.callAs(verticle, () -> vertx.createSharedWorkerExecutor("own"));
    await(vertx.undeploy(verticle.deploymentID()));
    await(Contexts.succeeded(loop).map("the undeployment's turn is over"));
    System.gc();

    Contexts.runAs(verticle, () -> pool.executeBlocking(begun::tryComplete));
    Contexts.runAs(
        verticle,
        () -> vertx.createSharedWorkerExecutor("late").executeBlocking(begun::tryComplete));

    await(vertx.close());
    assertFalse(begun.future().isComplete());
  }

  @Test
  void loopThatIsHeldUpStillTalksToTheOtherLoops() throws Exception {
    CountDownLatch hops = new CountDownLatch(100);
    other.runOnContext(
        now -> {
          block();
          hop(hops);
        });

    releaseWhileVertxCloses();

    assertEquals(0, hops.getCount());
  }

  private void hop(CountDownLatch hops) {
    hops.countDown();
    if (hops.getCount() > 0) {
      (Contexts.isOn(loop) ? other : loop).runOnContext(next -> hop(hops));
    }
  }

  @Test
  @InCi
  void workerThatWaitsIsInterruptedAndTimersDoNotDelayTheEnd() throws Exception {
    Promise<Void> result = Promise.promise();
    vertx.setPeriodic(1, tick -> loop.executeBlocking(() -> "periodic", false));
    loop.executeBlocking(
            () -> {
              begun.complete();
              return released.get();
            })
        .onComplete(result);
    await(begun.future());

    await(vertx.close());

    assertInstanceOf(InterruptedException.class, result.future().cause());
  }
}
