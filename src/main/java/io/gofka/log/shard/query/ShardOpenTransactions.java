package io.gofka.log.shard.query;

import io.gofka.log.message.FindOpenTransactions;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Finds the open transactions in the partitions of a shard, for metrics and dashboard. */
public final class ShardOpenTransactions {
  /** Time for a coordinator to abort a transaction that has timed out; the same as in KIP-664. */
  private static final long LATE_PADDING_MS = 5 * 60_000;

  private static final int MOST_OF_A_PARTITION = 20;

  /** A transaction that began before this wall-clock time is late. */
  private final long lateBeforeMs;

  private final List<Open> all = new ArrayList<>();
  private int late;
  private long largestLag;

  private ShardOpenTransactions(long lateBeforeMs) {
    this.lateBeforeMs = lateBeforeMs;
  }

  /**
   * @param maxTimeoutMs {@code transaction.max.timeout.ms}
   */
  public static void find(
      PartitionTable table,
      Loop loop,
      FindOpenTransactions request,
      int maxTimeoutMs,
      Consumer<Found> reply) {
    var search = new ShardOpenTransactions(loop.timestampMs() - maxTimeoutMs - LATE_PADDING_MS);
    PartitionWalk.start(
        loop,
        table.partitions(),
        slice -> slice.forEach(search::add),
        () -> reply.accept(search.oldest(request.most())));
  }

  private void add(ShardPartition partition) {
    if (!partition.isOpen() || partition.led().isEmpty()) {
      return;
    }
    PartitionLog log = partition.log();
    if (log.producers().firstUnstableOffset().isEmpty()) {
      return;
    }
    largestLag = Math.max(largestLag, log.highWatermark() - log.lastStableOffset());
    List<Open> open =
        log.producers()
            .oldestOpen(partition.id().topicPartition(), log.highWatermark(), MOST_OF_A_PARTITION);
    if (!open.isEmpty()
        && partition.writers().areClients()
        && open.get(0).beganTimestampMs() < lateBeforeMs) {
      late++;
    }
    all.addAll(open);
  }

  private Found oldest(int most) {
    all.sort(Comparator.comparingLong(Open::beganTimestampMs));
    return new Found(all.subList(0, Math.min(all.size(), most)), late, largestLag);
  }
}
