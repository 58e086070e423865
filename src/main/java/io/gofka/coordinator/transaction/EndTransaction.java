package io.gofka.coordinator.transaction;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.protocol.record.EndTxnMarker;

/**
 * Commits or aborts a producer's transaction. Answered with a {@link ProducerResult} when the
 * outcome is committed to the log and, unless that takes long, all markers are written.
 *
 * @param markerEpoch NEXT if the producer continues with a new epoch (transaction version 2)
 */
public record EndTransaction(
    String transactionalId,
    ProducerIdAndEpoch producer,
    EndTxnMarker.Type outcome,
    MarkerEpoch markerEpoch) {}
