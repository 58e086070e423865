package io.gofka.system.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.support.TestRun;
import io.gofka.system.process.LogAudit.Limits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogAuditTest {
  private static final String OWN_CODE = "io.gofka.log.shard.LogShard.onChange";
  private static final String PARK = "java.util.concurrent.locks.LockSupport.park";

  private Limits limits = Limits.NONE;

  private void audit(int heldMs, int computedMs, String... frames) {
    var log = new StringBuilder("WARN Thread loop-0 has been blocked for " + heldMs + " ms");
    log.append(", time limit is 200 ms; it computed for ").append(computedMs).append(" ms\n");
    log.append("io.vertx.core.VertxException: Thread blocked\n");
    for (String frame : frames) {
      log.append("\tat ").append(frame).append("(Unknown Source)\n");
    }
    LogAudit.check(log.toString(), List.of(), Path.of("node.log"), limits);
  }

  @Test
  void loopInABlockingCallIsAtFault() {
    assertThrows(AssertionError.class, () -> audit(210, 1, "sun.nio.ch.FileChannelImpl.force"));
    assertThrows(AssertionError.class, () -> audit(210, 1, PARK, "CompletableFuture.join"));
    assertThrows(AssertionError.class, () -> audit(210, 1, "Inet6AddressImpl.lookupAllHostAddr"));
    assertThrows(AssertionError.class, () -> audit(210, 1, "java.lang.Object.wait"));
    assertThrows(AssertionError.class, () -> audit(210, 1, "java.lang.Thread.sleep"));
    assertThrows(AssertionError.class, () -> audit(210, 1, "java.lang.ProcessImpl.waitFor"));
    assertThrows(AssertionError.class, () -> audit(210, 1, "sun.nio.ch.NioSocketImpl.read"));
  }

  @Test
  void slowMachineFailsNoTest() {
    assertDoesNotThrow(() -> audit(20_000, 20_000, OWN_CODE));
    assertDoesNotThrow(() -> audit(620, 2, PARK, "java.util.concurrent.locks.ReentrantLock.lock"));
    assertDoesNotThrow(() -> audit(620, 2, PARK, "RunnerClassLoader.loadClass"));
  }

  @Test
  void onlyTheLongRunJudgesByTime() {
    assertEquals(
        TestRun.CURRENT == TestRun.LONG ? Limits.BESIDE_OTHER_TESTS : Limits.NONE,
        Limits.current());
  }

  @Test
  void longRunBoundsOnlyProcessorTimeBesideOtherTests() {
    limits = Limits.BESIDE_OTHER_TESTS;
    assertDoesNotThrow(() -> audit(20_000, 1_999, OWN_CODE));
    assertThrows(AssertionError.class, () -> audit(2_000, 2_000, OWN_CODE));
  }

  @Test
  void longRunAlsoBoundsRealTimeInATestThatRunsAlone() {
    limits = Limits.ALONE;
    assertDoesNotThrow(() -> audit(1_999, 499, OWN_CODE));
    assertThrows(AssertionError.class, () -> audit(510, 500, OWN_CODE));
    assertThrows(AssertionError.class, () -> audit(2_000, 1, OWN_CODE));
  }

  @Test
  void warningOfVertxItselfStaysOnlyWithABlockingCall() {
    String warning = "WARN Thread Thread[loop-0,5,main] has been blocked for 2345 ms";
    assertEquals("WARN other", LogAudit.withoutDelays(warning + "\nWARN other"));
    for (String separator : List.of(": ", "\n", "\n\n")) {
      String start = warning + separator + "io.vertx.core.VertxException: Thread blocked\n\tat ";
      assertEquals("WARN other", LogAudit.withoutDelays(start + OWN_CODE + "()\nWARN other"));
      assertEquals(start + PARK + "()", LogAudit.withoutDelays(start + PARK + "()"));
    }
  }
}
