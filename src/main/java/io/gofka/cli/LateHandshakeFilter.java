package io.gofka.cli;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Leaves out Netty's stack trace for a TLS handshake that fails after the client has left.
 *
 * <p>At {@code server.port}, a worker thread computes the handshake. If the connection closes
 * meanwhile, Netty has removed all handlers when the failure arrives, and logs it as unhandled. A
 * client that waits for the outcome gets the node's own line, which is throttled.
 */
public final class LateHandshakeFilter extends Filter<ILoggingEvent> {
  private static final String PIPELINE = "io.netty.channel.DefaultChannelPipeline";
  private static final String FAILED_HANDSHAKE = "javax.net.ssl.SSLHandshakeException";

  @Override
  public FilterReply decide(ILoggingEvent event) {
    if (event.getLoggerName().equals(PIPELINE)) {
      for (IThrowableProxy it = event.getThrowableProxy(); it != null; it = it.getCause()) {
        if (it.getClassName().equals(FAILED_HANDSHAKE)) {
          return FilterReply.DENY;
        }
      }
    }
    return FilterReply.NEUTRAL;
  }
}
