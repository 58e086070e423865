package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/** Bounds work by the calling thread's processor time, to which other programs add nothing. */
public final class ProcessorTime {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final long startNanos = THREADS.getCurrentThreadCpuTime();

  private ProcessorTime() {}

  public static ProcessorTime start() {
    return new ProcessorTime();
  }

  /**
   * @param bound many times what the work takes, since processors differ
   */
  public void assertBelow(Duration bound) {
    Duration used = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - startNanos);
    assertTrue(
        used.compareTo(bound) < 0,
        "used "
            + used.toMillis()
            + " ms of processor time; the bound is "
            + bound.toMillis()
            + " ms");
  }
}
