package io.gofka.dashboard.area.figures;

import static io.gofka.dashboard.report.TrafficStep.STEPS;
import static io.gofka.dashboard.report.TrafficStep.STEP_MS;

import io.gofka.dashboard.report.TrafficStep;
import java.util.Map;
import java.util.TreeMap;

/** The last steps of one broker's traffic, from its counters of bytes. */
final class TrafficHistory {
  private final TreeMap<Long, TrafficStep> steps = new TreeMap<>();
  private long inBytes;
  private long outBytes;
  private long lastMs;

  /**
   * @param nowMs monotonic; when the counters were 0
   */
  TrafficHistory(long nowMs) {
    this.lastMs = nowMs;
  }

  /** A step has ended. If the process was paused, the steps in between get the same rates. */
  void add(long inBytesNow, long outBytesNow, long nowMs, long timestampMs) {
    long elapsedMs = Math.max(1, nowMs - lastMs);
    TrafficStep rates =
        new TrafficStep(
            (inBytesNow - inBytes) * 1_000 / elapsedMs,
            (outBytesNow - outBytes) * 1_000 / elapsedMs);
    long end = (timestampMs + STEP_MS / 2) / STEP_MS; // A timer may be early.
    long count = Math.max(1, Math.min(STEPS, (elapsedMs + STEP_MS / 2) / STEP_MS));
    for (long step = end - count; step < end; step++) {
      steps.put(step, rates);
    }
    steps.headMap(end - STEPS).clear();
    steps.tailMap(end).clear(); // The wall clock was set back.
    inBytes = inBytesNow;
    outBytes = outBytesNow;
    lastMs = nowMs;
  }

  Map<Long, TrafficStep> steps() {
    return new TreeMap<>(steps);
  }
}
