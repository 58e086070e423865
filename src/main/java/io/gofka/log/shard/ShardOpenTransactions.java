package io.gofka.log.shard;

import io.gofka.log.message.FindOpenTransactions;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.partition.PartitionLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the open transactions in the partitions of a shard, for metrics and dashboard. */
final class ShardOpenTransactions {
  /** Time for a coordinator to abort a transaction that has timed out; the same as in KIP-664. */
  private static final long LATE_PADDING_MS = 5 * 60_000;

  private static final int MOST_OF_A_PARTITION = 20;

  private ShardOpenTransactions() {}

  /**
   * @param maxTimeoutMs {@code transaction.max.timeout.ms}
   * @param timestampMs wall clock
   */
  static Found find(
      LogShard shard, FindOpenTransactions request, int maxTimeoutMs, long timestampMs) {
    List<Open> all = new ArrayList<>();
    int late = 0;
    long largestLag = 0;
    for (ShardPartition partition : shard.partitions()) {
      if (!partition.isOpen() || partition.led().isEmpty()) {
        continue;
      }
      PartitionLog log = partition.log();
      if (log.producers().firstUnstableOffset().isEmpty()) {
        continue;
      }
      largestLag = Math.max(largestLag, log.highWatermark() - log.lastStableOffset());
      List<Open> open =
          log.producers()
              .oldestOpen(
                  partition.id().topicPartition(), log.highWatermark(), MOST_OF_A_PARTITION);
      if (!open.isEmpty()
          && partition.writers().areClients()
          && timestampMs - open.get(0).beganTimestampMs() > maxTimeoutMs + LATE_PADDING_MS) {
        late++;
      }
      all.addAll(open);
    }
    all.sort(Comparator.comparingLong(Open::beganTimestampMs));
    return new Found(all.subList(0, Math.min(all.size(), request.most())), late, largestLag);
  }
}
