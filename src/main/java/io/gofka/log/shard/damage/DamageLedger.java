package io.gofka.log.shard.damage;

import io.gofka.log.message.DescribeDamage.Counts;
import io.gofka.log.shard.table.ShardPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What scrubs and repairs have done since the start, and why the latest scrubs have failed. */
final class DamageLedger {
  private final Map<ShardPartition, Counts> counts = new HashMap<>();
  private final Map<ShardPartition, String> scrubProblems = new HashMap<>();
  private Counts total = Counts.NONE;

  void count(ShardPartition partition, Counts more) {
    total = total.plus(more);
    if (!partition.isGone()) {
      counts.merge(partition, more, Counts::plus);
    }
  }

  /** Also of partitions that are gone. */
  Counts total() {
    return total;
  }

  Counts counts(ShardPartition partition) {
    return counts.getOrDefault(partition, Counts.NONE);
  }

  Optional<String> scrubProblem(ShardPartition partition) {
    return Optional.ofNullable(scrubProblems.get(partition));
  }

  void onScrubFailed(ShardPartition partition, String problem) {
    scrubProblems.put(partition, problem);
  }

  void onScrubbed(ShardPartition partition) {
    scrubProblems.remove(partition);
  }

  void forget(ShardPartition partition) {
    counts.remove(partition);
    scrubProblems.remove(partition);
  }
}
