package io.gofka.streams.instance;

import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.streams.access.Threads;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/** Logs one line a minute for each subject, however many tasks have it. */
final class Warnings {
  private static final Logger LOG = Loggers.of(Warnings.class);
  private static final long EVERY_MS = 60_000;

  private final String application;
  private final Threads threads;
  private final Map<Object, WarningInterval> intervals = new HashMap<>();

  Warnings(String application, Threads threads) {
    this.application = application;
    this.threads = threads;
  }

  /**
   * @param subject one of a fixed number of constants or operators
   */
  void warn(Object subject, String text, Optional<Throwable> cause) {
    if (isDue(subject)) {
      LOG.warn(application + ": " + text, cause.orElse(null));
    }
  }

  /** For a caller that warns only once. */
  void warnNow(String text) {
    LOG.warn("{}: {}", application, text);
  }

  void inform(Object subject, String text) {
    if (isDue(subject)) {
      LOG.info("{}: {}", application, text);
    }
  }

  private boolean isDue(Object subject) {
    return intervals
        .computeIfAbsent(subject, first -> new WarningInterval(EVERY_MS))
        .tryBegin(threads.now().nowMs());
  }
}
