package io.gofka.cli;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.gofka.common.Printable;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.TimeZone;
import java.util.regex.Pattern;

/**
 * {@code 2026-01-31T12:34:56.789+01:00 INFO ClassName - message}, in local time. Not a Logback
 * pattern, because loading the classes for its date takes longer than the rest of logging.
 */
public final class ShortLayout extends LayoutBase<ILoggingEvent> {
  private static final long DAY_MS = 86_400_000;
  private static final int LEVEL_WIDTH = 5;

  private static final Pattern LOST_CONNECTION =
      Pattern.compile(
          "java\\.nio\\.channels\\..*|java\\.net\\..*|java\\.io\\.IOException"
              + "|io\\.netty\\.channel\\..*(IoException|ClosedChannelException)");

  private final TimeZone timeZone;

  public ShortLayout() {
    this(TimeZone.getDefault());
  }

  ShortLayout(TimeZone timeZone) {
    this.timeZone = timeZone;
  }

  @Override
  public String doLayout(ILoggingEvent event) {
    StringBuilder line = new StringBuilder(160);
    appendTime(line, event.getTimeStamp());
    String level = event.getLevel().toString();
    line.append(' ').append(level).append(" ".repeat(Math.max(0, LEVEL_WIDTH - level.length())));
    String logger = event.getLoggerName();
    line.append(' ').append(logger, logger.lastIndexOf('.') + 1, logger.length());
    line.append(" - ");
    line.append(Printable.of(event.getFormattedMessage()));
    IThrowableProxy thrown = event.getThrowableProxy();
    if (thrown == null) {
      return line.append(System.lineSeparator()).toString();
    }
    if (isLostConnection(logger, thrown)) {
      line.append(Printable.of(": " + thrown.getClassName() + ": " + thrown.getMessage()));
      return line.append(System.lineSeparator()).toString();
    }
    return line.append(System.lineSeparator())
        .append(Printable.withLayout(ThrowableProxyUtil.asString(thrown)))
        .toString();
  }

  /**
   * Libraries log a stack trace when a peer closes a connection at an unusual moment. That is no
   * bug, and the stack trace contains only the library.
   */
  private static boolean isLostConnection(String logger, IThrowableProxy thrown) {
    return !logger.startsWith("io.gofka.")
        && LOST_CONNECTION.matcher(thrown.getClassName()).matches();
  }

  private void appendTime(StringBuilder line, long timestampMs) {
    int offsetMs = timeZone.getOffset(timestampMs);
    line.append(LocalDate.ofEpochDay(Math.floorDiv(timestampMs + offsetMs, DAY_MS))).append('T');
    long localMs = Math.floorMod(timestampMs + offsetMs, DAY_MS);
    appendPadded(line, localMs / 3_600_000, 2);
    line.append(':');
    appendPadded(line, localMs / 60_000 % 60, 2);
    line.append(':');
    appendPadded(line, localMs / 1000 % 60, 2);
    line.append('.');
    appendPadded(line, localMs % 1000, 3);
    line.append(ZoneOffset.ofTotalSeconds(offsetMs / 1000).getId());
  }

  private static void appendPadded(StringBuilder line, long number, int digits) {
    String text = Long.toString(number);
    line.append("0".repeat(digits - text.length())).append(text);
  }
}
