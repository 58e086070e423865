package io.gofka.client;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.client.send.ForgottenSends;
import io.gofka.common.Loggers;
import io.gofka.support.InCi;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Not in the package of the producer, whose own lines are never named as the caller. */
@SuppressWarnings({"CheckReturnValue", "try"}) // To forget a send is the mistake.
class ForgottenSendsTest {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");

  /** So that a send ends at once, without a broker. */
  private static final Codec<String> BROKEN =
      Codec.string()
          .map(
              text -> text,
              text -> {
                throw new IllegalArgumentException(text);
              });

  private final Logger logger = (Logger) Loggers.of(ForgottenSends.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  // Nobody answers there, which doesn't matter for what isn't sent.
  private final Gofka kafka = Gofka.connect("127.0.0.1:1");

  @BeforeEach
  void listen() {
    log.start();
    logger.setAdditive(false);
    logger.addAppender(log);
  }

  @AfterEach
  void leave() {
    logger.detachAppender(log);
    logger.setAdditive(true);
    kafka.close();
  }

  private List<String> lines() {
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void sendThatABlockingHandlerForgetsIsLoggedWithItsLine() {
    try (var watch = ForgottenSends.watch()) {
      kafka.send(ORDERS.record("x"));
    }

    assertEquals(1, lines().size());
    assertTrue(
        lines().get(0).startsWith("The send to orders that was created at io.gofka.client.Forgot"),
        lines()::toString);
    assertTrue(lines().get(0).contains("ForgottenSendsTest.java:"), lines()::toString);
  }

  @Test
  void sendWithASubscriberAndSendsOutsideOfHandlersAreNotLogged() {
    NewRecord unwritable = Topic.of("orders", Codec.string(), BROKEN).record("x");
    Uni<SentRecord> before = kafka.send(unwritable);
    try (var watch = ForgottenSends.watch()) {
      Uni<SentRecord> within = kafka.send(unwritable);
      assertThrows(GofkaException.BadData.class, () -> within.await().atMost(LIMIT));
    }
    assertThrows(GofkaException.BadData.class, () -> before.await().atMost(LIMIT));

    assertEquals(List.of(), lines());
  }

  @Test
  @InCi
  void debugModeFindsForgottenSendsEverywhere() {
    var command = new ArrayList<>(Java.command("100m", List.of("-Dgofka.client.debug=true")));
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), Forgetful.class.getName()));
    ForkedProcess.Result result = ForkedProcess.run(command, LIMIT);

    assertEquals(0, result.exitCode(), result::all);
    assertTrue(result.out().contains("The send to orders that was created at"), result::all);
    assertTrue(result.out().contains("ForgottenSendsTest.java:"), result::all);
  }

  /** Forgets a send, and ends when that is logged. */
  static final class Forgetful {
    private Forgetful() {}

    public static void main(String[] args) {
      ListAppender<ILoggingEvent> log = new ListAppender<>();
      log.start();
      ((Logger) Loggers.of(ForgottenSends.class)).addAppender(log);
      Gofka kafka = Gofka.connect("127.0.0.1:1");
      kafka.send(ORDERS.record("x"));
      while (log.list.isEmpty()) { // The test has a time limit.
        System.gc();
        Thread.onSpinWait();
      }
      System.out.println(log.list.get(0).getFormattedMessage());
      System.exit(0);
    }
  }
}
