package io.gofka.log.partition;

import io.gofka.log.compact.CleaningScope;
import io.gofka.log.compact.Expiry;
import io.gofka.log.compact.SegmentShape;
import io.gofka.log.compact.Throttle;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.message.CleanerLimits;
import io.gofka.log.partition.LogCleaning.Cleaned;
import io.gofka.log.partition.LogCleaning.Plan;
import io.gofka.log.shard.ManualShardHost;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Compacts a log step by step on the caller's thread. */
public final class Cleanings {
  public static final CleanerLimits UNLIMITED = limits(1 << 20);

  private Cleanings() {}

  /** What a round has done. */
  public record Round(Plan plan, long endOffset, int swaps) {
    /** Where the last segment ends that was written anew. */
    long rewrittenEnd() {
      return plan.segments().stream()
          .filter(each -> each.baseOffset() < endOffset)
          .mapToLong(SegmentShape::endOffset)
          .max()
          .orElse(0);
    }
  }

  static CleanerLimits limits(long keyBytes) {
    return new CleanerLimits(1, keyBytes, 0.9, 4096, new Throttle(Double.MAX_VALUE, 0));
  }

  /** Something to look at the log. */
  public interface Look {
    void at() throws IOException;
  }

  /** One round, if there is anything to clean. */
  static Optional<Round> clean(PartitionLog log, long timestampMs, CleanerLimits limits)
      throws IOException {
    return clean(log, timestampMs, limits, () -> {});
  }

  /**
   * The same.
   *
   * @param swapped called after each replacement of a segment
   */
  public static Optional<Round> clean(
      PartitionLog log, long timestampMs, CleanerLimits limits, Look swapped) throws IOException {
    Optional<CleaningScope> scope =
        log.compaction().scope(timestampMs).filter(each -> each.dirtyBytes() > 0);
    if (scope.isEmpty()) {
      return Optional.empty();
    }
    Plan plan = log.compaction().plan(scope.get(), Expiry.ALLOWED, false, timestampMs);
    ManualShardHost host = new ManualShardHost();
    LogCleaning cleaning = new LogCleaning(plan, limits, new UUID(3, 4), host, host::pause);
    int swaps = 0;
    for (List<SegmentShape> group : cleaning.readKeys()) {
      SegmentShape last = group.get(group.size() - 1);
      Cleaned cleaned = cleaning.clean(group, log.compaction().nextBaseOffset(last));
      if (cleaned.changed()) {
        log.compaction().replace(cleaned);
        runDiskTasks(log);
        swaps++;
        swapped.at();
      } else {
        cleaned.release();
      }
    }
    log.compaction().cleanedUpTo(cleaning.endOffset());
    runDiskTasks(log);
    return Optional.of(new Round(plan, cleaning.endOffset(), swaps));
  }

  static void runDiskTasks(PartitionLog log) throws IOException {
    for (List<DiskTask> tasks = log.takeDiskTasks();
        !tasks.isEmpty();
        tasks = log.takeDiskTasks()) {
      for (DiskTask task : tasks) {
        task.run();
        task.done();
      }
    }
  }
}
