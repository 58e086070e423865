package io.gofka.cli.backup;

import io.gofka.backup.Progress;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.text.Bytes;
import io.gofka.common.Clock;
import io.gofka.common.Counts;

/** Prints the progress of a long task to the standard error, at most every five seconds. */
final class ProgressLines implements Progress {
  private static final long INTERVAL_MS = 5_000;

  private final CommandOutput output;
  private final String verb;
  private final long beganMs = Clock.SYSTEM.nowMs();
  private long printedMs = beganMs;

  ProgressLines(CommandOutput output, String verb) {
    this.output = output;
    this.verb = verb;
  }

  @Override
  public synchronized void onProgress(long bytes, long doneOffsets, long allOffsets) {
    long nowMs = Clock.SYSTEM.nowMs();
    if (nowMs - printedMs >= INTERVAL_MS && allOffsets > 0 && !output.json()) {
      printedMs = nowMs;
      output
          .err()
          .println(
              "%s %s of %s offsets: %s, %s/s"
                  .formatted(
                      verb,
                      Counts.text(doneOffsets),
                      Counts.text(allOffsets),
                      Bytes.text(bytes),
                      Bytes.text(bytes * 1_000 / (nowMs - beganMs))));
      output.err().flush();
    }
  }
}
