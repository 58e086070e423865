package io.gofka.coordinator.transaction;

import java.util.Optional;

/**
 * One record of {@code __transaction_state}. It replaces all earlier ones of its transactional id.
 *
 * @param value empty when the id is deleted
 */
record TransactionRecord(String transactionalId, Optional<TransactionMetadata> value) {}
