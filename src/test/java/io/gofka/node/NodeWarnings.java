package io.gofka.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.gofka.common.Loggers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects warnings, logged stack traces and uncaught exceptions until it is closed. */
final class NodeWarnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final Thread.UncaughtExceptionHandler former =
      Thread.getDefaultUncaughtExceptionHandler();

  NodeWarnings() {
    start();
    root.addAppender(this);
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> root.error("Uncaught", failure));
  }

  @Override
  protected void append(ILoggingEvent event) {
    String logger = event.getLoggerName();
    // The test's clients lose their broker, and a busy machine can hold any loop.
    if (logger.startsWith("org.apache.kafka")
        || logger.equals(Loggers.of(BlockedThreadLog.class).getName())) {
      return;
    }
    if (event.getLevel().isGreaterOrEqual(Level.WARN) || event.getThrowableProxy() != null) {
      lines.add(
          logger + " " + event + " " + ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void close() {
    Thread.setDefaultUncaughtExceptionHandler(former);
    root.detachAppender(this);
  }
}
