package io.gofka.log.partition;

import io.gofka.common.HeapShare;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentTail;
import io.gofka.platform.disk.Disk;
import java.util.List;
import java.util.Optional;

/**
 * A log as recovery has found it on disk.
 *
 * @param flushedOffset everything below is known to be durable
 * @param syncedOffset according to the {@link SyncedOffsetFile}
 * @param unproven the part of the last segment that has to be written again before a sync counts
 * @param hasCutDamage see {@link LogDurability#hasCutDamage}
 * @param hasUnreportedCut see {@link LogDurability#hasUnreportedCut}
 */
record RecoveredLog(
    List<Segment> segments,
    long logStartOffset,
    long flushedOffset,
    long syncedOffset,
    Optional<SegmentTail> unproven,
    boolean hasCutDamage,
    boolean hasUnreportedCut,
    LeaderEpochs epochs,
    ProducerState producers,
    LogSnapshots snapshots,
    RecoveryPoint recoveryPoint) {

  static RecoveredLog nothing(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      long timestampMs,
      RecoveryPoint.Thresholds thresholds) {
    LeaderEpochs epochs = new LeaderEpochs();
    ProducerState producers = new ProducerState(ProducerMemory.ofHeap(HeapShare.HEAP_BYTES));
    LogSnapshots snapshots = new LogSnapshots(disk, folder, partition, List.of());
    return new RecoveredLog(
        List.of(Segment.empty(disk, folder, 0, timestampMs)),
        0,
        0,
        0,
        Optional.empty(),
        false,
        false,
        epochs,
        producers,
        snapshots,
        new RecoveryPoint(disk, folder, partition, epochs, producers, snapshots, thresholds));
  }
}
