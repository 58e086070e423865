package io.gofka.log.disk;

import static io.gofka.log.disk.SyncWaits.PERIOD_MS;
import static io.gofka.log.disk.SyncWaits.SLOW_MEAN_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.disk.SyncWaits.Target;
import org.junit.jupiter.api.Test;

class SyncWaitsTest {
  private final SyncWaits waits = new SyncWaits();

  /** A monotonic clock may be negative. */
  private long nowMs = -2 * PERIOD_MS;

  @Test
  void diskIsTooSlowOnceFourPeriodsOfAMinuteWere() {
    syncFor(3 * PERIOD_MS - 250, 250);
    assertEquals(0, waits.slowMeanMs(nowMs));

    syncFor(250, 250);
    assertEquals(250, waits.slowMeanMs(nowMs));
  }

  @Test
  void meanAtTheLimitIsNotSlow() {
    syncFor(6 * PERIOD_MS, SLOW_MEAN_MS);

    assertEquals(0, waits.slowMeanMs(nowMs));
  }

  @Test
  void onePauseOfTheDiskIsNotSlowHoweverManySyncsWaitForIt() {
    syncFor(3 * PERIOD_MS, 50);
    long beganMs = nowMs;
    nowMs += PERIOD_MS - 500;
    for (int partition = 0; partition < 1_000; partition++) {
      waits.onSynced(Target.SEGMENT, 1, beganMs, ++nowMs);
    }

    assertEquals(0, waits.slowMeanMs(nowMs));
  }

  @Test
  void slowPeriodsAreForgottenWithoutFurtherSyncs() {
    syncFor(6 * PERIOD_MS, 250);

    assertEquals(250, waits.slowMeanMs(nowMs + 2 * PERIOD_MS));
    assertEquals(0, waits.slowMeanMs(nowMs + 3 * PERIOD_MS));
  }

  @Test
  void earlierMinutesDoNotCount() {
    syncFor(12 * PERIOD_MS, 2);
    syncFor(7 * PERIOD_MS, 250);

    assertEquals(250, waits.slowMeanMs(nowMs));
  }

  @Test
  void syncForWhichNoAppendWaitsDoesNotCount() {
    waits.onSynced(Target.JOURNAL, 0, 0, 5);

    assertEquals(SyncWaits.Totals.NONE, waits.totals(Target.JOURNAL));
  }

  private void syncFor(long durationMs, long eachMs) {
    for (long untilMs = nowMs + durationMs; nowMs < untilMs; nowMs += eachMs) {
      waits.onSynced(Target.JOURNAL, 1, nowMs, nowMs + eachMs);
    }
  }
}
