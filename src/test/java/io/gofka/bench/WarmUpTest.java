package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Iterator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarmUpTest {
  private static final Measure COST = Measure.forInformation("Cost", "s");

  private static WarmUp run(boolean isTimeUp, int minWindows, int... compilersPercent)
      throws Exception {
    Iterator<WarmUp.Window> windows =
        IntStream.of(compilersPercent)
            .mapToObj(percent -> new WarmUp.Window(1, 1, new CpuTime(100 - percent, 0, percent)))
            .iterator();
    return WarmUp.run(() -> isTimeUp, minWindows, windows::next);
  }

  private static double notWarm(WarmUp warmUp) {
    return warmUp.cpuAs(COST, 1).get(COST.with(Measure.Part.NOT_WARM));
  }

  @Test
  void endsWithTheFirstWindowBelowATenth() throws Exception {
    WarmUp warmUp = run(false, 1, 40, 10, 9, 2);

    assertEquals(3, warmUp.windows().size());
    assertEquals(0, notWarm(warmUp));
  }

  @Test
  void timeLimitEndsItAfterTheRequiredWindowsAndIsReported() throws Exception {
    WarmUp warmUp = run(true, 2, 40, 30, 20, 2);

    assertEquals(2, warmUp.windows().size());
    assertEquals(1, notWarm(warmUp));
  }
}
