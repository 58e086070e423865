package io.gofka.common.tls;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gofka.common.Loggers;
import io.gofka.system.process.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Collects what a class logs, from any thread, until it is closed. */
public final class LogLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final Logger logger;

  public LogLines(Class<?> writer) {
    logger = (Logger) Loggers.of(writer);
    start();
    logger.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    lines.add(event.getFormattedMessage());
  }

  public long count(String part) {
    return lines.stream().filter(line -> line.contains(part)).count();
  }

  /** What a test does to get a line. */
  public interface Attempt {
    void run() throws Exception;
  }

  /** Repeats the attempt until such a line is written: a listener leaves out lines in a flood. */
  public void provoke(String part, Attempt attempt) {
    lines.clear();
    Await.until(
        () -> part + " in " + lines,
        () -> {
          if (count(part) == 0) {
            attempt.run();
          }
          return count(part) > 0;
        });
  }

  @Override
  public void close() {
    logger.detachAppender(this);
  }
}
