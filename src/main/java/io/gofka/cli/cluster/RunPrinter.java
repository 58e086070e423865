package io.gofka.cli.cluster;

import io.gofka.cli.text.Bytes;
import io.gofka.common.Clock;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalanceRun;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Tells the progress of a run in lines, and remembers why throttles were not removed. */
final class RunPrinter implements BalanceRun.Listener {
  /** Time between progress messages for a long batch. */
  static final long PROGRESS_MS = 5_000;

  private final BalanceRun.Settings settings;
  private final Consumer<String> lines;
  private final Clock clock;
  private final Set<String> throttlesLeft = new LinkedHashSet<>();
  private long toldMs;

  RunPrinter(BalanceRun.Settings settings, Consumer<String> lines, Clock clock) {
    this.settings = settings;
    this.lines = lines;
    this.clock = clock;
  }

  @Override
  public void onBatch(int number, int count, List<Move> batch) {
    long bytes = batch.stream().mapToLong(Move::copiedBytes).sum();
    String limit =
        settings.limited() && bytes > 0
            ? ", at most %s/s for each broker".formatted(Bytes.text(settings.bytesPerSecond()))
            : "";
    lines.accept(
        "Batch %s of %s: %s partitions, %s to copy%s"
            .formatted(number, count, batch.size(), Bytes.text(bytes), limit));
    toldMs = clock.nowMs();
  }

  @Override
  public void onWaiting(int moved, int all) {
    long now = clock.nowMs();
    if (now - toldMs >= PROGRESS_MS) {
      toldMs = now;
      lines.accept("  " + moved + " of " + all + " partitions are moved");
    }
  }

  @Override
  public void onCancelling(int partitions) {
    lines.accept("Cancelling the moves of " + partitions + " partitions");
  }

  @Override
  public void onThrottleLeft(String why) {
    throttlesLeft.add(why);
  }

  Set<String> throttlesLeft() {
    return throttlesLeft;
  }
}
