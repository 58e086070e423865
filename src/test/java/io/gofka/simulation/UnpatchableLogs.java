package io.gofka.simulation;

import static io.gofka.simulation.RottingDisks.SECTOR_BYTES;
import static io.gofka.simulation.RottingDisks.baseOffsetOf;
import static io.gofka.simulation.RottingDisks.files;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.DescribeDamage;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * An election waits for a log that is too damaged to open, because that log may be the longest. If
 * no patch is possible, the operator does what the doctor says. No committed record may be lost by
 * that.
 */
final class UnpatchableLogs {
  private final ReplicationWorkload workload;
  private final RottingDisks rot;

  UnpatchableLogs(ReplicationWorkload workload, RottingDisks rot) {
    this.workload = workload;
    this.rot = rot;
  }

  void electWithout() {
    Map<TopicIdPartition, List<Integer>> unopened = new TreeMap<>();
    for (SimulatedBroker broker : workload.brokers()) {
      workload.replicas(broker).stream()
          .flatMap(there -> there.shard().damage().unscrubbed().stream())
          .filter(log -> !rot.stateOf(log.partition()).hasLeader())
          .filter(
              log ->
                  workload.isLossy(broker)
                      || lacksProof(broker, log)
                      || lacksProofOfEnd(broker, log)
                      || lacksCopy(broker, log))
          .map(DescribeDamage.Unscrubbed::partition)
          .forEach(
              partition ->
                  unopened
                      .computeIfAbsent(partition, id -> new ArrayList<>())
                      .add(workload.idOf(broker)));
    }
    unopened.forEach(
        (partition, brokerIds) -> {
          var topic =
              new ElectByLogsRequest.ElectByLogsTopic()
                  .name(partition.topic())
                  .partitions(List.of(partition.partition()));
          new DataAdmin(workload.dataClients(), Set.of())
              .command(
                  Commands.ELECT_BY_LOGS,
                  new ElectByLogsRequest().topics(List.of(topic)).withoutBrokers(brokerIds));
        });
  }

  /**
   * Whether no patch can be proven: a new leader epoch follows the damaged segment, and an open
   * replica has lost that epoch's first batch.
   */
  private boolean lacksProof(SimulatedBroker broker, DescribeDamage.Unscrubbed log) {
    MemoryDisk disk = workload.disk(broker);
    List<String> paths = files(disk, log.partition(), LogFiles.SEGMENT);
    long offset = log.damagedOffset().orElse(-1);
    int next = (int) paths.stream().filter(path -> baseOffsetOf(path) <= offset).count();
    if (next == 0 || next == paths.size()) {
      return false;
    }
    long first = baseOffsetOf(paths.get(next));
    int lastEpoch = epochs(disk, paths.get(next - 1)).stream().reduce(-1, Math::max);
    return epochs(disk, paths.get(next)).stream().limit(1).anyMatch(epoch -> epoch > lastEpoch)
        && rot.damage().stream()
            .filter(each -> each.partition().equals(log.partition()))
            .anyMatch(each -> each.startOffset() <= first && first < each.endOffset());
  }

  /**
   * Whether the log's last header is rotten, and a later leader may have committed other batches
   * there without the other replicas.
   */
  private boolean lacksProofOfEnd(SimulatedBroker broker, DescribeDamage.Unscrubbed log) {
    MemoryDisk disk = workload.disk(broker);
    PartitionImage state = rot.stateOf(log.partition());
    List<String> paths = files(disk, log.partition(), LogFiles.SEGMENT);
    if (paths.isEmpty()
        || state.replicas().stream()
            .anyMatch(id -> id != workload.idOf(broker) && state.hadAllRecords(id))) {
      return false;
    }
    String path = paths.get(paths.size() - 1);
    return baseOffsetOf(path) <= log.damagedOffset().orElse(-1)
        && batches(disk, path).stream()
            .reduce((earlier, later) -> later)
            .filter(last -> last.partitionLeaderEpoch() < state.leaderEpoch() - 1)
            .filter(last -> hasRottenHeader(disk, path, last))
            .isPresent();
  }

  private static boolean hasRottenHeader(MemoryDisk disk, String path, RecordBatch batch) {
    return IntStream.range(0, RecordBatch.ATTRIBUTES_AT)
        .anyMatch(at -> disk.hasRot(path, batch.start() + at));
  }

  /**
   * Whether a rotten sector of the damaged segment has a batch that no other broker has: the batch
   * is uncommitted, or the other replicas have deleted it.
   */
  private boolean lacksCopy(SimulatedBroker broker, DescribeDamage.Unscrubbed log) {
    MemoryDisk disk = workload.disk(broker);
    Set<OffsetAndEpoch> elsewhere = batchesElsewhere(broker, log.partition());
    return files(disk, log.partition(), LogFiles.SEGMENT).stream()
        .filter(path -> baseOffsetOf(path) <= log.damagedOffset().orElse(-1))
        .reduce((earlier, later) -> later)
        .stream()
        .flatMap(
            path -> batches(disk, path).stream().filter(it -> isInRottenSector(disk, path, it)))
        .anyMatch(batch -> !elsewhere.contains(identityOf(batch)));
  }

  /** Whether only this broker has the batch with this byte of a segment. */
  boolean hasOnlyCopy(
      SimulatedBroker broker, TopicIdPartition partition, String path, int position) {
    Set<OffsetAndEpoch> elsewhere = batchesElsewhere(broker, partition);
    return batches(workload.disk(broker), path).stream()
        .filter(
            batch -> batch.start() <= position && position < batch.start() + batch.sizeInBytes())
        .anyMatch(batch -> !elsewhere.contains(identityOf(batch)));
  }

  private Set<OffsetAndEpoch> batchesElsewhere(SimulatedBroker broker, TopicIdPartition partition) {
    Set<OffsetAndEpoch> elsewhere = new HashSet<>();
    for (SimulatedBroker other : workload.brokers()) {
      if (other != broker) {
        files(workload.disk(other), partition, LogFiles.SEGMENT).stream()
            .flatMap(path -> batches(workload.disk(other), path).stream())
            .forEach(batch -> elsewhere.add(identityOf(batch)));
      }
    }
    return elsewhere;
  }

  private static OffsetAndEpoch identityOf(RecordBatch batch) {
    return new OffsetAndEpoch(batch.baseOffset(), batch.partitionLeaderEpoch());
  }

  private static boolean isInRottenSector(MemoryDisk disk, String path, RecordBatch batch) {
    int firstSector = batch.start() / SECTOR_BYTES;
    int lastSector = (batch.start() + batch.sizeInBytes() - 1) / SECTOR_BYTES;
    return IntStream.range(firstSector * SECTOR_BYTES, (lastSector + 1) * SECTOR_BYTES)
        .anyMatch(position -> disk.hasRot(path, position));
  }

  private static List<Integer> epochs(MemoryDisk disk, String path) {
    return batches(disk, path).stream().map(RecordBatch::partitionLeaderEpoch).toList();
  }

  /** As they were written. */
  private static List<RecordBatch> batches(MemoryDisk disk, String path) {
    ByteBuf bytes = Unpooled.wrappedBuffer(disk.content(path));
    List<RecordBatch> batches = new ArrayList<>();
    for (long at = 0; at + RecordBatch.HEADER_BYTES <= bytes.writerIndex(); ) {
      var batch = new RecordBatch(bytes, (int) at);
      batches.add(batch);
      at += Math.max(RecordBatch.HEADER_BYTES, batch.sizeInBytes());
    }
    return batches;
  }
}
