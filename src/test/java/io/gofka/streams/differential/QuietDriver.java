package io.gofka.streams.differential;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gofka.common.Loggers;
import io.gofka.streams.driver.Driver;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps thousands of warnings about late records out of the log. */
final class QuietDriver implements BeforeAllCallback, AfterAllCallback {
  private final Logger logger = (Logger) Loggers.of(Driver.class);

  @Override
  public void beforeAll(ExtensionContext context) {
    logger.setLevel(Level.ERROR);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    logger.setLevel(null);
  }
}
