package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.shard.SimulatedShard.ColdBatch;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Flips bits and makes bytes unreadable in the segments of a {@link ReplicationWorkload}, and has
 * brokers scrub now and then. The invariants keep seeing the bytes as they were written.
 *
 * <p>Only batches rot that have left the page cache, and that an index covers. Each batch stays
 * whole on some replica: it rots on one replica at most, and no broker loses writes meanwhile.
 */
final class RottingDisks {
  /** Behind this byte of a batch, a flipped bit costs only that batch. */
  private static final int LAST_HEADER_BYTE = RecordBatch.ATTRIBUTES_AT + 5;

  /** A file with rot, and the offsets that the rot may cost. */
  private record Rotten(
      SimulatedBroker broker,
      TopicIdPartition partition,
      String path,
      long startOffset,
      long endOffset) {}

  private final ReplicationWorkload workload;
  private final World world;
  private final List<Rotten> rotten = new ArrayList<>();
  private int strikes;

  RottingDisks(ReplicationWorkload workload) {
    this.workload = workload;
    this.world = workload.cluster().world();
  }

  void start() {
    workload.spareCopiesWhile(this::exists);
    strikeSoon();
  }

  int strikes() {
    return strikes;
  }

  /** Whether a file of a log has rot. */
  boolean exists() {
    rotten.removeIf(each -> !workload.disk(each.broker).hasRot(each.path));
    return !rotten.isEmpty();
  }

  private void strikeSoon() {
    world.after(
        world.about(workload.sessionTimeoutMs() * World.MILLIS / 20),
        () -> {
          if (!workload.isHealed()) {
            strike(world.oneOf(workload.brokers()));
            strikeSoon();
          }
        });
  }

  private void strike(SimulatedBroker broker) {
    Optional<SimulatedShard> shard = workload.replicas(broker).map(SimulatedReplicas::shard);
    if (shard.isEmpty() || workload.topics().isEmpty()) {
      return;
    }
    if (world.chance(0.03)) {
      broker.afterwards(0, shard.get()::scrub);
      return;
    }
    TopicImage topic = world.oneOf(workload.topics());
    int index = (int) world.between(0, topic.partitions().size() - 1);
    PartitionImage state = topic.partitions().get(index);
    TopicIdPartition partition = topic.partition(index);
    if (state.isr().size() < 2 || !state.isr().containsAll(state.replicas())) {
      return;
    }
    List<ColdBatch> cold = shard.get().coldBatches(partition, workload.disk(broker));
    if (!cold.isEmpty()) {
      rot(broker, partition, state, world.oneOf(cold));
    }
  }

  private void rot(
      SimulatedBroker broker, TopicIdPartition partition, PartitionImage state, ColdBatch batch) {
    boolean isUnreadable = world.chance(0.2);
    int byteOfBatch = (int) world.between(0, batch.sizeBytes() - 1);
    var next =
        isUnreadable || byteOfBatch <= LAST_HEADER_BYTE
            ? new Rotten(broker, partition, batch.path(), batch.segmentStart(), batch.segmentEnd())
            : new Rotten(broker, partition, batch.path(), batch.baseOffset(), batch.nextBatch());
    if (!isWholeElsewhere(next, state, batch)) {
      return;
    }
    MemoryDisk disk = workload.disk(broker);
    if (isUnreadable) {
      disk.makeUnreadable(batch.path(), batch.position() + byteOfBatch);
    } else {
      disk.flip(batch.path(), batch.position() + byteOfBatch, (int) world.between(0, 7));
    }
    broker.trace("rots in byte %d of %s, unreadable: %s", byteOfBatch, batch, isUnreadable);
    rotten.add(next);
    strikes++;
  }

  private boolean isWholeElsewhere(Rotten next, PartitionImage state, ColdBatch batch) {
    boolean allHaveIt =
        state.replicas().stream()
            .map(id -> workload.broker(id).flatMap(workload::replicas))
            .allMatch(
                there ->
                    there.isPresent()
                        && there.get().shard().highWatermark(next.partition) >= batch.indexedEnd());
    return allHaveIt
        && (!exists()
            || rotten.stream()
                .noneMatch(
                    other ->
                        other.broker != next.broker
                            && other.partition.equals(next.partition)
                            && other.startOffset < next.endOffset
                            && next.startOffset < other.endOffset));
  }

  private List<SimulatedShard> shards() {
    return workload.brokers().stream()
        .flatMap(broker -> workload.replicas(broker).stream())
        .map(SimulatedReplicas::shard)
        .toList();
  }

  /** Scrubs until nothing is damaged; false if that takes longer than the limit. */
  boolean awaitRepairs(long limitMicros) {
    long untilMicros = world.nowMicros() + limitMicros;
    do {
      shards().forEach(SimulatedShard::scrub);
      world.runUntil(world.nowMicros() + 2 * World.SECONDS);
    } while (!damage().isEmpty() && world.nowMicros() < untilMicros);
    return damage().isEmpty();
  }

  /** What the brokers have found, and not repaired. */
  List<?> damage() {
    return shards().stream().flatMap(shard -> shard.damage().damage().stream()).toList();
  }

  /** The disks work again, and return the bytes as they were written. */
  void end() {
    workload.brokers().forEach(broker -> workload.disk(broker).removeRot());
  }

  /** Each replica serves what it has committed, without a false byte. */
  void requireReadable() {
    for (TopicImage topic : workload.topics()) {
      for (int i = 0; i < topic.partitions().size(); i++) {
        for (int id : topic.partitions().get(i).replicas()) {
          SimulatedBroker broker = workload.broker(id).orElseThrow();
          SimulatedShard shard = workload.replicas(broker).orElseThrow().shard();
          if (!shard.readsAsWritten(topic.partition(i))) {
            throw new Violation(
                "all damage is repaired", broker.name() + " has rot in " + topic.partition(i));
          }
        }
      }
    }
  }
}
