package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.IntFunction;

/** Bounds the work of the calling thread, from {@link #start} on. */
public final class ThreadWork {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /**
   * The whole costs as much as its parts if the work is linear, and 100 times that if quadratic.
   */
  private static final int PARTS = 100;

  /** Leaves room for sorting, and for data that no longer fits the processor's caches. */
  private static final int MAX_RATIO = 10;

  /** A measurement can only be too high, for example while the code is not yet compiled. */
  private static final int MEASUREMENTS = 3;

  /** Windows counts processor time in steps of this size. */
  private static final long CLOCK_STEP_NANOS = 16_000_000;

  private final long startNanos = THREADS.getCurrentThreadCpuTime();
  private final long startBytes = THREADS.getCurrentThreadAllocatedBytes();

  private ThreadWork() {}

  public static ThreadWork start() {
    return new ThreadWork();
  }

  public long allocatedBytes() {
    return THREADS.getCurrentThreadAllocatedBytes() - startBytes;
  }

  private long processorNanos() {
    return THREADS.getCurrentThreadCpuTime() - startNanos;
  }

  public void assertAllocatedBelow(long boundBytes) {
    long bytes = allocatedBytes();
    assertTrue(bytes < boundBytes, "allocated " + bytes + " bytes; the bound is " + boundBytes);
  }

  /**
   * Only the long run checks this bound.
   *
   * @param bound many times what the work takes, since processors differ
   */
  public void assertProcessorTimeBelow(Duration bound) {
    long usedMs = Duration.ofNanos(processorNanos()).toMillis();
    assertTrue(
        TestRun.CURRENT != TestRun.LONG || usedMs < bound.toMillis(),
        "used " + usedMs + " ms of processor time; the bound is " + bound.toMillis() + " ms");
  }

  /**
   * Finds quadratic work that allocates nothing. Compares the processor time for one large input
   * with the time for many small inputs, so the processor's speed cancels out.
   *
   * @param prepare makes an input of the given size, and returns the work to measure
   */
  public static void assertGrowsLinearly(int size, IntFunction<Runnable> prepare) {
    long partsNanos = 0;
    for (int part = 0; part < PARTS; part++) {
      partsNanos += nanosOf(prepare.apply(size / PARTS));
    }
    long boundNanos = MAX_RATIO * Math.max(partsNanos, CLOCK_STEP_NANOS);
    long wholeNanos = Long.MAX_VALUE;
    for (int i = 0; i < MEASUREMENTS && wholeNanos > boundNanos; i++) {
      wholeNanos = Math.min(wholeNanos, nanosOf(prepare.apply(size)));
    }
    assertTrue(
        wholeNanos <= boundNanos,
        "size %d took %d ms at once, but %d ms in %d parts"
            .formatted(size, wholeNanos / 1_000_000, partsNanos / 1_000_000, PARTS));
  }

  private static long nanosOf(Runnable action) {
    ThreadWork work = start();
    action.run();
    return work.processorNanos();
  }
}
