package io.gofka.dashboard.area.figures;

import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedProcess;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Measures this process: the section {@code process}. */
final class ProcessShell implements ReportSource<ReportedProcess> {
  private static final double NANOS_PER_MS = 1e6;

  private long cpuNanos;
  private long measuredAtMs;

  @Override
  public Section<ReportedProcess> section() {
    return ReportedProcess.SECTION;
  }

  @Override
  public long everyMs() {
    return Rate.WINDOW_MS;
  }

  @Override
  public Future<ReportedProcess> read(JsonObject interest) {
    Runtime memory = Runtime.getRuntime();
    String version = ProcessShell.class.getPackage().getImplementationVersion();
    return Future.succeededFuture(
        new ReportedProcess(
            version == null ? "" : version,
            ProcessHandle.current().pid(),
            ManagementFactory.getRuntimeMXBean().getStartTime(),
            processorsInUse(),
            memory.totalMemory() - memory.freeMemory(),
            memory.maxMemory(),
            ManagementFactory.getThreadMXBean().getThreadCount()));
  }

  /** Since the last call; at the first one, since the start of the process. */
  private double processorsInUse() {
    long nowMs = Clock.SYSTEM.nowMs();
    long nanos =
        ProcessHandle.current().info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
    double durationMs =
        cpuNanos == 0
            ? Math.max(1, ManagementFactory.getRuntimeMXBean().getUptime())
            : Math.max(1, nowMs - measuredAtMs);
    double used = (nanos - cpuNanos) / NANOS_PER_MS / durationMs;
    cpuNanos = nanos;
    measuredAtMs = nowMs;
    return Math.round(used * 1_000) / 1_000.0;
  }

  @Override
  public void rest() {
    cpuNanos = 0;
  }
}
