package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import io.netty.channel.DefaultChannelPipeline;
import io.netty.handler.codec.DecoderException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class LateHandshakeFilterTest {
  private static FilterReply decide(Class<?> writer, Throwable failure) {
    var logger = new LoggerContext().getLogger(writer);
    return new LateHandshakeFilter()
        .decide(new LoggingEvent("", logger, Level.WARN, "", failure, null));
  }

  @Test
  void onlyNettysTraceOfAFailedHandshakeIsLeftOut() {
    var handshake = new DecoderException(new SSLHandshakeException("no certificate"));
    assertEquals(FilterReply.DENY, decide(DefaultChannelPipeline.class, handshake));
    assertEquals(FilterReply.NEUTRAL, decide(DefaultChannelPipeline.class, new DecoderException()));
    assertEquals(FilterReply.NEUTRAL, decide(DefaultChannelPipeline.class, null));
    assertEquals(FilterReply.NEUTRAL, decide(ServerRunner.class, handshake));
  }
}
