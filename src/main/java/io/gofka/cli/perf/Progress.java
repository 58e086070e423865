package io.gofka.cli.perf;

import java.io.PrintWriter;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Prints every second what was measured in it. */
final class Progress implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          task -> {
            Thread thread = new Thread(task, "gofka-progress");
            thread.setDaemon(true);
            return thread;
          });

  Progress(Measurement measurement, PrintWriter errors) {
    var _ =
        timer.scheduleAtFixedRate(
            () -> errors.println(measurement.sinceLast().progress()), 1, 1, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
