package io.gofka.node;

import static io.gofka.support.Hang.NEVER_MS;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StagesTest {
  private static final int DATA_LOOPS = 2;

  private final List<String> stopped = new CopyOnWriteArrayList<>();
  private Vertx vertx;
  private Stages stages;

  @BeforeEach
  void start() {
    vertx = TestVertx.forTest(EventLoops.options(DATA_LOOPS));
    stages = new Stages(EventLoops.of(vertx, DATA_LOOPS));
  }

  private VerticleBase part(String name, boolean stopsCleanly) {
    return new VerticleBase() {
      @Override
      public Future<?> stop() {
        stopped.add(name);
        return stopsCleanly ? Future.succeededFuture() : Future.failedFuture(name + " can't flush");
      }
    };
  }

  @Test
  void stagesStopInTheReverseOrderAndCleanly() throws Exception {
    await(stages.control(part("first", true)));
    await(stages.data(DATA_LOOPS + 1, shard -> part("second", true)));
    await(stages.control(part("third", true)));
    assertEquals(true, await(stages.stop()));
    assertEquals(List.of("third", "second", "second", "second", "first"), stopped);
  }

  @Test
  void timersAndListenersEndWithTheirVerticleButThoseOfTheNextStepStay() throws Exception {
    Promise<Long> ownTimer = Promise.promise();
    MessageConsumer<?>[] listener = new MessageConsumer<?>[1];
    Promise<Void> mayStart = Promise.promise();
    Future<Long> nextTimer =
        stages
            .control(
                context -> {
                  listener[0] = Bus.consumerOf(vertx.eventBus(), "news").handler(news -> {});
                  ownTimer.complete(vertx.setTimer(NEVER_MS, due -> {}));
                  return Future.fromCompletionStage(mayStart.future().toCompletionStage(), context);
                })
            .map(started -> vertx.setTimer(NEVER_MS, due -> {}));
    mayStart.complete();
    await(nextTimer);

    await(stages.stop());

    assertFalse(vertx.cancelTimer(await(ownTimer.future())));
    assertFalse(listener[0].isRegistered());
    assertTrue(vertx.cancelTimer(nextTimer.result()));
  }

  @Test
  void failedStartLeavesNoTimer() throws Exception {
    Promise<Long> timer = Promise.promise();
    Future<Void> start =
        stages.control(
            context -> {
              timer.complete(vertx.setTimer(NEVER_MS, due -> {}));
              throw new IllegalStateException("no start");
            });

    await(start.otherwiseEmpty());

    assertEquals("no start", start.cause().getMessage());
    assertFalse(vertx.cancelTimer(await(timer.future())));
  }

  @Test
  void verticleThatStartsDuringTheStopIsStopped() throws Exception {
    CompletableFuture<Void> released = new CompletableFuture<>();
    stages.loops().callOnControlLoop(() -> Future.succeededFuture(released.join()));
    Future<Void> start = stages.control(part("late", true));

    await(stages.stop());
    released.complete(null);

    await(start.otherwiseEmpty());
    assertTrue(start.failed());
    assertEquals(List.of("late"), stopped);
  }

  @Test
  void stagesBehindAHungStageKeepTheirWorkersWhenTheStopGivesUp() throws Exception {
    Promise<Object> filesClosed = Promise.promise();
    await(
        stages.control(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                Future<Object> work = Future.succeededFuture();
                for (int file = 0; file < 1_000; file++) {
                  work = work.compose(closed -> vertx.executeBlocking(Object::new));
                }
                return work.onComplete(filesClosed);
              }
            }));
    await(
        stages.control(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                return Future.future(never -> {});
              }
            }));
    NodeStop stop = new NodeStop(stages, vertx, /* directories= */ null);
    stop.begin(OptionalLong.empty());

    stop.giveUp(NEVER_MS);

    assertTrue(stop.ended().failed());
    await(filesClosed.future());
  }

  @Test
  void oneThatFailsToStopIsToldAndKeepsNobodyElseFromStopping() throws Exception {
    await(stages.control(part("first", true)));
    await(stages.data(2, shard -> part("second", shard == 0)));
    await(stages.control(part("third", true)));
    assertEquals(false, await(stages.stop()));
    assertEquals(List.of("third", "second", "second", "first"), stopped);
  }
}
