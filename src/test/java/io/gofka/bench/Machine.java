package io.gofka.bench;

import java.time.LocalDate;
import java.time.ZoneOffset;

/** What the figures depend on, apart from the brokers. */
final class Machine {
  private Machine() {}

  static String describe() {
    return LocalDate.now(ZoneOffset.UTC)
        + ", "
        + System.getProperty("os.name")
        + " "
        + System.getProperty("os.version")
        + ", "
        + Runtime.getRuntime().availableProcessors()
        + " processors, Java "
        + System.getProperty("java.version")
        + ", TCP "
        + TestHosts.CONGESTION_CONTROL;
  }
}
