package io.gofka.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Leaves out the stack trace that a library logs when it hands a result to an ended event loop.
 *
 * <p>The event loops end last in a node's stop, when all records are on disk, and they don't wait
 * for each other. A loop that is still running can therefore reply to a loop that has ended.
 */
final class LateResultFilter extends TurboFilter {
  private LateResultFilter() {}

  /** To be called when the stop begins. In a running node, such a stack trace shows a fault. */
  static void install() {
    LateResultFilter filter = new LateResultFilter();
    filter.start();
    ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(filter);
  }

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] arguments,
      Throwable failure) {
    return MemoryWatch.isLateResult(failure) && !logger.getName().startsWith("io.gofka.")
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
