package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * The k-th operation of the disk fails, for k from 1 to 2,000 (a build tries one in {@link
 * #STRIDE}): whatever was acknowledged as durable is served intact afterwards, everything is served
 * again once the fault is over, and only the partition with the fault is affected.
 */
@InCi
class ShardFaultTest {
  private static final int OPERATIONS = 2_000;
  private static final int STRIDE = Amount.of(29, 1);
  private static final List<Integer> JOURNALS =
      List.of(ShardFixture.NO_JOURNAL, ShardFixture.SMALL_JOURNAL, ShardFixture.LARGE_JOURNAL);

  private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.gofka.log");

  private static ResourceLeakDetector.Level leaks;

  private final long seed = Seeds.single(3);

  /**
   * Thousands of failures would be logged. The scenario counts references itself; the leak
   * detector's records of each buffer access would take ten times as long.
   */
  @BeforeAll
  static void beSilent() {
    leaks = ResourceLeakDetector.getLevel();
    ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.SIMPLE);
    LOG.setLevel(Level.toLevel(System.getProperty("gofka.fault.log"), Level.OFF));
  }

  @AfterAll
  static void speakAgain() {
    ResourceLeakDetector.setLevel(leaks);
    LOG.setLevel(null);
  }

  @Test
  void scenarioHasAsManyOperationsAsItIsSaidToHave() throws IOException {
    for (int journalBytes : JOURNALS) {
      long operations = ShardFaultScenario.operations(seed, journalBytes);
      assertTrue(operations >= OPERATIONS, () -> "only " + operations);
    }
  }

  /**
   * What fails once is the same to the log whatever the reason, but for a write of which a part is
   * on the disk.
   */
  @Test
  void noSingleFailureOfTheDiskLosesWhatWasAcknowledged() {
    int writes = 0;
    for (int k = 1; k <= OPERATIONS; k += STRIDE) {
      if (fail(k, Fault.EIO, false).hasFailedInWrite()) {
        fail(k, Fault.SHORT, false);
        writes++;
      }
    }
    assertTrue(writes > 0, "no write has failed");
  }

  /** Until space returns or the disk is repaired. */
  @Test
  void noLastingFailureOfTheDiskLosesWhatWasAcknowledged() {
    List<Fault> faults = List.of(Fault.values());
    for (int k = 1; k <= OPERATIONS; k += STRIDE) {
      fail(k, faults.get(k / STRIDE % faults.size()), true);
    }
  }

  @CanIgnoreReturnValue
  private ShardFaultScenario fail(int k, Fault fault, boolean lasting) {
    ShardFaultScenario scenario =
        new ShardFaultScenario(seed, k, JOURNALS.get(k % JOURNALS.size()));
    try {
      scenario.run(k, fault, lasting);
    } catch (IOException | RuntimeException | AssertionError failed) {
      throw new AssertionError(
          (lasting ? "lasting " : "single ") + fault + " at operation " + k, failed);
    }
    return scenario;
  }
}
