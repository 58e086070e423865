package io.gofka.simulation;

import static io.gofka.simulation.RottingDisks.SECTOR_BYTES;
import static io.gofka.simulation.RottingDisks.baseOffsetOf;
import static io.gofka.simulation.RottingDisks.files;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.DescribeDamage;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

  /**
   * Excuses a partition without a leader only if a damaged log can't open by any patch: its broker
   * may have lost writes, no other replica has the damaged batches, or nothing proves that a copy
   * is from the same history.
   */
  void electWithout() {
    Map<TopicIdPartition, List<Integer>> unopened = new TreeMap<>();
    for (SimulatedBroker broker : workload.brokers()) {
      workload.replicas(broker).stream()
          .flatMap(there -> there.shard().damage().unscrubbed().stream())
          .filter(log -> !rot.stateOf(log.partition()).hasLeader())
          .filter(
              log ->
                  (workload.isLossy(broker) && !hasCommittedAlone(broker, log.partition()))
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
   * Whether only this broker has the last committed batch, which an election without the broker
   * would lose. The broker may still count as lossy because of another partition.
   */
  private boolean hasCommittedAlone(SimulatedBroker broker, TopicIdPartition partition) {
    return rot.stateOf(partition).hadAllRecords(workload.idOf(broker))
        && files(workload.disk(broker), partition, LogFiles.SEGMENT).stream()
            .flatMap(path -> onlyCopies(broker, partition, path))
            .anyMatch(batch -> batch.nextOffset() == workload.committedEnd(partition));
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
   * Whether the log's last headers are rotten, and a copy may be from another history: the damage
   * begins with a new leader epoch, or a later leader may have committed other batches there.
   */
  private boolean lacksProofOfEnd(SimulatedBroker broker, DescribeDamage.Unscrubbed log) {
    MemoryDisk disk = workload.disk(broker);
    List<String> paths = files(disk, log.partition(), LogFiles.SEGMENT);
    long offset = log.damagedOffset().orElse(-1);
    List<RecordBatch> unproven = new ArrayList<>();
    int provenEpoch = 0;
    for (String path : paths) {
      for (RecordBatch batch : batches(disk, path)) {
        if (batch.baseOffset() >= offset && hasRottenHeader(disk, path, batch)) {
          unproven.add(batch);
        } else {
          unproven.clear();
          provenEpoch = batch.partitionLeaderEpoch();
        }
      }
    }
    if (unproven.isEmpty() || offset < baseOffsetOf(paths.get(paths.size() - 1))) {
      return false;
    }
    RecordBatch first = unproven.get(0);
    if (offset > 0 && first.baseOffset() == offset && first.partitionLeaderEpoch() > provenEpoch) {
      return true;
    }
    List<RecordBatch> trusted = trustedBatches(log.partition());
    return provenEpoch < rot.stateOf(log.partition()).leaderEpoch() - 1
        && unproven.stream().anyMatch(batch -> copiesOf(batch, trusted).findAny().isEmpty());
  }

  /** The intact batches of the replicas that had all committed records. */
  private List<RecordBatch> trustedBatches(TopicIdPartition partition) {
    List<RecordBatch> trusted = new ArrayList<>();
    for (SimulatedBroker broker : workload.brokers()) {
      if (rot.stateOf(partition).hadAllRecords(workload.idOf(broker))) {
        MemoryDisk disk = workload.disk(broker);
        for (String path : files(disk, partition, LogFiles.SEGMENT)) {
          batches(disk, path).stream()
              .filter(batch -> !isLost(disk, path, batch))
              .forEach(trusted::add);
        }
      }
    }
    return trusted;
  }

  private static boolean hasRottenHeader(MemoryDisk disk, String path, RecordBatch batch) {
    return isLost(disk, path, batch.start(), batch.start() + RecordBatch.ATTRIBUTES_AT);
  }

  /**
   * Whether the damaged segment has lost a batch that no other broker has: the batch is
   * uncommitted, or the other replicas have deleted or compacted it.
   */
  private boolean lacksCopy(SimulatedBroker broker, DescribeDamage.Unscrubbed log) {
    MemoryDisk disk = workload.disk(broker);
    List<RecordBatch> elsewhere = batchesElsewhere(broker, log.partition());
    return files(disk, log.partition(), LogFiles.SEGMENT).stream()
        .filter(path -> baseOffsetOf(path) <= log.damagedOffset().orElse(-1))
        .reduce((earlier, later) -> later)
        .stream()
        .flatMap(path -> batches(disk, path).stream().filter(it -> isLost(disk, path, it)))
        .filter(batch -> batch.nextOffset() > log.damagedOffset().orElse(-1))
        .anyMatch(batch -> copiesOf(batch, elsewhere).noneMatch(copy -> copy.crc() == batch.crc()));
  }

  /** The batches of a segment that no other broker has. */
  Stream<RecordBatch> onlyCopies(SimulatedBroker broker, TopicIdPartition partition, String path) {
    List<RecordBatch> elsewhere = batchesElsewhere(broker, partition);
    return batches(workload.disk(broker), path).stream()
        .filter(batch -> copiesOf(batch, elsewhere).findAny().isEmpty());
  }

  private List<RecordBatch> batchesElsewhere(SimulatedBroker broker, TopicIdPartition partition) {
    List<RecordBatch> elsewhere = new ArrayList<>();
    for (SimulatedBroker other : workload.brokers()) {
      if (other != broker) {
        files(workload.disk(other), partition, LogFiles.SEGMENT).stream()
            .flatMap(path -> batches(workload.disk(other), path).stream())
            .forEach(elsewhere::add);
      }
    }
    return elsewhere;
  }

  private static Stream<RecordBatch> copiesOf(RecordBatch batch, List<RecordBatch> others) {
    return others.stream()
        .filter(other -> other.baseOffset() == batch.baseOffset())
        .filter(other -> other.partitionLeaderEpoch() == batch.partitionLeaderEpoch());
  }

  /** A mutant may have written a length that reaches far beyond the file's end. */
  private static boolean isLost(MemoryDisk disk, String path, RecordBatch batch) {
    int sizeBytes = Math.min(batch.sizeInBytes(), disk.content(path).length - batch.start());
    return isLost(disk, path, batch.start(), batch.start() + sizeBytes);
  }

  /** An unreadable byte costs its whole sector. */
  private static boolean isLost(MemoryDisk disk, String path, int from, int to) {
    int firstSector = from / SECTOR_BYTES;
    int lastSector = (to - 1) / SECTOR_BYTES;
    return IntStream.range(from, to).anyMatch(position -> disk.hasRot(path, position))
        || IntStream.range(firstSector * SECTOR_BYTES, (lastSector + 1) * SECTOR_BYTES)
            .anyMatch(position -> disk.isUnreadable(path, position));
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
