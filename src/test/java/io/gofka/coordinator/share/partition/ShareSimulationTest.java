package io.gofka.coordinator.share.partition;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gofka.common.Loggers;
import io.gofka.support.Amount;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The promises of {@link ShareHistory}, for many seeds; {@code -Dgofka.seed} repeats one. */
class ShareSimulationTest {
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
    Long only = Long.getLong("gofka.seed");
    LongStream seeds =
        only == null ? LongStream.range(0, Amount.of(12, 3_000)) : LongStream.of(only);
    seeds.forEach(
        seed -> assertDoesNotThrow(new ShareSimulation(seed)::run, "-Dgofka.seed=" + seed));
  }
}
