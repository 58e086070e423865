package io.gofka.log.shard.query;

import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Visits a shard's partitions in slices, between which the event loop serves its sockets. A
 * partition that is added or deleted meanwhile may be left out.
 */
final class PartitionWalk {
  static final int SLICE = 200;

  /** With {@link Loop#soon}, the next slice would run before the loop has read from its sockets. */
  private static final long PAUSE_MS = 1;

  private final Loop loop;
  private final List<ShardPartition> partitions;
  private final Consumer<List<ShardPartition>> visit;
  private final Runnable done;

  private PartitionWalk(
      Loop loop,
      List<ShardPartition> partitions,
      Consumer<List<ShardPartition>> visit,
      Runnable done) {
    this.loop = loop;
    this.partitions = partitions;
    this.visit = visit;
    this.done = done;
  }

  /** Visits the first slice within this call, and ends within this call if there is no other. */
  static void start(
      Loop loop,
      Collection<ShardPartition> partitions,
      Consumer<List<ShardPartition>> visit,
      Runnable done) {
    new PartitionWalk(loop, new ArrayList<>(partitions), visit, done).visitFrom(0);
  }

  private void visitFrom(int first) {
    int end = Math.min(partitions.size(), first + SLICE);
    List<ShardPartition> slice = new ArrayList<>(partitions.subList(first, end));
    slice.removeIf(ShardPartition::isGone);
    visit.accept(slice);
    if (end == partitions.size()) {
      done.run();
    } else {
      loop.after(PAUSE_MS, () -> visitFrom(end));
    }
  }
}
