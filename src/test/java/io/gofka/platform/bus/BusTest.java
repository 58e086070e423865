package io.gofka.platform.bus;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.internals.Deployments;
import io.gofka.common.tls.LogLines;
import io.gofka.node.TestVertx;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.impl.MessageConsumerImpl;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BusTest {
  private static final Address<String, Thread> WHO = new Address<>("test.who");

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final Context owner = newLoop();

  private Context newLoop() {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  private static <T> T on(Context context, Callable<Future<T>> action) throws Exception {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        v -> {
          try {
            action.call().onComplete(done);
          } catch (Exception failure) {
            done.fail(failure);
          }
        });
    return await(done.future());
  }

  /** The reply may have buffers that only the caller releases. */
  @Test
  void replyReachesAVerticleThatHasStopped() throws Exception {
    Promise<Thread> reply = Promise.promise();
    Promise<Thread> received = Promise.promise();
    on(owner, () -> bus.serve(WHO, asked -> reply.future()));
    Context caller = await(Deployments.open(newLoop()));
    on(caller, () -> Future.succeededFuture(bus.request(WHO, "").onComplete(received)));
    await(vertx.undeploy(caller.deploymentID()));

    reply.complete(Thread.currentThread());

    assertEquals(Thread.currentThread(), await(received.future()));
  }

  @Test
  void ownerWithdrawsAllItsAddressesAndNoOthers() throws Exception {
    BusHandlers handlers = new BusHandlers(bus);
    Function<String, Future<Thread>> who = asked -> Future.succeededFuture(Thread.currentThread());
    on(owner, () -> Future.all(handlers.serve(WHO.at(0), who), handlers.serve(WHO.at(1), who)));
    on(owner, handlers::withdraw);

    Thread successor = on(owner, () -> bus.serve(WHO.at(0), who).map(v -> Thread.currentThread()));
    on(owner, handlers::withdraw);

    assertEquals(successor, await(bus.request(WHO.at(0), "")));
    Throwable refused =
        await(bus.request(WHO.at(1), "").transform(done -> Future.succeededFuture(done.cause())));
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, ((ApiException) refused).errorCode());
  }

  @Test
  void requestIsAnsweredOnTheOwnersThread() throws Exception {
    Thread ownersThread =
        on(
            owner,
            () ->
                bus.serve(WHO, any -> Future.succeededFuture(Thread.currentThread()))
                    .map(v -> Thread.currentThread()));
    Context other = newLoop();

    assertSame(ownersThread, on(other, () -> bus.request(WHO, "")));
    assertNotSame(ownersThread, on(other, () -> Future.succeededFuture(Thread.currentThread())));
  }

  @Test
  void requestOnTheOwnersLoopIsACallInTheSameTurn() throws Exception {
    boolean answeredAtOnce =
        on(
            owner,
            () ->
                bus.serve(WHO, any -> Future.succeededFuture(Thread.currentThread()))
                    .map(v -> bus.request(WHO, "").isComplete()));
    assertEquals(true, answeredAtOnce);
  }

  @Test
  void refusalArrivesWithItsErrorCode() throws Exception {
    on(
        owner,
        () ->
            bus.serve(
                WHO,
                any -> {
                  throw new ApiException(ErrorCode.FENCED_LEADER_EPOCH, "epoch 3, not 2");
                }));
    assertRefused(ErrorCode.FENCED_LEADER_EPOCH, "epoch 3, not 2");
  }

  @Test
  void addressWithoutOwnerIsNotATimeout() throws Exception {
    assertRefused(ErrorCode.COORDINATOR_NOT_AVAILABLE, "test.who has no handler");
  }

  @Test
  void bugIsLoggedOnceFromAnyLoopAndARefusalNever() throws Exception {
    on(
        owner,
        () ->
            bus.serve(
                WHO,
                how ->
                    switch (how) {
                      case "thrown" -> throw new IllegalStateException();
                      case "later" ->
                          vertx
                              .timer(1)
                              .compose(due -> Future.failedFuture(new IllegalStateException()));
                      case "null" -> null;
                      default -> throw new ApiException(ErrorCode.INVALID_REQUEST, how);
                    }));
    for (Context caller : List.of(owner, newLoop())) {
      for (String how : List.of("thrown", "later", "null", "refused")) {
        try (LogLines lines = new LogLines(Bus.class)) {
          assertThrows(ExecutionException.class, () -> on(caller, () -> bus.request(WHO, how)));
          assertEquals(how.equals("refused") ? 0 : 1, lines.count("test.who failed"), how);
        }
      }
    }
  }

  @Test
  void messageOnItsWayToAWithdrawnHandlerIsDroppedWithoutAWarning() throws Exception {
    on(owner, () -> bus.serve(WHO, asked -> Future.succeededFuture()));
    try (LogLines ofVertx = new LogLines(MessageConsumerImpl.class);
        LogLines ofBus = new LogLines(Bus.class)) {
      on(
          owner,
          () -> {
            vertx.eventBus().send(WHO.name(), "late");
            return bus.withdraw(WHO);
          });
      on(owner, Future::succeededFuture); // Behind the message, since a loop keeps the order.

      assertEquals(0, ofVertx.count("consumer is not registered"));
      assertEquals(0, ofBus.count("discarded"));
    }
  }

  @Test
  void handlerAndCallerKeepTheirContextsOnASharedLoop() throws Exception {
    Address<String, Context> where = new Address<>("test.where");
    Context neighbour = ((ContextInternal) owner).toBuilder().build();
    on(owner, () -> bus.serve(where, any -> vertx.timer(1).map(due -> Vertx.currentContext())));

    assertEquals(
        List.of(owner, neighbour),
        on(
            neighbour,
            () -> bus.request(where, "").map(handler -> List.of(handler, Vertx.currentContext()))));
  }

  @Test
  void bugArrivesAsUnknownServerErrorFromAnyLoop() throws Exception {
    on(owner, () -> bus.serve(WHO, any -> Future.failedFuture(new IllegalStateException("bug"))));
    for (Context caller : List.of(owner, newLoop())) {
      var thrown =
          assertThrows(ExecutionException.class, () -> on(caller, () -> bus.request(WHO, "")));
      ApiException refused = assertInstanceOf(ApiException.class, thrown.getCause());
      assertEquals(ErrorCode.UNKNOWN_SERVER_ERROR, refused.errorCode());
      assertEquals("java.lang.IllegalStateException: bug", refused.getMessage());
    }
  }

  private record Patient(int maxWaitMs) implements WaitingRequest {}

  // A consumer group may take hours to rebalance.
  @Test
  void requestThatMayWaitLongOutlivesTheUsualTime() throws Exception {
    Vertx another = TestVertx.create();
    try {
      Bus hasty = new Bus(another, 50);
      Address<Object, String> slow = new Address<>("test.slow");
      Promise<String> answer = Promise.promise();
      on(another.getOrCreateContext(), () -> hasty.serve(slow, any -> answer.future()));
      Future<String> patient = hasty.request(slow, new Patient(Integer.MAX_VALUE));
      ExecutionException late =
          assertThrows(ExecutionException.class, () -> await(hasty.request(slow, "usual")));
      assertEquals(
          ErrorCode.REQUEST_TIMED_OUT,
          assertInstanceOf(ApiException.class, late.getCause()).errorCode());
      answer.complete("at last");
      assertEquals("at last", await(patient));
    } finally {
      await(another.close());
    }
  }

  @Test
  void addressHasOneOwner() throws Exception {
    on(owner, () -> bus.serve(WHO, any -> Future.succeededFuture()));
    assertThrows(
        ExecutionException.class,
        () -> on(owner, () -> bus.serve(WHO, any -> Future.succeededFuture())));
  }

  private void assertRefused(ErrorCode error, String message) {
    ExecutionException thrown =
        assertThrows(ExecutionException.class, () -> await(bus.request(WHO, "")));
    ApiException refused = assertInstanceOf(ApiException.class, thrown.getCause());
    assertEquals(error, refused.errorCode());
    assertEquals(message, refused.getMessage());
  }
}
