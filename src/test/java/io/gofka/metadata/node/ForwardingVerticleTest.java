package io.gofka.metadata.node;

import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ManualClock;
import io.gofka.common.Principal;
import io.gofka.metadata.command.ActiveControllerFound;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AllocateProducerIdsResponse;
import io.gofka.support.Hang;
import io.gofka.support.HeldTimers;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ForwardingVerticleTest {
  private static final AllocateProducerIdsRequest ASKED =
      new AllocateProducerIdsRequest().brokerId(3);
  private static final AllocateProducerIdsResponse BLOCK =
      new AllocateProducerIdsResponse().producerIdStart(5_000).producerIdLen(1_000);
  private static final Principal ALICE = new Principal("User", "alice");
  private static final long OFFSET = 7;

  private final Vertx vertx = TestVertx.forTest();
  private final HeldTimers timers = new HeldTimers(vertx);
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final AtomicInteger asked = new AtomicInteger();
  private final ManualClock clock = new ManualClock();

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(new MetadataVerticle(bus)));
    var verticle = new ForwardingVerticle(bus, clock);
    await(
        vertx.deployVerticle(
            context -> {
              verticle.init(timers, context);
              return verticle.start();
            }));
  }

  private Future<AllocateProducerIdsResponse> ask() throws Exception {
    return loop.run(
        () ->
            Future.succeededFuture(
                ForwardingVerticle.ask(bus, Commands.ALLOCATE_PRODUCER_IDS, ASKED, ALICE)));
  }

  private ErrorCode errorWithin(int timeoutMs) throws Exception {
    return refusalWithin(timeoutMs).errorCode();
  }

  private ApiException refusalWithin(int timeoutMs) throws Exception {
    return assertThrows(
        ApiException.class, () -> loop.run(() -> ForwardingVerticle.ask(bus, request(timeoutMs))));
  }

  private static CommandRequest<AllocateProducerIdsRequest, AllocateProducerIdsResponse> request(
      int timeoutMs) {
    return new CommandRequest<>(Commands.ALLOCATE_PRODUCER_IDS, ASKED, ALICE, timeoutMs);
  }

  /** This node has heard of everything up to {@link #OFFSET}. */
  private void hear() throws Exception {
    ClusterImage image = ImageUpdate.apply(ClusterImage.EMPTY, OFFSET, List.of()).image();
    loop.run(
        () ->
            bus.request(
                ImageAddresses.METADATA_COMMITTED,
                new ImageChange(image, List.of(), List.of(), Set.of())));
  }

  private void answerThere(ErrorCode... refusals) throws Exception {
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.FORWARD_COMMAND,
                request -> {
                  assertEquals(ASKED, request.asked());
                  assertEquals(ALICE, request.principal());
                  int time = asked.getAndIncrement();
                  return time < refusals.length
                      ? Future.failedFuture(new ApiException(refusals[time], "not yet"))
                      : Future.succeededFuture(new CommandResult<>(BLOCK, OFFSET));
                }));
  }

  @Test
  void answerWaitsUntilThisNodeHasHeardOfTheChange() throws Exception {
    answerThere();
    Future<AllocateProducerIdsResponse> answer = ask();
    while (asked.get() == 0) {
      Thread.onSpinWait();
    }
    loop.run(() -> Future.succeededFuture()); // Whatever the answer leads to at once has happened.
    assertFalse(answer.isComplete());
    hear();
    assertEquals(BLOCK, await(answer));
  }

  @Test
  void activeControllerOfThisNodeIsAskedDirectly() throws Exception {
    hear();
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.CONTROLLER_COMMAND,
                request -> {
                  assertEquals(ALICE, request.principal());
                  return Future.succeededFuture(new CommandResult<>(BLOCK, OFFSET));
                }));
    assertEquals(BLOCK, await(ask()));
  }

  @Test
  void whatWasCertainlyNotDoneIsTriedAgain() throws Exception {
    hear();
    answerThere(ErrorCode.NOT_CONTROLLER, ErrorCode.NOT_CONTROLLER, ErrorCode.NOT_CONTROLLER);
    assertEquals(BLOCK, await(ask()));
    assertEquals(4, asked.get());
  }

  @Test
  void whatMayHaveBeenDoneIsNotTriedAgain() throws Exception {
    hear();
    answerThere(ErrorCode.REQUEST_TIMED_OUT);
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, errorWithin(Hang.NEVER_MS));
    assertEquals(1, asked.get());
  }

  @Test
  void refusalOfTheCommandIsHandedOn() throws Exception {
    answerThere(ErrorCode.BROKER_ID_NOT_REGISTERED);
    assertEquals(ErrorCode.BROKER_ID_NOT_REGISTERED, errorWithin(Hang.NEVER_MS));
  }

  @Test
  void askerLearnsWithinItsTimeThatNobodyIsThere() throws Exception {
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, errorWithin(100));
  }

  @Test
  void askerLearnsFromTheControllerHereWhyNoneIsActive() throws Exception {
    timers.hold();
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.CONTROLLER_COMMAND,
                request ->
                    Future.failedFuture(
                        new ApiException(ErrorCode.NOT_CONTROLLER, "n2 and n3 are missing"))));
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.FORWARD_COMMAND,
                request -> {
                  clock.advance(request.timeoutMs());
                  timers.release();
                  return Future.failedFuture(
                      new ApiException(ErrorCode.NOT_CONTROLLER, "nobody was found in time"));
                }));
    String told = refusalWithin(100).getMessage();
    assertTrue(told.endsWith("n2 and n3 are missing"), told);
  }

  /** The pause between two tries never ends. */
  @Test
  void newControllerIsAskedAtOnce() throws Exception {
    timers.hold();
    hear();
    ErrorCode[] refusals = new ErrorCode[200];
    Arrays.fill(refusals, ErrorCode.NOT_CONTROLLER);
    answerThere(refusals);
    Future<AllocateProducerIdsResponse> answer = ask();
    while (!answer.isComplete()) {
      loop.run(
          () -> {
            bus.announce(CommandAddresses.ACTIVE_CONTROLLER_FOUND, new ActiveControllerFound("n2"));
            return Future.succeededFuture();
          });
    }
    assertEquals(BLOCK, await(answer));
    assertEquals(201, asked.get());
  }

  @Test
  void onlySoManyCommandsAreOnTheirWayAtATime() throws Exception {
    List<Promise<CommandResult<?>>> unanswered = new ArrayList<>();
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.FORWARD_COMMAND,
                request -> {
                  Promise<CommandResult<?>> answer = Promise.promise();
                  unanswered.add(answer);
                  asked.incrementAndGet();
                  return answer.future();
                }));
    loop.run(
        () -> {
          for (int i = 0; i < ForwardingVerticle.MAX_FORWARDED; i++) {
            ForwardingVerticle.ask(bus, request(Hang.NEVER_MS));
          }
          return Future.succeededFuture();
        });
    while (asked.get() < ForwardingVerticle.MAX_FORWARDED) {
      Thread.onSpinWait();
    }
    assertEquals(ErrorCode.THROTTLING_QUOTA_EXCEEDED, errorWithin(Hang.NEVER_MS));
    loop.run(
        () -> {
          unanswered.remove(0).fail(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "gone"));
          return Future.succeededFuture();
        });
    Future<?> next =
        loop.run(() -> Future.succeededFuture(ForwardingVerticle.ask(bus, request(Hang.NEVER_MS))));
    while (asked.get() == ForwardingVerticle.MAX_FORWARDED) {
      assertFalse(next.isComplete());
    }
  }

  /** Others could do nothing else on a node that is late with its metadata. */
  @Test
  void commandThatWaitsForTheMetadataOfThisNodeIsNotOnItsWayAnyMore() throws Exception {
    answerThere();
    loop.run(
        () -> {
          for (int i = 0; i < ForwardingVerticle.MAX_FORWARDED; i++) {
            ForwardingVerticle.ask(bus, request(Hang.NEVER_MS));
          }
          return Future.succeededFuture();
        });
    while (asked.get() < ForwardingVerticle.MAX_FORWARDED) {
      Thread.onSpinWait();
    }
    Future<AllocateProducerIdsResponse> next = ask();
    hear();
    assertEquals(BLOCK, await(next));
  }
}
