package io.gofka.node.metrics;

import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Figures of the Java virtual machine.
 *
 * @param startedSeconds start of the process, in seconds since 1970
 * @param cpuSeconds processor time since then
 */
record JvmMetrics(
    double startedSeconds,
    double cpuSeconds,
    long heapUsedBytes,
    long heapMaxBytes,
    int threads,
    List<Pauses> pauses) {

  /** Those of one garbage collector since the start. */
  record Pauses(String collector, long count, long sumMs) {}

  static JvmMetrics read() {
    RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
    Runtime memory = Runtime.getRuntime();
    return new JvmMetrics(
        runtime.getStartTime() / 1e3,
        cpuNanos() / (double) TimeUnit.SECONDS.toNanos(1),
        memory.totalMemory() - memory.freeMemory(),
        memory.maxMemory(),
        ManagementFactory.getThreadMXBean().getThreadCount(),
        readPauses());
  }

  /** ZGC and Shenandoah also report their "Cycles", during which the process runs. */
  private static List<Pauses> readPauses() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(collector -> !collector.getName().endsWith("Cycles"))
        .map(one -> new Pauses(one.getName(), one.getCollectionCount(), one.getCollectionTime()))
        .toList();
  }

  private static long cpuNanos() {
    return ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .map(java.time.Duration::toNanos)
        .orElse(0L);
  }
}
