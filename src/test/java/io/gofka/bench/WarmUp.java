package io.gofka.bench;

import io.gofka.bench.Measure.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * The same load, window by window, until the JIT compilers take less than a tenth of a window's
 * processor time. A broker that runs for months doesn't pay for its compilers.
 */
record WarmUp(List<Window> windows) {
  private static final double WARM_SHARE = 0.1;

  /**
   * @param seconds in which the clients were at work
   */
  record Window(long records, double seconds, CpuTime cpu) {
    boolean isWarm() {
      return cpu.compilersShare() < WARM_SHARE;
    }
  }

  /**
   * @param usualLimit no window begins after this time, or after {@code GOFKA_BENCH_WARM_SECONDS}
   * @param minWindows run in any case
   */
  static WarmUp run(Duration usualLimit, int minWindows, Callable<Window> load) throws Exception {
    double seconds =
        Comparison.positiveNumber("GOFKA_BENCH_WARM_SECONDS")
            .orElse((double) Scale.of(usualLimit).toSeconds());
    long begin = System.nanoTime();
    return run(() -> Figures.sinceMs(begin) >= seconds * 1e3, minWindows, load);
  }

  static WarmUp run(BooleanSupplier isTimeUp, int minWindows, Callable<Window> load)
      throws Exception {
    var windows = new ArrayList<Window>();
    Window last;
    do {
      last = load.call();
      windows.add(last);
    } while (windows.size() < minWindows || !(last.isWarm() || isTimeUp.getAsBoolean()));
    return new WarmUp(List.copyOf(windows));
  }

  Window last() {
    return windows.get(windows.size() - 1);
  }

  /** The last window's processor time, divided by the amount, and whether that window was warm. */
  Map<Measure, Double> cpuAs(Measure measure, double amount) {
    Map<Measure, Double> parts = last().cpu().per(amount).as(measure);
    parts.put(measure.with(Part.NOT_WARM), last().isWarm() ? 0.0 : 1.0);
    return parts;
  }
}
