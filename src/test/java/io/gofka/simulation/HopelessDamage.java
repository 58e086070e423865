package io.gofka.simulation;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.ColdBatch;
import io.gofka.metadata.image.PartitionImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Damages all replicas of a compacted partition at once, and is the operator who gives up what the
 * leader names. The leader may name:
 *
 * <ul>
 *   <li>offsets as lost only if they were damaged in this way, and each in-sync replica has rot
 *       there;
 *   <li>copies as unfitting only if each in-sync replica has rot in the partition.
 * </ul>
 */
final class HopelessDamage {
  private final CompactionWorkload workload;
  private final RottingDisks rot;
  private final World world;
  private boolean hasStruck;
  private int gaps;
  private int unfittingCopies;

  HopelessDamage(CompactionWorkload workload, RottingDisks rot) {
    this.workload = workload;
    this.rot = rot;
    this.world = workload.cluster().world();
  }

  /** How often lost offsets were confirmed. */
  int gaps() {
    return gaps;
  }

  /** How often unfitting copies were confirmed. */
  int unfittingCopies() {
    return unfittingCopies;
  }

  private TopicIdPartition partition() {
    return workload.table().partition(0);
  }

  private PartitionImage state() {
    return workload.table().partitions().get(0);
  }

  private Optional<SimulatedShard> shardOf(int brokerId) {
    return workload.broker(brokerId).flatMap(workload::replicas).map(SimulatedReplicas::shard);
  }

  /** Damages the same batch on each replica that has it, or any batch on each replica. */
  void strike() {
    hasStruck = true;
    boolean isSameBatch = world.chance(0.5);
    Optional<ColdBatch> first = Optional.empty();
    for (int id : state().replicas()) {
      Optional<ColdBatch> wanted = first.filter(batch -> isSameBatch);
      List<ColdBatch> batches =
          committedBatches(id).stream()
              .filter(batch -> wanted.isEmpty() || wanted.get().baseOffset() == batch.baseOffset())
              .toList();
      if (!batches.isEmpty()) {
        first = Optional.of(world.oneOf(batches));
        rot.rotRegardless(workload.broker(id).orElseThrow(), partition(), first.get());
      }
    }
  }

  private List<ColdBatch> committedBatches(int brokerId) {
    SimulatedBroker broker = workload.broker(brokerId).orElseThrow();
    return shardOf(brokerId).stream()
        .flatMap(
            shard ->
                shard.coldBatches(partition(), workload.disk(broker)).stream()
                    .filter(batch -> batch.nextBatch() <= shard.highWatermark(partition())))
        .toList();
  }

  /**
   * Asks the leader what is lost, and confirms that, unless the leader has asked for a successor.
   */
  void giveUp() {
    Optional<Integer> successor =
        state().isr().stream().filter(id -> id != state().leader()).findFirst();
    if (successor.isPresent() && asksForAnotherLeader()) {
      new DataAdmin(workload.dataClients(), Set.of())
          .makeLeader(
              new TopicPartition(partition().topic(), 0), state().replicas(), successor.get());
      return;
    }
    shardOf(state().leader())
        .filter(leader -> leader.leadsInEpoch(partition()) >= 0)
        .ifPresent(
            leader ->
                leader.giveUp(
                    new GiveUpRecords(partition(), List.of()), lost -> confirm(leader, lost)));
  }

  /**
   * Excuses a leader that has lost both a transaction's marker and its index of aborted
   * transactions: only another replica can know the outcome, so the leader refuses to give records
   * up.
   */
  private boolean asksForAnotherLeader() {
    return shardOf(state().leader()).stream()
        .flatMap(leader -> leader.damage().damage().stream())
        .flatMap(damage -> damage.problem().stream())
        .anyMatch(problem -> problem.contains("Make another replica the leader"));
  }

  private void confirm(SimulatedShard leader, Lost lost) {
    world.trace("the operator learns of " + lost);
    for (OffsetRange range : lost.ranges()) {
      boolean isUnfitting = lost.unfitting().contains(range);
      OffsetRange rotten = isUnfitting ? new OffsetRange(0, Long.MAX_VALUE) : range;
      boolean areAllDamaged =
          state().isr().stream()
              .allMatch(id -> rot.hasRot(workload.broker(id).orElseThrow(), partition(), rotten));
      if (!areAllDamaged || !(isUnfitting || hasStruck)) {
        throw new Violation("only hopeless damage needs an operator", lost + " in " + state());
      }
      gaps += isUnfitting ? 0 : 1;
      unfittingCopies += isUnfitting ? 1 : 0;
      state().replicas().forEach(id -> shardOf(id).ifPresent(it -> workload.onGivenUp(it, range)));
    }
    if (!lost.ranges().isEmpty()) {
      leader.giveUp(new GiveUpRecords(partition(), lost.ranges()), begun -> {});
    }
  }
}
