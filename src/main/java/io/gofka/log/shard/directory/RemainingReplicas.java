package io.gofka.log.shard.directory;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.SetAsideRules;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.ToBroker;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks a partition's in-sync replicas whether they can do without the log of a removed replica. The
 * metadata can't tell, because a damaged replica stays in the ISR. On the shard's thread.
 */
final class RemainingReplicas {
  enum Verdict {
    /** An in-sync replica knows of no damage, or the partition no longer exists. */
    SUFFICIENT,
    /** Every in-sync replica has answered that it is damaged or unreadable. */
    DAMAGED,
    UNKNOWN
  }

  private final PartitionTable table;
  private final Loop loop;

  RemainingReplicas(PartitionTable table, Loop loop) {
    this.table = table;
    this.loop = loop;
  }

  /**
   * @param answered may be called at once
   */
  void ask(TopicIdPartition id, Consumer<Verdict> answered) {
    Optional<List<Integer>> isr = SetAsideRules.stateOf(table.image(), id).map(PartitionImage::isr);
    // If this broker is in sync again, it has copied all records since the removal.
    if (isr.isEmpty() || isr.get().contains(table.brokerId())) {
      answered.accept(Verdict.SUFFICIENT);
    } else {
      askInTurn(id, isr.get(), isr.get().isEmpty() ? Verdict.UNKNOWN : Verdict.DAMAGED, answered);
    }
  }

  private void askInTurn(
      TopicIdPartition id, List<Integer> brokers, Verdict soFar, Consumer<Verdict> answered) {
    if (brokers.isEmpty() || soFar == Verdict.SUFFICIENT) {
      answered.accept(soFar);
      return;
    }
    Consumer<Verdict> next =
        verdict -> askInTurn(id, brokers.subList(1, brokers.size()), verdict, answered);
    // No log has this offset, so the replica answers without reading its disk.
    var noBatches = new CopyBatches(id, Long.MAX_VALUE - 1, Long.MAX_VALUE, false);
    loop.ask(
        LogAddresses.LOG_COPY_BATCHES.elsewhere(),
        new ToBroker<>(brokers.get(0), noBatches),
        copy -> next.accept(copy.source().isDamaged() ? soFar : Verdict.SUFFICIENT),
        failure -> next.accept(Verdict.UNKNOWN));
  }
}
