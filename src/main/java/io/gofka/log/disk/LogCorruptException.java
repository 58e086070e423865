package io.gofka.log.disk;

import java.io.IOException;

/**
 * The files of a log contradict each other: records that were durable are missing or changed. If
 * that prevents opening or changing the log, the partition goes offline, and none of its files is
 * truncated or removed. If only a read fails, a scrub finds the damaged range for a repair.
 */
public final class LogCorruptException extends IOException {
  private static final long serialVersionUID = 1;

  public LogCorruptException(String message) {
    super(message);
  }
}
