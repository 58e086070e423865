package io.gofka.metadata.node;

import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ManualClock;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.AskToStop.Answer;
import io.gofka.metadata.command.AskToStop.Kind;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BeforeStopVerticleTest {
  private static final Answer WAIT = new Answer("broker 2 is about to stop");

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final ManualClock clock = new ManualClock();
  private final List<Kind> kinds = new CopyOnWriteArrayList<>();
  private final AtomicInteger asked = new AtomicInteger();

  /** Number of questions that are answered with {@link #WAIT}. */
  private volatile int refusals;

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(new BeforeStopVerticle(bus, "gofka-1", clock)));
    loop.run(() -> bus.serve(CommandAddresses.ASK_CONTROLLER, request -> answer(request.asked())));
    loop.run(
        () ->
            bus.serve(
                ImageAddresses.METADATA_IMAGE,
                query -> Future.succeededFuture(ClusterImage.EMPTY)));
  }

  private Future<CommandResult<?>> answer(Object question) {
    assertEquals("gofka-1", ((AskToStop) question).nodeId());
    kinds.add(((AskToStop) question).kind());
    Answer answer = asked.getAndIncrement() < refusals ? WAIT : Answer.GO;
    return Future.succeededFuture(new CommandResult<>(answer, 0));
  }

  private Answer ask(int maxWaitMs) throws Exception {
    return loop.run(
        () ->
            bus.request(CommandAddresses.BEFORE_STOP, new AskToStop.Await(maxWaitMs, Kind.PERMIT)));
  }

  @Test
  void nodeAsksUntilItMayStop() throws Exception {
    refusals = 1;
    assertEquals(Answer.GO, ask(Hang.NEVER_MS));
    assertEquals(2, asked.get());
  }

  private Future<Answer> advise() {
    return bus.request(
        CommandAddresses.BEFORE_STOP, new AskToStop.Await(Hang.NEVER_MS, Kind.ADVICE));
  }

  private Answer signal() throws Exception {
    return loop.run(() -> bus.request(CommandAddresses.STOPPING, new AskToStop.Stopping()));
  }

  @Test
  void signalAfterAnAdviceWaitsForThePermit() throws Exception {
    assertEquals(Answer.GO, loop.run(this::advise));
    refusals = 2;
    assertEquals(Answer.GO, signal());
    assertEquals(List.of(Kind.ADVICE, Kind.PERMIT, Kind.PERMIT), kinds);
  }

  @Test
  void anyOtherSignalWaitsForNothing() throws Exception {
    assertEquals(Answer.GO, signal());
    assertEquals(Answer.GO, loop.run(this::advise));
    clock.advance(LastAdvice.FOLLOWS_MS);
    assertEquals(Answer.GO, signal());
    assertEquals(List.of(Kind.ADVICE), kinds);
  }

  @Test
  void requestsForAdviceCrowdOutNoPermit() throws Exception {
    refusals = Integer.MAX_VALUE;
    loop.run(
        () -> {
          for (int i = 0; i < BeforeStopVerticle.MAX_WAITING; i++) {
            advise();
          }
          return Future.succeededFuture();
        });
    assertThrows(ApiException.class, () -> loop.run(this::advise));
    assertTrue(!ask(200).mayStop());
  }

  @Test
  void obstacleIsReportedWhenTheTimeIsOver() throws Exception {
    refusals = Integer.MAX_VALUE;
    // The second question shows that the node has the first answer.
    loop.begin(
        () ->
            bus.request(
                CommandAddresses.BEFORE_STOP, new AskToStop.Await(Hang.NEVER_MS, Kind.PERMIT)));
    Await.until("the node asks again", () -> asked.get() >= 2);
    assertEquals(WAIT, ask(200));
  }

  @Test
  void numberOfWaitingRequestsIsLimited() throws Exception {
    refusals = Integer.MAX_VALUE;
    List<Future<Answer>> waiting =
        loop.run(
            () -> {
              List<Future<Answer>> all = new ArrayList<>();
              for (int i = 0; i < BeforeStopVerticle.MAX_WAITING; i++) {
                all.add(
                    bus.request(
                        CommandAddresses.BEFORE_STOP,
                        new AskToStop.Await(Hang.NEVER_MS, Kind.PERMIT)));
              }
              return Future.succeededFuture(all);
            });
    ApiException refused = assertThrows(ApiException.class, () -> ask(Hang.NEVER_MS));
    assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, refused.errorCode());
    refusals = 0;
    assertEquals(Answer.GO, await(waiting.get(0)));
  }
}
