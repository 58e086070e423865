package io.gofka.coordinator.share.partition;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gofka.common.Loggers;
import io.gofka.coordinator.share.partition.ShareSimulation.Records;
import io.gofka.support.Seeds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The promises of {@link ShareHistory} and {@link KeyOrderWorkload}, for many seeds. */
public class ShareSimulationTest {
  private final Logger logger = (Logger) Loggers.of(StateWritesShell.class);

  @BeforeEach
  void silenceTheFailedWrites() {
    logger.setLevel(Level.ERROR);
  }

  @AfterEach
  void restoreTheLog() {
    logger.setLevel(null);
  }

  @Test
  void noRecordIsLostOrDeliveredAgainstThePromises() {
    for (long seed : Seeds.of(1, 12, 7)) {
      new ShareSimulation(seed, 0, Records.WITHOUT_KEYS).run();
      new ShareSimulation(seed, 0, Records.WITH_AUTOMATIC_LETTERS).run();
      new ShareSimulation(seed, seed % 2 == 0 ? 700 : 9_000, Records.WITHOUT_KEYS).run();
    }
  }

  @Test
  void noRecordPassesAnUnfinishedRecordOfItsKey() {
    Seeds.of(2, 40, 8).forEach(ShareSimulationTest::runWithKeyOrder);
  }

  public static void runWithKeyOrder(long seed) {
    new ShareSimulation(seed, seed % 2 == 0 ? 0 : 700, Records.IN_KEY_ORDER).run();
  }
}
