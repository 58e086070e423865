package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.Loggers;
import io.gofka.common.internals.VertxWarnings.LongEvent;
import io.gofka.node.WaitHistory.Sample;
import io.gofka.node.WaitHistory.Waits;
import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BlockedThreadLogTest {
  private static final long LIMIT_MS = 2_000;

  private final Logger logger = (Logger) Loggers.of(BlockedThreadLog.class);
  private final ListAppender<ILoggingEvent> told = new ListAppender<>();
  private final Thread thread = Thread.currentThread();
  private Waits waits = Waits.NONE;
  private final BlockedThreadLog log = new BlockedThreadLog((asked, start) -> waits);

  @BeforeEach
  void listen() {
    told.start();
    logger.setAdditive(false);
    logger.addAppender(told);
  }

  @AfterEach
  void leave() {
    logger.detachAppender(told);
    logger.setAdditive(true);
  }

  private static long nanos(long ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** An event that began at a time goes on at another one. */
  private void eventLasts(long startMs, long nowMs) {
    long duration = nanos(nowMs - startMs);
    log.onLongEvent(new LongEvent(thread, duration, nanos(LIMIT_MS)), nanos(nowMs));
  }

  private List<String> messages() {
    return told.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void eventIsToldWithItsStackAndAgainWhenItHasTakenTwiceAsLong() {
    for (long nowMs = 3_000; nowMs < 12_000; nowMs += 1_000) {
      eventLasts(0, nowMs);
    }
    eventLasts(11_500, 14_000);
    assertEquals(
        List.of(3_000, 6_000, 2_500).toString(),
        messages().stream()
            .map(text -> text.replaceFirst(".* for (\\d+) ms.*", "$1"))
            .toList()
            .toString());
    assertTrue(told.list.stream().allMatch(event -> event.getLevel() == Level.WARN));
    assertNotNull(told.list.get(0).getThrowableProxy());
  }

  @Test
  void waitForAProcessorIsNotHeldAgainstTheThread() {
    waits = new Waits(nanos(1_500), nanos(200), nanos(70));
    eventLasts(0, 3_000);
    eventLasts(0, 3_200);
    assertEquals(1, told.list.size(), messages()::toString);
    assertEquals(Level.INFO, told.list.get(0).getLevel());
    assertNull(told.list.get(0).getThrowableProxy());
    assertTrue(messages().get(0).contains("other programs"), messages()::toString);

    eventLasts(0, 3_600);
    assertTrue(
        messages()
            .get(1)
            .endsWith("blocked for 2100 ms, time limit is 2000 ms; it computed for 70 ms"),
        messages()::toString);
  }

  @Test
  void delaysOfABusyMachineAreCountedAndToldSeldom() {
    waits = new Waits(0, nanos(2_500), 0);
    for (int event = 0; event < 5; event++) {
      eventLasts(event * 10_000L, event * 10_000L + 3_000);
      eventLasts(event * 10_000L, event * 10_000L + 4_000);
    }
    assertEquals(1, told.list.size(), messages()::toString);
    eventLasts(1_000_000, 1_003_000);
    assertEquals(2, told.list.size(), messages()::toString);
    assertTrue(messages().get(1).contains("so far: 6"), messages()::toString);
    assertTrue(messages().get(1).contains("the whole process was paused"), messages()::toString);
  }

  @Test
  void waitsBeforeAnEventDontCountForIt() {
    WaitHistory history = new WaitHistory(new Sample(-10, new Waits(100, 0, 1)));
    history.add(new Sample(10, new Waits(150, 5, 2)));
    history.add(new Sample(20, new Waits(180, 5, 4)));
    Sample now = new Sample(35, new Waits(300, 6, 8));
    assertEquals(new Waits(120, 1, 4), history.between(21, now));
    assertEquals(new Waits(150, 1, 6), history.between(19, now));
    assertEquals(new Waits(200, 6, 7), history.between(-50, now));
  }

  @Test
  @Needs(Need.SCHEDULER_STATISTICS)
  void threadThatCompetesForAProcessorHasWaited() throws Exception {
    List<Thread> others =
        IntStream.range(0, 4 * Runtime.getRuntime().availableProcessors())
            .mapToObj(number -> new Thread(BlockedThreadLogTest::compute))
            .toList();
    others.forEach(Thread::start);
    try (ProcessorWaits real = ProcessorWaits.begin(10)) {
      real.watchThisThread();
      long start = System.nanoTime();
      while (real.since(Thread.currentThread(), start).queuedNanos() < nanos(50)) {
        assertTrue(System.nanoTime() - start < Hang.LIMIT.toNanos(), "no wait was seen");
      }
      assertTrue(real.since(Thread.currentThread(), start).computedNanos() > 0);
      assertEquals(Waits.NONE, real.since(others.get(0), start));
    } finally {
      others.forEach(Thread::interrupt);
    }
  }

  private static void compute() {
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
  }
}
