package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.internals.Contexts;
import io.gofka.support.Amount;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@InLongRuns
class StopUnderLoadTest {
  private static final int MAX_HOLD_MS = 7;

  /** How often Netty's own event loop cancels its timers while it ends. */
  private static final int TIMER_CANCELLATIONS = 3;

  @RegisterExtension
  static final TestNode NODE =
      new TestNode()
          .with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + Ports.free())
          .with("http.port", Ports.free())
          .with("kafka.offsets.topic.num.partitions", 2)
          .with("kafka.transaction.state.log.num.partitions", 2)
          .with("kafka.group.initial.rebalance.delay.ms", 0);

  private static ClientLoad load;

  @BeforeAll
  static void beginLoad() throws Exception {
    load = new ClientLoad(NODE);
  }

  @AfterAll
  static void endLoad() throws InterruptedException {
    load.end();
  }

  static IntStream rounds() {
    return IntStream.range(0, Amount.of(3, 6, 200));
  }

  @ParameterizedTest
  @MethodSource("rounds")
  void stopWaitsForALateWorkerAndLogsNoWarning(int round) throws Exception {
    load.awaitProgress();
    EventLoop loop = loopOf(round);
    Future<Void> lateWork = beginLateWork(loop);
    holdUp(loop, 1 + round % MAX_HOLD_MS);
    try (NodeWarnings warnings = new NodeWarnings()) {
      NODE.stop();

      assertEquals(List.of(), warnings.lines());
      assertTrue(lateWork.isComplete(), "The stop did not wait for the worker");
      assertNull(lateWork.cause());
    } finally {
      NODE.start();
    }
  }

  private static EventLoop loopOf(int round) {
    List<EventExecutor> loops = new ArrayList<>();
    Contexts.eventLoop(Contexts.create(NODE.running().vertx())).parent().forEach(loops::add);
    return (EventLoop) loops.get(round % loops.size());
  }

  /**
   * Begins work that is still in flight when the loop would end by itself. The clients' requests
   * rarely last that long, because a stop drains the connections first.
   *
   * @return completes when the loop has received the worker's result
   */
  private static Future<Void> beginLateWork(EventLoop loop) throws Exception {
    Promise<Void> begun = Promise.promise();
    Promise<Void> received = Promise.promise();
    Contexts.createOn(NODE.running().vertx(), loop)
        .<Void>executeBlocking(
            () -> {
              begun.complete();
              for (int i = 0; i < TIMER_CANCELLATIONS; i++) {
                awaitCancellationOfTimers(loop);
              }
              return null;
            })
        .onComplete(received);
    Hang.await(begun.future());
    return received.future();
  }

  /** Polls, because a worker that reacted at once would keep the loop alive with its next timer. */
  private static void awaitCancellationOfTimers(EventLoop loop) {
    var timer = loop.schedule(() -> {}, 1, TimeUnit.DAYS);
    Await.until("the loop cancels its timers", timer::isCancelled);
  }

  /** The loop lags behind the other loops while the verticles stop. */
  private static void holdUp(EventLoop loop, int holdMs) {
    long holdNanos = TimeUnit.MILLISECONDS.toNanos(holdMs);
    loop.scheduleWithFixedDelay(
        () -> LockSupport.parkNanos(holdNanos), 0, 200, TimeUnit.MICROSECONDS);
  }
}
