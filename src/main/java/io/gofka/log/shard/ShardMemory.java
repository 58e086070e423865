package io.gofka.log.shard;

import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardLimits;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.bus.Loop;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;

/**
 * Keeps the indexes of a shard's segments within its part of the heap, and warns when the heap is
 * too small for its logs.
 *
 * <p>The index of a complete segment can be loaded again, so it is released first. That of an
 * active segment can't: the segment is rolled early, and its index released at one of the next
 * checks.
 */
final class ShardMemory {
  private static final Logger LOG = Loggers.of(ShardMemory.class);

  /** How often {@link #check} is due. An index that was used within this time stays. */
  static final long CHECK_INTERVAL_MS = 5_000;

  private static final long WARNING_INTERVAL_MS = 600_000;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final ShardLimits limits;
  private long rolledEarly;
  private final WarningInterval warningInterval = new WarningInterval(WARNING_INTERVAL_MS);

  ShardMemory(
      PartitionTable table, Loop loop, ShardWork work, ShardFailures failures, ShardLimits limits) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.limits = limits;
  }

  void check() {
    if (table.isStopping()) {
      return;
    }
    long limitBytes = HeapShare.INDEXES.of(limits.heapBytes());
    if (indexBytes() > limitBytes) {
      List<ShardPartition> serving =
          table.partitions().stream().filter(ShardMemory::isSettled).toList();
      // Only when the disk tasks are done, each complete segment has its index in a file.
      serving.stream()
          .filter(partition -> !partition.diskTasks().isRunning())
          .forEach(partition -> partition.log().releaseIndexes(loop.nowMs() - CHECK_INTERVAL_MS));
      rollLargest(serving, limitBytes - limitBytes / 4);
    }
    if (warningInterval.isOver(loop.nowMs())) {
      warn();
    }
  }

  long indexBytes() {
    long bytes = 0;
    for (ShardPartition partition : table.partitions()) {
      if (partition.isOpen()) {
        for (Segment segment : partition.log().segments()) {
          bytes += segment.indexBytes();
        }
      }
    }
    return bytes;
  }

  private static boolean isSettled(ShardPartition partition) {
    return partition.state() == LogState.SERVING
        && !partition.isHeld()
        && !partition.isBeingTruncated();
  }

  private void rollLargest(List<ShardPartition> partitions, long limitBytes) {
    long bytes = partitions.stream().mapToLong(ShardMemory::activeBytes).sum();
    for (ShardPartition partition :
        partitions.stream()
            .sorted(Comparator.comparingLong(ShardMemory::activeBytes).reversed())
            .toList()) {
      if (bytes <= limitBytes) {
        return;
      }
      bytes -= activeBytes(partition);
      // A write in progress has its position at the end of the active segment.
      partition.appends().whenNotWriting(() -> roll(partition));
    }
  }

  private static long activeBytes(ShardPartition partition) {
    List<Segment> segments = partition.log().segments();
    return segments.get(segments.size() - 1).indexBytes();
  }

  private void roll(ShardPartition partition) {
    if (table.isStopping() || !isSettled(partition)) {
      return;
    }
    PartitionLog log = partition.log();
    try {
      if (log.rollEarly(loop.timestampMs())) {
        rolledEarly++;
        work.runDiskTasks(partition);
      }
    } catch (IOException failure) {
      failures.onFailure(partition, failure);
    }
  }

  private void warn() {
    long forgotten = limits.producers().takeForgottenEarly();
    if (forgotten == 0 && rolledEarly == 0) {
      return;
    }
    warnOfForgotten(table.shard(), forgotten);
    if (rolledEarly > 0) {
      LOG.warn(
          "Shard {} has rolled {} segments before they had segment.bytes, because their indexes take too much memory. A larger heap allows larger segments",
          table.shard(),
          rolledEarly);
    }
    rolledEarly = 0;
    warningInterval.begin(loop.nowMs());
  }

  /** Any thread. */
  static void warnOfForgotten(int shard, long forgotten) {
    if (forgotten > 0) {
      LOG.warn(
          "Shard {} has too many producers for its memory, and has forgotten {} that wrote to a partition in the last {} minutes. A batch that one of them repeats is stored twice. Reuse producers, or give the node a larger heap",
          shard,
          forgotten,
          ProducerMemory.RETRY_MS / 60_000);
    }
  }
}
