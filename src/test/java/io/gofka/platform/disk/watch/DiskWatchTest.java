package io.gofka.platform.disk.watch;

import static io.gofka.common.DiskHealth.CRAWLING;
import static io.gofka.common.DiskHealth.HUNG;
import static io.gofka.common.DiskHealth.QUICK;
import static io.gofka.common.DiskHealth.RECOVERING;
import static io.gofka.common.DiskHealth.SLOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.DiskHealth;
import io.gofka.platform.disk.FileCalls.Call;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskWatchTest {
  private final DiskWatch watch = new DiskWatch();
  private final List<DiskHealth> states = new ArrayList<>(List.of(QUICK));
  private int probes;
  private List<Call> calls = List.of();

  /** For how many ticks the running probe has lasted; negative while there is none. */
  private int probeAge = -1;

  /** Whether a probe spends its time in the sync, and not in the write. */
  private boolean writesAreQuick;

  /** Lets ticks pass, on a disk whose probes end when they have lasted for {@code probeTicks}. */
  private void pass(int ticks, int probeTicks) {
    for (int i = 0; i < ticks; i++) {
      if (watch.onTick()) {
        assertEquals(-1, probeAge, "two probes at a time");
        probes++;
        probeAge = 0;
        if (writesAreQuick) {
          watch.onProbeWritten();
        }
      } else if (probeAge >= 0) {
        probeAge++;
      }
      watch.onCalls(calls);
      noteState();
      if (probeAge >= probeTicks) {
        probeAge = -1;
        watch.onProbed();
        noteState();
      }
    }
  }

  private void hang(int ticks) {
    pass(ticks, Integer.MAX_VALUE);
  }

  private void noteState() {
    if (states.get(states.size() - 1) != watch.health()) {
      states.add(watch.health());
    }
  }

  @Test
  void quickDiskIsProbedAtEveryThirdTick() {
    pass(300, 0);
    assertEquals(100, probes);
    assertEquals(List.of(QUICK), states);
  }

  @Test
  void diskHangsWhenAProbeTakesFifteenTicks() {
    hang(15);
    assertEquals(SLOW, watch.health());
    hang(1);
    assertEquals(HUNG, watch.health());
  }

  @Test
  void shorterHangIsNoStall() {
    hang(14);
    pass(10, 0);
    assertEquals(List.of(QUICK, SLOW, QUICK), states);
  }

  @Test
  void diskCrawlsWhenAllProbesAreSlowForFifteenTicks() {
    pass(20, 4);
    assertEquals(CRAWLING, watch.health());
    pass(100, 4);
    assertEquals(List.of(QUICK, SLOW, CRAWLING), states);
  }

  @Test
  void busyDiskWithSomeTimelyProbesIsNotStalled() {
    for (int i = 0; i < 10; i++) {
      pass(10, 4);
      pass(6, 1);
    }
    assertEquals(List.of(QUICK, SLOW), states);
  }

  @Test
  void diskRecoversForSixtyTicksAfterAHang() {
    hang(30);
    pass(60, 0);
    assertEquals(RECOVERING, watch.health());
    pass(1, 0);
    assertEquals(List.of(QUICK, SLOW, HUNG, RECOVERING, QUICK), states);
  }

  @Test
  void slowProbeStartsTheRecoveryAnew() {
    hang(30);
    pass(50, 0);
    pass(6, 3);
    pass(50, 0);
    assertEquals(RECOVERING, watch.health());
  }

  @Test
  void diskStaysHungWhileEachProbeTakesFifteenTicks() {
    pass(100, 20);
    pass(20, 4);
    assertEquals(List.of(QUICK, SLOW, HUNG, CRAWLING), states);
  }

  private void passWithCall(int ticks, long number, long syncedBytes) {
    calls = List.of(new Call("segment", 1, number, syncedBytes > 0, syncedBytes));
    pass(ticks, 0);
    calls = List.of();
  }

  @Test
  void slowSyncsThatNoAppendAwaitsCountAsCrawling() {
    writesAreQuick = true;
    pass(100, 20);
    watch.onAppendWait(DiskWatch.AWAITED_TICKS - 1);
    pass(1_000, 119);
    assertEquals(List.of(QUICK, SLOW, CRAWLING), states);
  }

  @Test
  void syncThatDoesNotEndHangsAfterTwoMinutes() {
    writesAreQuick = true;
    hang(120);
    assertEquals(CRAWLING, watch.health());
    hang(1);
    assertEquals(HUNG, watch.health());
  }

  @Test
  void slowSyncsHangUntilTheirEndOnceAnAppendHasWaited() {
    writesAreQuick = true;
    pass(10, 20);
    assertFalse(watch.needsAppendWait());
    pass(1, 20);
    assertTrue(watch.needsAppendWait());
    watch.onAppendWait(DiskWatch.AWAITED_TICKS);
    pass(94, 20);
    pass(70, 0);
    pass(100, 20);
    assertEquals(List.of(QUICK, SLOW, HUNG, RECOVERING, QUICK, SLOW, CRAWLING), states);
  }

  @Test
  void slowSyncOfOneFileHangsOnlyIfAnAppendWaits() {
    passWithCall(20, 1, 1);
    assertEquals(CRAWLING, watch.health());
    assertTrue(watch.needsAppendWait());
    watch.onAppendWait(DiskWatch.AWAITED_TICKS);
    assertEquals(HUNG, watch.health());
  }

  @Test
  void diskHangsWhileOneFileHangsAlthoughProbesAreQuick() {
    passWithCall(15, 1, 0);
    assertEquals(SLOW, watch.health());
    passWithCall(1, 1, 0);
    assertEquals(HUNG, watch.health());
    passWithCall(100, 1, 0);
    pass(60, 0);
    assertEquals(List.of(QUICK, SLOW, HUNG, RECOVERING, QUICK), states);
  }

  @Test
  void fileThatIsWrittenAtEveryTickDoesNotHang() {
    for (int number = 0; number < 100; number++) {
      passWithCall(1, number, 0);
    }
    assertEquals(List.of(QUICK), states);
  }

  @Test
  void syncOfAWholeSegmentMayTakeMinutes() {
    passWithCall(257, 1, 1 << 30);
    assertEquals(List.of(QUICK), states);
    passWithCall(15, 1, 1 << 30);
    assertEquals(CRAWLING, watch.health());
    watch.onAppendWait(DiskWatch.AWAITED_TICKS);
    assertEquals(HUNG, watch.health());
  }
}
