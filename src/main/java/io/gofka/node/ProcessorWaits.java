package io.gofka.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long threads that were ready to run had to wait for a processor, or were paused
 * together with the whole process.
 *
 * <p>Linux counts for each thread how long it waited for a processor. The whole process is paused
 * during a garbage collection or while the machine is suspended; the sampling thread of this class,
 * which does almost nothing, then wakes up late. On systems without Linux' counters, only that
 * delay is known, and on a busy machine it includes waits for a processor.
 */
final class ProcessorWaits implements AutoCloseable {
  /** The thread that reads this path; the link contains the process and the thread id. */
  private static final Path THIS_THREAD = Path.of("/proc/thread-self");

  private final long intervalNanos;
  private final Map<Thread, WaitHistory> histories = new ConcurrentHashMap<>();
  private final Map<Thread, Path> counters = new ConcurrentHashMap<>();
  private final Thread sampler = new Thread(this::sample, "processor-waits");

  /** Total time of pauses up to the last sample, and the time of that sample. */
  private volatile Standstill standstill;

  private record Standstill(long totalNanos, long atNanos) {}

  private ProcessorWaits(long intervalMs) {
    this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs);
    this.standstill = new Standstill(0, System.nanoTime());
  }

  /**
   * Starts the sampling thread.
   *
   * @param intervalMs time between two samples, and so the precision of {@link #since}
   */
  static ProcessorWaits begin(long intervalMs) {
    ProcessorWaits waits = new ProcessorWaits(intervalMs);
    waits.sampler.setDaemon(true);
    waits.sampler.start();
    return waits;
  }

  /** Starts to measure the calling thread. */
  void watchThisThread() {
    Thread thread = Thread.currentThread();
    try {
      counters.put(thread, THIS_THREAD.toRealPath().resolve("schedstat"));
    } catch (IOException notLinux) {
      // Only pauses of the whole process are known then.
    }
    histories.put(thread, new WaitHistory(now(thread)));
  }

  /**
   * How long a thread has waited since a time of {@link System#nanoTime}; 0 for threads not
   * measured.
   */
  WaitHistory.Waits since(Thread thread, long startNanos) {
    WaitHistory history = histories.get(thread);
    return history == null ? WaitHistory.Waits.NONE : history.between(startNanos, now(thread));
  }

  @Override
  public void close() {
    sampler.interrupt();
  }

  private void sample() {
    try {
      while (true) {
        TimeUnit.NANOSECONDS.sleep(intervalNanos);
        standstill = standstillNow();
        histories.forEach((thread, history) -> history.add(now(thread)));
      }
    } catch (InterruptedException closed) {
      histories.clear();
    }
  }

  /** Includes the time by which the next sample is late. */
  private Standstill standstillNow() {
    Standstill last = standstill;
    long now = System.nanoTime();
    return new Standstill(last.totalNanos + Math.max(0, now - last.atNanos - intervalNanos), now);
  }

  private WaitHistory.Sample now(Thread thread) {
    Standstill now = standstillNow();
    return new WaitHistory.Sample(now.atNanos, waits(thread, now.totalNanos));
  }

  /**
   * Linux' schedstat has three numbers: nanoseconds on a processor, waiting for one, and time
   * slices.
   */
  private WaitHistory.Waits waits(Thread thread, long standstillNanos) {
    Path counter = counters.get(thread);
    if (counter != null) {
      try {
        String[] numbers =
            Files.readString(counter, StandardCharsets.US_ASCII).trim().split(" ", -1);
        return new WaitHistory.Waits(
            Long.parseLong(numbers[1]), standstillNanos, Long.parseLong(numbers[0]));
      } catch (IOException | RuntimeException unreadable) {
        counters.remove(thread);
      }
    }
    return new WaitHistory.Waits(0, standstillNanos, 0);
  }
}
