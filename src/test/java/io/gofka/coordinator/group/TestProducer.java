package io.gofka.coordinator.group;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.Optional;

/** The requests and markers of one epoch of a transactional producer. */
record TestProducer(long id, int epoch) {
  ProducerIdAndEpoch identity() {
    return new ProducerIdAndEpoch(id, (short) epoch);
  }

  /** An offset in {@code topic-0}, without a member and without verification. */
  CommitInTransaction sends(String topic, long offset) {
    return sends(CoordinatorDriver.commitOf(topic, offset, -1, ""));
  }

  CommitInTransaction sends(CommitOffsets commit) {
    return new CommitInTransaction("id-" + id, identity(), Optional.empty(), commit);
  }

  CommitInTransaction sends(String topic, long offset, Mode mode) {
    return sends(CoordinatorDriver.commitOf(topic, offset, -1, ""), mode);
  }

  CommitInTransaction sends(CommitOffsets commit, Mode mode) {
    return new CommitInTransaction("id-" + id, identity(), Optional.of(mode), commit);
  }

  PartitionMarker commits() {
    return marker(EndTxnMarker.Type.COMMIT, epoch, MarkerEpoch.SAME);
  }

  PartitionMarker aborts() {
    return marker(EndTxnMarker.Type.ABORT, epoch, MarkerEpoch.SAME);
  }

  PartitionMarker abortsInAttempt(long attempt) {
    return new PartitionMarker(
        CoordinatorDriver.PARTITION,
        id,
        (short) epoch,
        MarkerEpoch.SAME,
        0,
        EndTxnMarker.Type.ABORT,
        0,
        attempt);
  }

  /** As in transaction version 2. */
  PartitionMarker commitsWithNextEpoch() {
    return marker(EndTxnMarker.Type.COMMIT, epoch + 1, MarkerEpoch.NEXT);
  }

  private PartitionMarker marker(EndTxnMarker.Type type, int markerEpoch, MarkerEpoch kind) {
    return new PartitionMarker(CoordinatorDriver.PARTITION, id, (short) markerEpoch, kind, 0, type);
  }
}
