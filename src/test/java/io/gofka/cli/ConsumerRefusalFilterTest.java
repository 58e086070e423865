package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import io.gofka.common.Loggers;
import org.junit.jupiter.api.Test;

class ConsumerRefusalFilterTest {
  private static FilterReply decide(Class<?> writer, Throwable failure) {
    var logger = new LoggerContext().getLogger(Loggers.of(writer).getName());
    return new ConsumerRefusalFilter()
        .decide(new LoggingEvent("", logger, Level.ERROR, "", failure, null));
  }

  @Test
  void onlyAConsumersErrorWithoutAStackTraceIsLeftOut() throws ClassNotFoundException {
    Class<?> consumer = Class.forName("io.gofka.client.consume.ConsumerEvents");
    assertEquals(FilterReply.DENY, decide(consumer, null));
    assertEquals(FilterReply.NEUTRAL, decide(consumer, new IllegalStateException()));
    assertEquals(FilterReply.NEUTRAL, decide(ServerRunner.class, null));
  }
}
