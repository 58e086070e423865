package io.gofka.support;

import org.junit.jupiter.api.Timeout;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Ends each test after {@link Hang#LONG_LIMIT}. A run with an option for seeds may take hours
 * instead.
 */
public final class WholeTestLimit implements LauncherSessionListener {
  @Override
  public void launcherSessionOpened(LauncherSession session) {
    boolean hasOwnSeeds =
        System.getProperties().stringPropertyNames().stream()
            .anyMatch(name -> name.contains(".sim."));
    if (!hasOwnSeeds) {
      System.getProperties()
          .putIfAbsent(
              Timeout.DEFAULT_TESTABLE_METHOD_TIMEOUT_PROPERTY_NAME,
              Hang.LONG_LIMIT.toSeconds() + " s");
    }
  }
}
