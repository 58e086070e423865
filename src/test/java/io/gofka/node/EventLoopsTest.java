package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gofka.common.Loggers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventLoopsTest {

  @Test
  void loopThatWaitsInAnEventIsToldWithTheStackOfTheWait() throws Exception {
    CompletableFuture<ILoggingEvent> told = new CompletableFuture<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getLevel() == Level.WARN) { // Here may be little processor time, too.
              told.complete(event);
            }
          }
        };
    appender.start();
    Logger logger = (Logger) Loggers.of(BlockedThreadLog.class);
    logger.setAdditive(false);
    logger.addAppender(appender);
    System.setProperty(EventLoops.BLOCKED_MS, "50");
    Vertx vertx = TestVertx.create(EventLoops.options(1));
    try {
      Future<ILoggingEvent> event =
          EventLoops.of(vertx, 1)
              .callOnDataLoop(
                  0,
                  () ->
                      Future.succeededFuture(
                          told.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join()));
      ILoggingEvent warning =
          event.toCompletionStage().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      assertTrue(warning.getFormattedMessage().contains("has been blocked for"));
      long here =
          Arrays.stream(warning.getThrowableProxy().getStackTraceElementProxyArray())
              .filter(frame -> frame.getSTEAsString().contains("CompletableFuture.join"))
              .count();
      assertEquals(1, here, "the stack shows who waits");
    } finally {
      System.clearProperty(EventLoops.BLOCKED_MS);
      logger.detachAppender(appender);
      logger.setAdditive(true);
      vertx
          .close()
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
  }
}
