package io.gofka.cli;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Leaves out the client's log line for a broker's refusal that stops a consumer, because a command
 * prints that refusal itself. The consumer's other errors have a stack trace, and stay.
 */
final class ConsumerRefusalFilter extends Filter<ILoggingEvent> {
  private static final String CONSUMER = "io.gofka.client.consume.ConsumerEvents";

  @Override
  public FilterReply decide(ILoggingEvent event) {
    return event.getLoggerName().equals(CONSUMER) && event.getThrowableProxy() == null
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
