package io.gofka.platform.bus;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.Clock;
import io.gofka.node.TestVertx;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VertxLoopTest {
  private static final Pool BACKGROUND = Pool.background("removal", 1);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop thread = new TestLoop(vertx);
  private final CountDownLatch release = new CountDownLatch(1);
  private VertxLoop loop;

  @BeforeEach
  void open() throws Exception {
    loop =
        thread.run(
            () -> Future.succeededFuture(new VertxLoop(Vertx.currentContext(), bus, Clock.SYSTEM)));
  }

  private Future<String> work(Pool pool, Callable<String> work) {
    return thread.begin(
        () -> Future.future(done -> loop.work(pool, work, done::complete, done::fail)));
  }

  /** Occupies a thread until the test releases it. */
  private Future<String> block(Pool pool) throws Exception {
    Promise<Void> begun = Promise.promise();
    Future<String> ended =
        work(
            pool,
            () -> {
              begun.complete();
              release.await();
              return "released";
            });
    await(begun.future());
    return ended;
  }

  @Test
  void answerThatIsThereAtOnceComesAfterTheCall() throws Exception {
    Address<String, String> echo = new Address<>("test.echo");
    thread.run(() -> bus.serve(echo, Future::succeededFuture));

    String answer =
        thread.run(
            () -> {
              Promise<String> answered = Promise.promise();
              loop.ask(echo, "later", answered::complete, answered::fail);
              return answered.future().isComplete()
                  ? Future.succeededFuture("at once")
                  : answered.future();
            });

    assertEquals("later", answer);
  }

  @Test
  void resizedPoolEndsItsEarlierWork() throws Exception {
    Future<String> running = block(Pool.resizable("reads", 1));
    Future<String> waiting = work(Pool.resizable("reads", 1), () -> "waited");

    assertEquals("resized", await(work(Pool.resizable("reads", 2), () -> "resized")));
    release.countDown();

    assertEquals("released", await(running));
    assertEquals("waited", await(waiting));
  }

  @Test
  void closingWaitsForRunningBackgroundWorkAndDropsTheRest() throws Exception {
    Future<String> running = block(BACKGROUND);
    Future<String> waiting = work(BACKGROUND, () -> "too late");
    Future<Void> closed = thread.begin(loop::close);
    thread.run(Future::succeededFuture);
    assertFalse(closed.isComplete());

    release.countDown();
    await(closed);
    thread.run(Future::succeededFuture);

    assertEquals("released", await(running));
    assertFalse(waiting.isComplete());
  }

  @Test
  void closedLoopFiresNoTimer() throws Exception {
    assertEquals("done", await(work(BACKGROUND, () -> "done")));
    Promise<Void> fired = Promise.promise();

    thread.run(
        () -> {
          loop.after(1, fired::complete);
          return loop.close().compose(closed -> vertx.timer(2));
        });

    assertFalse(fired.future().isComplete());
  }
}
