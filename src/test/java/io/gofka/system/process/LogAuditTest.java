package io.gofka.system.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.support.TestRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogAuditTest {
  private static final String OWN_CODE = "io.gofka.log.shard.LogShard.onChange";
  private static final String PARK = "java.util.concurrent.locks.LockSupport.park";

  private TestRun run = TestRun.CI;

  private void audit(int heldMs, int computedMs, String... frames) {
    var log = new StringBuilder("WARN Thread loop-0 has been blocked for " + heldMs + " ms");
    log.append(", time limit is 200 ms; it computed for ").append(computedMs).append(" ms\n");
    log.append("io.vertx.core.VertxException: Thread blocked\n");
    for (String frame : frames) {
      log.append("\tat ").append(frame).append("(Unknown Source)\n");
    }
    LogAudit.check(log.toString(), List.of(), Path.of("node.log"), run);
  }

  @Test
  void loopThatWaitsOrComputesIsAtFault() {
    assertThrows(AssertionError.class, () -> audit(210, 1, "sun.nio.ch.FileChannelImpl.force"));
    assertThrows(AssertionError.class, () -> audit(210, 1, PARK, "CompletableFuture.join"));
    assertThrows(AssertionError.class, () -> audit(210, 1, "Inet6AddressImpl.lookupAllHostAddr"));
    assertThrows(AssertionError.class, () -> audit(510, 500, OWN_CODE));
  }

  @Test
  void loopThatStandsForTwoSecondsIsAtFaultInTheLongRunOnly() {
    assertDoesNotThrow(() -> audit(20_000, 1, OWN_CODE));
    run = TestRun.LONG;
    assertDoesNotThrow(() -> audit(1_999, 1, OWN_CODE));
    assertThrows(AssertionError.class, () -> audit(2_000, 1, OWN_CODE));
  }

  @Test
  void loopThatTheMachineHeldUpIsNot() {
    assertDoesNotThrow(() -> audit(1_300, 40, OWN_CODE));
    assertDoesNotThrow(() -> audit(620, 2, PARK, "java.util.concurrent.locks.ReentrantLock.lock"));
  }
}
