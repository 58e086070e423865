package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.internals.Contexts;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import io.netty.util.concurrent.EventExecutor;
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

@InCi
class StopUnderLoadTest {
  private static final int MAX_HOLD_MS = 7;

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
  void nodeWithALoopHeldUpStopsWithoutAWarning(int round) {
    load.awaitProgress();
    holdUpALoop(round);
    try (NodeWarnings warnings = new NodeWarnings()) {
      NODE.stop();

      assertEquals(List.of(), warnings.lines());
    } finally {
      NODE.start();
    }
  }

  /** The loop lags behind the other loops at each step of the stop. */
  private static void holdUpALoop(int round) {
    List<EventExecutor> loops = new ArrayList<>();
    Contexts.eventLoop(Contexts.create(NODE.running().vertx())).parent().forEach(loops::add);
    long holdNanos = TimeUnit.MILLISECONDS.toNanos(1 + round % MAX_HOLD_MS);
    loops
        .get(round % loops.size())
        .scheduleWithFixedDelay(
            () -> LockSupport.parkNanos(holdNanos), 0, 200, TimeUnit.MICROSECONDS);
  }
}
