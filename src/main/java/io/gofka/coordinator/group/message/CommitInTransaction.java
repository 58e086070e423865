package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.log.message.PartitionsInTransaction;
import java.util.Optional;

/**
 * Commits offsets of one group as part of a transaction: they take effect with its commit marker.
 * Answered with one {@link ErrorCode} for each offset, in the same order, once their records are
 * committed to the log.
 *
 * <p>Errors besides those of {@link CommitOffsets}: INVALID_PRODUCER_EPOCH for a fenced producer;
 * TRANSACTION_ABORTABLE, INVALID_PRODUCER_ID_MAPPING and POLICY_VIOLATION as for {@link
 * PartitionsInTransaction}; CONCURRENT_TRANSACTIONS when the verification has to be repeated.
 *
 * @param verification what the transaction's coordinator is asked about the group's partition of
 *     {@code __consumer_offsets} first; empty if it isn't asked
 */
public record CommitInTransaction(
    String transactionalId,
    ProducerIdAndEpoch producer,
    Optional<PartitionsInTransaction.Mode> verification,
    CommitOffsets commit) {}
